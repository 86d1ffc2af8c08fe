import { createRandomSource } from '@quorate/simulator';
import { createMachinesWithVolumes, drawKinds, platformRules } from '@quorate/simulator/internal';
import type { InvariantName, Plan, Violation } from '@quorate/simulator';
import type { MachinesWithVolumes } from '@quorate/simulator/internal';
import { invariant } from '@quorate/interface';
import { noMarks } from '../coverage.ts';
import type { CoverageCounts } from '../coverage.ts';
import { nodeCrc32 } from '../node-crc32.ts';
import type { TraceLine } from '../trace/trace-format.ts';
import { pick } from '../workloads/pick.ts';
import type { LifecycleMark } from './lifecycle-marks.ts';
import type { Volume, Volumes } from './volume.ts';

/** The virtual time, the random numbers and the results of one run. */
export class Scene {
  readonly plan: Plan;
  readonly settings: NonNullable<Plan['lifecycle']>;
  readonly world: MachinesWithVolumes;
  readonly next: () => number;
  readonly withRules: ReturnType<typeof platformRules>;
  readonly violations: Violation[] = [];
  readonly marks: CoverageCounts = noMarks();
  readonly lines: TraceLine[] = [];

  constructor(plan: Plan) {
    invariant(plan.lifecycle !== undefined, 'the plan must be one of a lifecycle workload');
    this.plan = plan;
    this.settings = plan.lifecycle;
    const network = { idleMs: this.timeouts(5), ...(plan.distancesMs && { distancesMs: plan.distancesMs }) };
    this.world = createMachinesWithVolumes(plan.seed, nodeCrc32, network);
    this.withRules = platformRules(plan, this.world.time);
    this.next = createRandomSource(plan.seed).stream(drawKinds.workload);
  }

  get nowMs(): number {
    return this.world.time.nowMs;
  }

  /** Converts a number of election timeouts to milliseconds. */
  timeouts(count: number): number {
    return count * this.plan.electionTimeoutMs;
  }

  pick<T>(items: readonly T[]): T | undefined {
    return items.length === 0 ? undefined : pick(items, this.next());
  }

  newVolume(): Volume {
    // Recovery cannot tell a corrupt last batch from a torn write, so that case is excluded.
    return { medium: this.world.newMedium((path) => path.endsWith('.seg')) };
  }

  newVolumes(): Volumes {
    return { data: this.newVolume(), engine: this.newVolume() };
  }

  trace(who: string, what: string, text = ''): void {
    this.lines.push({ atMs: this.nowMs, who, what, text });
  }

  count(mark: LifecycleMark): void {
    this.marks[mark] += 1;
  }

  /** Ends the run. Later violations are consequences of the first. */
  violate(name: InvariantName, text: string): void {
    if (this.violations.length > 0) return;
    this.violations.push({ invariant: name, text, atMs: this.nowMs });
    this.trace('world', 'VIOLATION', `${name}: ${text}`);
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.world.time.at(this.nowMs + ms, resolve));
  }

  /** Resolves with the result of a call, or with its error. A call on a machine that loses its power never ends, so there is a limit. */
  attempt<T>(call: Promise<T>, limitMs: number = this.timeouts(25)): Promise<T | Error> {
    return new Promise((resolve) => {
      const timer = this.world.time.at(this.nowMs + limitMs, () => resolve(new Error('no answer')));
      const end = (result: T | Error): void => {
        timer.cancel();
        resolve(result);
      };
      call.then(end, (error: Error) => {
        if (!('code' in error) || error.code === 'E_INTERNAL') this.violate('clean-end', `a call failed with ${error.stack}`);
        end(error);
      });
    });
  }

  /** Asks for a problem until there is none. Resolves with the last one if the time is up. */
  async until(
    limitMs: number,
    problemOf: () => Promise<string | undefined>,
    everyMs: number = this.timeouts(2),
  ): Promise<string | undefined> {
    for (const endMs = this.nowMs + limitMs; ; await this.sleep(everyMs)) {
      const isLast = this.nowMs >= endMs;
      const problem = await problemOf();
      if (problem === undefined || isLast) return problem;
    }
  }

  /** Lets a task run beside the others. */
  spawn(task: Promise<unknown>): void {
    task.catch((error: Error) => this.violate('process', String(error.stack)));
  }

  /** Moves time until the task has ended or an invariant is violated. */
  async run(task: Promise<unknown>): Promise<void> {
    const { time } = this.world;
    let isOver = false;
    this.spawn(task.finally(() => (isOver = true)));
    for (let sinceMs = 0, events = 0; ;) {
      // A tick that a promise asks for comes after all other promises have continued, and costs no system call.
      await new Promise((resolve) => process.nextTick(resolve));
      if (isOver || this.violations.length > 0) return;
      if (!time.step(Number.POSITIVE_INFINITY)) this.violate('process', 'the run waits, but nothing is left to happen');
      if (time.nowMs > sinceMs) [sinceMs, events] = [time.nowMs, 0];
      else if (++events > 20_000) this.violate('progress', 'livelock: events ran without virtual time advancing');
    }
  }
}
