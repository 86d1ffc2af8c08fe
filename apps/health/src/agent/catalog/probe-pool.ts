import { invariant } from '@quorate/interface';
import type { CheckResult, Probe } from '../../machine/catalog/records.ts';

/**
 * Starts one probe, and returns the function that aborts it. It calls `done` at most once: without a result if this process lacks the
 * resources for the probe. The caller enforces the timeout.
 */
export type Prober = (probe: Probe, done: (result: CheckResult | undefined) => void) => () => void;

/** The time between two calls of {@link ProbePool.tick}. */
export const tickMs = 100;

/**
 * The probes that may start in one tick, by how the previous probe of their check ended. Each kind has a queue of its own, so that the
 * failed part of a fleet takes neither the turns nor most of the CPU time of the healthy part.
 */
const startsPerTick = { healthy: 256, unknown: 128, failing: 64, interrupted: 64, silent: 48 } as const;

/** How the previous probe of a check ended. */
export type Outlook = keyof typeof startsPerTick;

/** A probe that has been open for this long may have to give its socket to a probe that is likely to be answered. */
const graceMs = 300;
/** A probe is late once it has waited this long for its turn. */
const lateMs = 1000;

/** One probe, from the time at which it is due until its result. */
export interface ProbeJob {
  readonly probe: Probe;
  /** The services of a queue take turns, so that a large service does not delay a small one. */
  readonly service: string;
  readonly dueMs: number;
  readonly done: (result: CheckResult) => void;
  outlook: Outlook;
  /** For how long the target has not answered. Only whole ticks count, and not the time in which this process was busy. */
  silentMs: number;
}

/** Returns what a result says about the next probe of its check. */
export function outlookAfter({ status, output }: CheckResult): Outlook {
  if (status !== 'critical') return 'healthy';
  return output.startsWith('No answer') ? 'silent' : 'failing';
}

/**
 * Runs probes on a bounded number of sockets. Probes that are expected to hang get at most half of the sockets, and run until their timeout.
 * Any other probe may be interrupted for want of sockets. An interruption is no result: the probe is repeated with its whole timeout.
 */
export class ProbePool {
  readonly #prober: Prober;
  readonly #maxOpen: number;
  readonly #queues = new Map(Object.keys(startsPerTick).map((outlook) => [outlook as Outlook, new Map<string, Set<ProbeJob>>()]));
  /** The open probes with their abort functions, the oldest first. */
  readonly #quick = new Map<ProbeJob, () => void>();
  readonly #slow = new Map<ProbeJob, () => void>();

  constructor(prober: Prober, maxOpen: number) {
    this.#prober = prober;
    this.#maxOpen = maxOpen;
  }

  add(job: ProbeJob): void {
    const queue = this.#queues.get(job.outlook);
    queue?.set(job.service, (queue.get(job.service) ?? new Set<ProbeJob>()).add(job));
  }

  /** Takes a probe out of its queue, or aborts it. */
  remove(job: ProbeJob): void {
    const queue = this.#queues.get(job.outlook);
    const jobs = queue?.get(job.service);
    if (jobs?.delete(job) && jobs.size === 0) queue?.delete(job.service);
    const open = this.#openOf(job.outlook);
    const abort = open.get(job);
    open.delete(job);
    abort?.();
  }

  /** Counts the open probes, and the probes that are overdue and have not started. */
  counts(nowMs: number): { readonly open: number; readonly late: number } {
    const waiting = [...this.#queues.values()].flatMap((queue) => [...queue.values()].flatMap((jobs) => [...jobs]));
    return { open: this.#quick.size + this.#slow.size, late: waiting.filter(({ dueMs }) => nowMs - dueMs >= lateMs).length };
  }

  /** Ends the probes that have timed out, and starts the next ones. */
  tick(): void {
    for (const job of [...this.#quick.keys(), ...this.#slow.keys()]) {
      const { timeoutMs } = job.probe;
      job.silentMs += tickMs;
      if (job.silentMs >= timeoutMs) this.#end(job, { status: 'critical', output: `No answer within ${timeoutMs} ms` });
    }
    for (const [outlook, queue] of this.#queues) {
      let starts = 0;
      for (const [service, jobs] of queue) {
        if (starts++ === startsPerTick[outlook] || !this.#makeRoom(outlook)) break;
        const [job] = jobs;
        invariant(job !== undefined, 'a queue lists only services that have a waiting probe');
        this.remove(job);
        // The service moves to the end of the queue, where this loop meets it again.
        if (queue.delete(service)) queue.set(service, jobs);
        this.#start(job);
      }
    }
    invariant(this.#quick.size + this.#slow.size <= this.#maxOpen, 'the open probes stay within their limit');
  }

  #openOf(outlook: Outlook): Map<ProbeJob, () => void> {
    return outlook === 'interrupted' || outlook === 'silent' ? this.#slow : this.#quick;
  }

  #makeRoom(outlook: Outlook): boolean {
    const isFull = this.#quick.size + this.#slow.size >= this.#maxOpen;
    if (this.#openOf(outlook) === this.#slow) return !isFull && this.#slow.size < this.#maxOpen >> 1;
    if (!isFull) return true;
    const [oldest] = this.#quick.keys();
    if (oldest === undefined || oldest.silentMs < graceMs) return false;
    this.#end(oldest, undefined);
    return true;
  }

  #start(job: ProbeJob): void {
    const open = this.#openOf(job.outlook);
    let abort: (() => void) | undefined;
    const abortThis = (): void => abort?.();
    open.set(job, abortThis);
    abort = this.#prober(job.probe, (result) => void (open.get(job) === abortThis && this.#end(job, result)));
  }

  #end(job: ProbeJob, result: CheckResult | undefined): void {
    this.remove(job);
    if (result !== undefined) return job.done(result);
    // A probe that failed at once for a lack of our own resources says nothing about its target.
    if (job.silentMs >= graceMs) job.outlook = 'interrupted';
    job.silentMs = 0;
    this.add(job);
  }
}
