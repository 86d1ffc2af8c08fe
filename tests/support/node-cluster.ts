import { resolveNodeOptions } from '../../packages/groups/src/api/node-options.ts';
import { startNode } from '../../packages/groups/src/api/open-node.ts';
import type { HostedReplica } from '../../packages/groups/src/assembly.ts';
import type { StartedNode } from '../../packages/groups/src/api/open-node.ts';
import type { GroupNode, Machines, NodeEvent, NodeOptions } from '../../packages/groups/src/index.ts';
import type { CoreKind, Failure } from '../../packages/interface/src/index.ts';
import { multiPaxos } from '../../packages/multi-paxos/src/index.ts';
import { raft } from '../../packages/raft/src/index.ts';
import { nodeUrl, VirtualNodes } from '../../packages/simulator/src/awaiting/virtual-nodes.ts';
import { memoryMedium, memorySharedStorage, type MemoryMedium } from '../../packages/storage-memory/src/index.ts';
import { zab } from '../../packages/zab/src/index.ts';

export const protocols = Object.entries({ raft, 'multi-paxos': multiPaxos, zab }) as [string, () => CoreKind<unknown>][];

export const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply: (state: { total: number }, amount: number): number => (state.total += amount),
};

type Overrides = Partial<NodeOptions<Machines, unknown>>;
type Machine = { readonly own: Overrides; medium: MemoryMedium };

export interface TestNode<Kinds extends Machines> extends Omit<StartedNode, 'node'> {
  readonly name: string;
  readonly node: GroupNode<Kinds>;
  readonly events: NodeEvent[];
  readonly failures: Failure[];
}

export interface ClusterOptions<Kinds extends Machines> {
  readonly core?: () => CoreKind<unknown>;
  /** The first nodes, with the options of each, such as its region. Default: n1, n2 and n3. */
  readonly nodes?: Readonly<Record<string, Overrides>>;
  readonly machines?: Kinds;
  /** The options of all nodes. */
  readonly options?: Overrides;
  readonly seed?: number;
  /** The one-way delays between the nodes. Default: none. */
  readonly distancesMs?: readonly (readonly number[])[];
  /** Starts a node from its options, for a package that builds on `@quorate/groups`. */
  readonly start?: (given: object) => Promise<StartedNode>;
}

/** Nodes whose data is in memory. Time moves only within `run`, `until` and `advance`, in steps of 5 ms. */
export class TestCluster<Kinds extends Machines = { counter: typeof counter }> extends VirtualNodes<TestNode<Kinds>, Machine> {
  readonly #installed = new Map<string, Machine>();

  static async start<Kinds extends Machines = { counter: typeof counter }>(setup: ClusterOptions<Kinds> = {}) {
    const { core = raft, nodes = { n1: {}, n2: {}, n3: {} }, machines = { counter }, options, seed = 1 } = setup;
    const { start = (given: object) => startNode(resolveNodeOptions(given)) } = setup;
    const cluster = new TestCluster<Kinds>({
      seed,
      ...(setup.distancesMs && { distancesMs: setup.distancesMs }),
      founders: Object.keys(nodes),
      limitMs: 120_000,
      step(time, endMs) {
        if (time.nowMs >= endMs) return false;
        time.runUntil(time.nowMs + 5);
        return true;
      },
      async open(network, boot, { medium, own }) {
        const [events, failures]: [NodeEvent[], Failure[]] = [[], []];
        const started = await start({
          ...network,
          machines,
          core: core(),
          joinTransport: boot.transport(),
          storage: memorySharedStorage({ host: boot.host, medium }),
          onEvent: (event: NodeEvent) => void events.push(event),
          onFailure: (failure: Failure) => void failures.push(failure),
          ...options,
          ...own,
        });
        return { name: network.name, ...started, node: started.node as unknown as GroupNode<Kinds>, events, failures };
      },
    });
    for (const [name, own] of Object.entries(nodes)) cluster.#installed.set(name, { own, medium: memoryMedium() });
    await cluster.run(Promise.all(Object.keys(nodes).map((name) => cluster.open(name, cluster.machine(name)))));
    return cluster;
  }

  get(name: string): TestNode<Kinds> {
    const found = this.running.get(name);
    if (found === undefined) throw new Error(`${name} is not running`);
    return found;
  }

  node(name: string): GroupNode<Kinds> {
    return this.get(name).node;
  }

  machine(name: string): Machine {
    const found = this.#installed.get(name);
    if (found === undefined) throw new Error(`there is no node ${name}`);
    return found;
  }

  /** The running nodes that have a running replica of a group, or only those that lead it. */
  holders(group: string, only?: 'leader'): string[] {
    const isWanted = ({ description, state, isLeader }: HostedReplica): boolean =>
      description.name === group && state === 'running' && (isLeader || only === undefined);
    return [...this.running.keys()].filter((name) => [...this.get(name).context.replicas.all()].some(isWanted)).toSorted();
  }

  /** Starts a node again with its data. */
  restart(name: string, overrides: Overrides = {}): Promise<TestNode<Kinds>> {
    const { medium, own } = this.machine(name);
    return this.run(this.open(name, { medium, own: { ...own, ...overrides } }));
  }

  /** Starts a node with an empty storage, which joins through the running ones. It may take the name of a removed node. */
  join(name: string, own: Overrides = {}): Promise<TestNode<Kinds>> {
    const joining = { members: { [name]: nodeUrl(name) }, join: [...this.running.keys()].map(nodeUrl) };
    this.#installed.set(name, { own: { ...own, ...joining }, medium: memoryMedium() });
    return this.restart(name);
  }

  override crash(name: string): void {
    super.crash(name);
    this.machine(name).medium.crash();
  }

  async close(name: string): Promise<void> {
    await this.run(this.node(name).close());
    await this.advance(10);
    this.crash(name);
  }

  /** Drops everything that this node sends, while it still receives. `isolate()` ends that. */
  mute(name: string): void {
    const number = this.numberOf(name);
    this.machines.partition((from) => from === number);
  }

  /** Cuts only the connection between two nodes. `isolate()` ends that. */
  cut(a: string, b: string): void {
    const ends = new Set([this.numberOf(a), this.numberOf(b)]);
    this.machines.partition((from, to) => ends.has(from) && ends.has(to));
  }

  /** Like `until`, but stops within 0.02 ms, so that a fault can strike between two steps. Promises do not settle meanwhile. */
  stepUntil(isDone: () => boolean, limitMs = 10_000): void {
    for (const endMs = this.nowMs + limitMs; !isDone(); this.machines.time.runUntil(this.nowMs + 0.02))
      if (this.nowMs >= endMs) throw new Error(`not within ${limitMs} ms: ${String(isDone)}`);
  }
}
