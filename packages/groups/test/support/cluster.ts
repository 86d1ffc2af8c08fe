import { setImmediate } from 'node:timers/promises';
import { crc32 } from '@quorate/interface';
import type { CoreKind, Failure } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { createMachines } from '@quorate/simulator';
import type { SimBoot, SimMachines } from '@quorate/simulator';
import { memoryMedium, memorySharedStorage } from '@quorate/storage-memory';
import type { MemoryMedium } from '@quorate/storage-memory';
import { zab } from '@quorate/zab';
import { resolveNodeOptions, startNode } from '../../src/assembly.ts';
import type { NodeContext, StartedNode } from '../../src/assembly.ts';
import type { GroupNode, Machines, NodeEvent, NodeOptions } from '../../src/index.ts';

export const protocols = Object.entries({ raft, 'multi-paxos': multiPaxos, zab }) as [string, () => CoreKind<unknown>][];

export const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply: (state: { total: number }, amount: number): number => (state.total += amount),
};

export const defaultMachines = { counter };

type Overrides = Partial<NodeOptions<Machines, unknown>>;

export interface TestNode<Kinds extends Machines> {
  readonly name: string;
  readonly node: GroupNode<Kinds>;
  readonly context: NodeContext;
  readonly events: NodeEvent[];
  readonly failures: Failure[];
}

interface Machine {
  readonly number: number;
  readonly own: Overrides;
  medium: MemoryMedium;
  boot: SimBoot | undefined;
}

export interface ClusterOptions<Kinds extends Machines> {
  readonly core?: () => CoreKind<unknown>;
  /** The first nodes, with the options of each, such as its region. Default: n1, n2 and n3. */
  readonly nodes?: Readonly<Record<string, Overrides>>;
  readonly machines?: Kinds;
  /** The options of all nodes. */
  readonly options?: Overrides;
  readonly seed?: number;
  /** Starts a node from its options, for a package that builds on this one. */
  readonly start?: (given: object) => Promise<StartedNode>;
}

const urlOf = (name: string): string => `sim://${name}`;

/** Nodes on simulated machines, in virtual time. Time moves only within `run`, `until` and `advance`. */
export class TestCluster<Kinds extends Machines = typeof defaultMachines> {
  readonly running = new Map<string, TestNode<Kinds>>();
  readonly #world: SimMachines;
  readonly #options: ClusterOptions<Kinds>;
  readonly #members: Record<string, string> = {};
  readonly #machines = new Map<string, Machine>();
  readonly #thrown: unknown[] = [];

