import process from 'node:process';
import { Worker } from 'node:worker_threads';
import { noMarks } from '../coverage.ts';
import { processFailure } from './task.ts';
import type { Answer, Executor, SeedTask, Task } from './task.ts';
import { noFaults } from './totals.ts';

/**
 * A task times out after this much CPU time, plus an allowance per simulated second. That is far more than any terminating run
 * needs.
 */
const baseTimeoutMs = 60_000;
const timeoutPerSecondMs = 5000;
/** A virtual second of a heavy workload can take over two real ones on an idle machine. */
const heavyFactor = 10;
/** A single call of a core takes microseconds. One that takes this much CPU time hangs. */
const coreCallMs = 5000;
/** The time for importing the module of a core. */
const loadTimeoutMs = 20_000;
const checkMs = 1000;
/** Each check counts for at least this long, so that a thread that is blocked in the kernel times out too. */
const minChargeMs = 20;

/**
 * A pool of worker threads, each running one task at a time. A thread that throws, exits or hangs is replaced, and its task is
 * reported as failed.
 */
export class WorkerPool implements Executor {
  readonly jobs: number;
  private readonly program: URL;
  private readonly idle: Worker[] = [];
  private readonly busy = new Map<Worker, (answer: Answer | undefined) => void>();
  private closed = false;

  /** `program`: the module that the threads run. */
  constructor(jobs: number, program: URL = new URL('./worker.js', import.meta.url)) {
    this.jobs = jobs;
    this.program = program;
  }

  run(task: Task): Promise<Answer | undefined> {
    if (this.closed) return Promise.resolve(undefined);
    // Workers run the compiled code, so they must not inherit this process's loaders or export conditions.
    const worker = this.idle.pop() ?? new Worker(this.program, { execArgv: [] });
    return new Promise((resolve) => {
      const seconds = task.kind === 'seed' ? task.seconds * (task.workload.endsWith('-heavy') ? heavyFactor : 1) : 60;
      const onlyLoads = task.kind === 'check' && task.step.kind === 'survey';
      const limitMs = onlyLoads ? loadTimeoutMs : baseTimeoutMs + timeoutPerSecondMs * seconds;
      const settle = (answer: Answer | undefined, isReusable: boolean): void => {
        clearInterval(timer);
        worker.off('message', answered).off('error', threw).off('exit', ended);
        this.busy.delete(worker);
        if (isReusable && !this.closed) this.idle.push(worker);
        // The answer already reports what went wrong in this thread.
        else void worker.terminate();
        resolve(answer);
      };
      const hangs = hangDetector(task);
      let leftMs = limitMs;
      const timer = this.watch(worker, (usedMs) => {
        leftMs -= usedMs;
        if (leftMs <= 0) settle(failed(task, `the run did not finish within ${limitMs / 1000} s of CPU time`), false);
        else if (hangs(usedMs))
          settle(failed(task, `a call of the core did not end within ${coreCallMs / 1000} s of CPU time`), false);
      });
      this.busy.set(worker, (answer) => settle(answer, false));
      const answered = (answer: Answer): void => settle(answer, true);
      const threw = (error: Error): void => settle(failed(task, error.stack ?? error.message), false);
      const ended = (code: number): void => settle(failed(task, `the worker thread exited with code ${code}`), false);
      worker.on('message', answered).on('error', threw).on('exit', ended);
      worker.postMessage(task, []);
    });
  }

  async close(): Promise<void> {
    this.closed = true;
    for (const settle of this.busy.values()) settle(undefined);
    await Promise.all(this.idle.splice(0).map((worker) => worker.terminate()));
  }

  /**
   * Tells `charge` regularly for how long a thread has worked or idled. Its waits for a core do not count, so that a busy machine fails no seed.
   * The busy threads share the CPU time of the process equally. Asking a thread for its own would wait for one that hangs.
   */
  private watch(worker: Worker, charge: (usedMs: number) => void): NodeJS.Timeout {
    let before = timesOf(worker);
    return setInterval(() => {
      const now = timesOf(worker);
      const usedMs = (now.cpuMs - before.cpuMs) / this.busy.size + now.idleMs - before.idleMs;
      before = now;
      charge(Math.min(checkMs, Math.max(minChargeMs, usedMs)));
    }, checkMs);
  }
}

/** Returns a function that adds up the time of a task, and says whether its thread has been in one call of a core for too long. */
function hangDetector(task: Task): (usedMs: number) => boolean {
  let call: number | undefined;
  let callMs = 0;
  return (usedMs) => {
    const before = call;
    call = runningCall(task);
    callMs = call !== undefined && call === before ? callMs + usedMs : 0;
    return callMs >= coreCallMs;
  };
}

/** Returns the pulse of a step of `check`, if its thread is in a call of the core. */
function runningCall(task: Task): number | undefined {
  const pulse = task.kind === 'check' && task.pulse !== undefined ? Atomics.load(task.pulse, 0) : 0;
  return pulse % 2 === 0 ? undefined : pulse;
}

function timesOf(worker: Worker): { cpuMs: number; idleMs: number } {
  const { user, system } = process.cpuUsage();
  return { cpuMs: (user + system) / 1000, idleMs: worker.performance.eventLoopUtilization().idle };
}

function failed(task: Task, text: string): Answer {
  switch (task.kind) {
    case 'seed':
      return failedSeed(task, text);
    case 'plan':
      return { kind: 'plan', violations: [{ invariant: 'process', text, atMs: 0 }] };
    case 'check': {
      const hungAt = runningCall(task);
      const finding = { property: 'A core and its codec never hang, and never end their thread.', text, hangs: true };
      return { kind: 'check', finding, ...(hungAt !== undefined && { hungAt }) };
    }
    case 'scenario':
      return { kind: 'scenario', problem: text };
    default:
      return { kind: 'injected-bug', report: { plant: task.plant, text, found: undefined, seed: 0, runs: 1 } };
  }
}

function failedSeed({ seed }: SeedTask, text: string): Answer {
  const nothing = { events: 0, virtualMs: 0, committed: 0, operations: 0, partitions: 0, unknownPartitions: 0 };
  const failures = [processFailure(seed, text)];
  return { kind: 'seed', seed, ending: 'violation', ...nothing, faults: noFaults(), marks: noMarks(), runs: 1, failures };
}
