import { checkOptionNames, ConsensusError } from '@quorate/interface';
import { checkCallback, checkMilliseconds } from '@quorate/runtime/internal';
import type { SimMachines } from '@quorate/simulator';
import type { MachinesWithVolumes, TimeDriver } from '@quorate/simulator/internal';
import type { RealEngines } from '../engines/real-engines.ts';
import type { TestCluster } from './cluster-types.ts';
import { usage } from './options.ts';
import type { RunningProgram } from './running-program.ts';

export type Chosen = string | { readonly name: string };

/** The machine of a member or a node. */
export interface Machine {
  readonly name: string;
  readonly number: number;
  /** Its state in a word, for the text of a timeout. */
  describe(): string;
  crash(): void;
  pause(ms: number): void;
  stop(reason: string): void;
}

/** The calls that are the same for members and for nodes. */
export type SharedCalls = Pick<
  TestCluster<object, object>,
  'crash' | 'pause' | 'partition' | 'heal' | 'throttle' | 'advance' | 'until' | 'now' | 'close'
>;

const pollMs = 10;
const closedText = 'the test cluster has been closed.';

/** The faults, the clock and the end of a test cluster, of members or of nodes. */
export class ClusterControls<Of extends Machine> {
  readonly all: Of[] = [];
  readonly clients: RunningProgram[] = [];
  /** The failures that the test does not expect. */
  readonly failures: unknown[] = [];
  /** The side of the partition that each machine is on. */
  sides: ReadonlyMap<number, number> = new Map();
  readonly #noun: string;
  readonly #machines: SimMachines;
  readonly #driver: TimeDriver;
  readonly #engines: RealEngines;
  readonly #sleepers = new Set<() => void>();
  #isClosed = false;

  constructor(noun: 'member' | 'node', machines: SimMachines, driver: TimeDriver, engines: RealEngines) {
    this.#noun = noun;
    this.#machines = machines;
    this.#driver = driver;
    this.#engines = engines;
  }

  calls(): SharedCalls {
    return {
      crash: (chosen) => this.find(chosen).crash(),
      pause: (chosen, ms) => this.find(chosen).pause(finiteMs(ms, 'pause')),
      partition: (...groups) => this.#partition(groups.map((group) => [group].flat())),
      heal: () => this.#partition([]),
      throttle: (bytesPerSecond, links) => this.#throttle(bytesPerSecond, links),
      advance: (ms) => this.#advance(ms),
      until: async (condition, limit) =>
        this.until(condition, 'the condition was not true', checkOptionNames('until', limit, ['timeoutMs'])?.timeoutMs),
      now: () => this.#machines.time.nowMs,
      close: () => this.close(),
    };
  }

  /** Starts all machines, and leaves none running if one fails. */
  async start(start: (machine: Of) => Promise<unknown>): Promise<void> {
    try {
      await Promise.all(this.all.map(start));
    } catch (error) {
      await this.#stop();
      throw error;
    }
  }

  find(chosen: Chosen): Of {
    if (Array.isArray(chosen)) throw usage(`this call takes one ${this.#noun}, not a list. Call it once for each.`);
    const name = typeof chosen === 'string' ? chosen : chosen?.name;
    const found = this.all.find((machine) => machine.name === name);
    if (found !== undefined) return found;
    const names = this.all.map((machine) => machine.name).join(', ');
    const advice = chosen instanceof Promise ? 'Await the promise first' : `Pass one of ${names}`;
    throw usage(`the test cluster has no ${this.#noun} called ${JSON.stringify(name)}. ${advice}.`);
  }

  async until(condition: () => boolean | Promise<boolean>, problem: string, timeoutMs = 60_000): Promise<void> {
    checkCallback(condition, 'condition');
    checkMilliseconds(timeoutMs, 'timeoutMs', 0);
    const { time } = this.#machines;
    const deadlineMs = time.nowMs + timeoutMs;
    while (!(await condition())) {
      if (time.nowMs >= deadlineMs) {
        const states = this.all.map((machine) => `${machine.name}: ${machine.describe()}`).join(', ');
        throw new ConsensusError('E_TIMEOUT', `${problem} within ${timeoutMs} ms of virtual time (${states}).`, 'not-applied');
      }
      await this.#advance(pollMs);
    }
  }

  checkOpen(): void {
    if (this.#isClosed) throw new ConsensusError('E_STOPPED', closedText, 'not-applied');
  }

  async close(): Promise<void> {
    const wasOpen = !this.#isClosed;
    await this.#stop();
    for (const failure of this.failures.splice(0)) throw failure;
    const problem = (this.#machines as MachinesWithVolumes).callMsProblem();
    if (wasOpen && problem !== undefined) throw usage(problem);
  }

  async #stop(): Promise<void> {
    this.#isClosed = true;
    for (const machine of this.all) machine.stop(closedText);
    for (const client of this.clients) client.end(closedText);
    for (const wake of this.#sleepers) wake();
    const closed = this.#engines.closed();
    if (closed !== undefined) await this.#driver.call(closed);
  }

  #partition(groups: readonly (readonly Chosen[])[]): void {
    const named = groups.flatMap((group, side) => group.map((chosen) => [this.find(chosen).number, side] as const));
    if (new Map(named).size < named.length)
      throw usage(`a ${this.#noun} can be on only one side of a partition. Name each ${this.#noun} once.`);
    const sides = (this.sides = new Map([...this.all.map(({ number }) => [number, -1] as const), ...named]));
    this.#machines.partition((from, to) => sides.has(from) && sides.has(to) && sides.get(from) !== sides.get(to));
  }

  #throttle(bytesPerSecond: number, links: Parameters<SharedCalls['throttle']>[1]): void {
    if (typeof bytesPerSecond !== 'number' || !(bytesPerSecond > 0))
      throw usage('throttle needs a number of bytes per second above 0. Pass Infinity to lift a limit.');
    const isUnknown = ([key, value]: [string, unknown]): boolean =>
      value !== undefined && !['from', 'to', 'shared'].includes(key);
    if (typeof (links ?? {}) !== 'object' || Object.entries(links ?? {}).some(isUnknown))
      throw usage(`throttle selects links with "from", "to" and "shared", as in { from: 'n1' }.`);
    const [from, to] = [links?.from, links?.to].map((chosen) => (chosen === undefined ? undefined : this.find(chosen).number));
    if (from !== undefined && from === to) throw usage(`a ${this.#noun} has no link to itself. Remove "from" or "to".`);
    if (typeof (links?.shared ?? false) !== 'boolean') throw usage('"shared" must be true or false.');
    if (links?.shared === true && to !== undefined)
      throw usage('all links of a sender share its uplink. Remove "to" or "shared".');
    this.#machines.throttle({ bytesPerMs: bytesPerSecond / 1000, from, to, shared: links?.shared });
  }

  async #advance(ms: number): Promise<void> {
    finiteMs(ms, 'advance');
    this.checkOpen();
    const { time } = this.#machines;
    await this.#driver.call(
      new Promise<void>((resolve) => {
        this.#sleepers.add(resolve);
        time.at(time.nowMs + ms, () => {
          this.#sleepers.delete(resolve);
          resolve();
        });
      }),
    );
  }
}

function finiteMs(ms: number, call: string): number {
  checkMilliseconds(ms, 'ms', 0);
  if (!Number.isFinite(ms)) throw usage(`${call} needs a finite number of milliseconds.`);
  return ms;
}