  static async start<Kinds extends Machines = typeof defaultMachines>(
    options: ClusterOptions<Kinds> = {},
  ): Promise<TestCluster<Kinds>> {
    const cluster = new TestCluster(options);
    await cluster.run(Promise.all([...cluster.#machines.keys()].map((name) => cluster.#open(name, {}))));
    return cluster;
  }

  private constructor(options: ClusterOptions<Kinds>) {
    this.#options = options;
    this.#world = createMachines(options.seed ?? 1, crc32);
    for (const [name, own] of Object.entries(options.nodes ?? { n1: {}, n2: {}, n3: {} })) {
      this.#members[name] = urlOf(name);
      this.#install(name, own);
    }
  }

  get nowMs(): number {
    return this.#world.time.nowMs;
  }

  get(name: string): TestNode<Kinds> {
    const found = this.running.get(name);
    if (found === undefined) throw new Error(`${name} is not running`);
    return found;
  }

  node(name: string): GroupNode<Kinds> {
    return this.get(name).node;
  }

  /** The running nodes that have a running replica of a group, or only those that lead it. */
  holders(group: string, only?: 'leader'): string[] {
    const holds = ({ context }: TestNode<Kinds>): boolean =>
      [...context.replicas.all()].some(
        ({ description, state, isLeader }) =>
          description.name === group && state === 'running' && (isLeader || only === undefined),
      );
    return [...this.running.values()]
      .filter(holds)
      .map(({ name }) => name)
      .toSorted();
  }

  /** Starts a node again with its data. */
  restart(name: string, overrides: Overrides = {}): Promise<TestNode<Kinds>> {
    return this.run(this.#open(name, overrides));
  }

  /** Starts a node with an empty storage, which joins through the running ones. It may take the name of a removed node. */
  join(name: string, own: Overrides = {}): Promise<TestNode<Kinds>> {
    this.#install(name, { ...own, members: { [name]: urlOf(name) }, join: [...this.running.keys()].map(urlOf) });
    return this.restart(name);
  }

  /** Cuts the power. Peers notice only the silence. */
  crash(name: string): void {
    const machine = this.machine(name);
    machine.boot?.powerOff();
    machine.medium.crash();
    this.running.delete(name);
  }

  async close(name: string): Promise<void> {
    await this.run(this.node(name).close());
    await this.advance(10);
    this.crash(name);
  }

  /** Cuts these nodes off from all others. Without names, it ends the partition. */
  isolate(...names: string[]): void {
    const side = new Set(names.map((name) => this.machine(name).number));
    this.#world.partition(names.length === 0 ? undefined : (from, to) => side.has(from) !== side.has(to));
  }

  /** Drops everything that this node sends, while it still receives. `isolate()` ends that. */
  mute(name: string): void {
    const { number } = this.machine(name);
    this.#world.partition((from) => from === number);
  }

  /** Cuts only the connection between two nodes. `isolate()` ends that. */
  cut(a: string, b: string): void {
    const ends = new Set([this.machine(a).number, this.machine(b).number]);
    this.#world.partition((from, to) => ends.has(from) && ends.has(to));
  }

  machine(name: string): Machine {
    const found = this.#machines.get(name);
    if (found === undefined) throw new Error(`there is no node ${name}`);
    return found;
  }

  /** Moves time until the condition holds. It is checked after every 5 ms. */
  async until(isDone: () => boolean, limitMs = 120_000): Promise<void> {
    const { time } = this.#world;
    const endMs = time.nowMs + limitMs;
    for (await setImmediate(); !isDone(); await setImmediate()) {
      if (time.nowMs >= endMs) throw new Error(`not within ${limitMs} ms: ${String(isDone)}`);
      time.runUntil(time.nowMs + 5);
      if (this.#thrown.length > 0) throw this.#thrown[0];
    }
  }

  /** Like `until`, but stops within 0.02 ms, so that a fault can strike between two steps. Promises do not settle meanwhile. */
  stepUntil(isDone: () => boolean, limitMs = 10_000): void {
    const { time } = this.#world;
    const endMs = time.nowMs + limitMs;
    while (!isDone()) {
      if (time.nowMs >= endMs) throw new Error(`not within ${limitMs} ms: ${String(isDone)}`);
      time.runUntil(time.nowMs + 0.02);
    }
  }

  async run<T>(promise: Promise<T>, limitMs?: number): Promise<T> {
    let isSettled = false;
    const settle = (): void => void (isSettled = true);
    promise.then(settle, settle);
    await this.until(() => isSettled, limitMs);
    return promise;
  }

  advance(ms: number): Promise<void> {
    const endMs = this.nowMs + ms;
    return this.until(() => this.nowMs >= endMs, ms + 10);
  }

  #install(name: string, own: Overrides): void {
    const number = this.#machines.get(name)?.number ?? this.#machines.size + 1;
    this.#machines.set(name, { number, own, medium: memoryMedium(), boot: undefined });
  }

  async #open(name: string, overrides: Overrides): Promise<TestNode<Kinds>> {
    const { core = raft, machines = defaultMachines, options } = this.#options;
    const machine = this.machine(name);
    const boot = this.#world.boot(machine.number, (error) => this.#thrown.push(error));
    machine.boot = boot;
    const { host } = boot;
    const events: NodeEvent[] = [];
    const failures: Failure[] = [];
    const given = {
      name,
      members: this.#members,
      machines,
      core: core(),
      host,
      transport: boot.transport(urlOf(name)),
      joinTransport: boot.transport(),
      storage: memorySharedStorage({ host, medium: machine.medium }),
      allowJoin: true,
      onEvent: (event: NodeEvent) => void events.push(event),
      onFailure: (failure: Failure) => void failures.push(failure),
      ...options,
      ...machine.own,
      ...overrides,
    };
    const parts = await (this.#options.start?.(given) ?? startNode(resolveNodeOptions(given)));
    const started = { name, ...parts, node: parts.node as unknown as GroupNode<Kinds>, events, failures };
    this.running.set(name, started);
    return started;
  }
}
