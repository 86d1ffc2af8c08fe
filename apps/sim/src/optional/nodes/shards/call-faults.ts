import { ConsensusError } from '@quorate/interface';
import type { Shards } from '@quorate/shards/internal';
import { drawKinds } from '@quorate/simulator/internal';
import type { NodeCluster, RunningNode } from '../cluster/node-cluster.ts';
import type { ShardMark } from '../cluster/node-marks.ts';
import type { NodeActions } from '../cluster/operator.ts';
import { pick } from '../../../workloads/pick.ts';

type Submit = Shards['client']['submit'];

/** A command of a partition. */
export type Command = Parameters<Submit>[1];

/** The reply of a partition, or an error. */
export type Answer = Parameters<Parameters<Submit>[3]>[0];

const lost = { is: 'error', error: new ConsensusError('E_LINK_LOST', 'a fault has lost the reply.', 'unknown') } as const;

/** The share of each class of calls that a delay affects. */
const shares = { votes: 0.2, outcomes: 0.2, handovers: 0.4, reads: 0.5 } as const;

type CallClass = keyof typeof shares;

/** The other commands concern outcomes. */
const classes: Partial<Record<Command['do'], CallClass>> = {
  run: 'votes',
  prepare: 'votes',
  close: 'handovers',
  adopt: 'handovers',
  release: 'handovers',
};

/** The commands before which each kind of fault stops a node. */
const victims = {
  'router stopped before its commit': ['commit'],
  'leader stopped in a handover': ['adopt', 'release'],
} as const satisfies Partial<Record<ShardMark, readonly Command['do'][]>>;

/**
 * Faults of single calls from a node to a partition. Faults of whole links and processes have the same effects, but rarely hit the few
 * milliseconds that matter in a transaction or a handover.
 */
export class CallFaults {
  private readonly nodes: NodeCluster;
  private readonly next: () => number;
  /** Until when each class of calls is delayed. */
  private readonly delays = new Map<CallClass, number>();
  /** The faults that wait for their command, with their durations. */
  private readonly armed = new Map<keyof typeof victims, number>();

  constructor(nodes: NodeCluster) {
    this.nodes = nodes;
    this.next = nodes.scene.world.chance.stream(drawKinds.nodes, 3);
  }

  readonly actions: NodeActions = {
    'delay-votes': (_nodes, { atMs, forMs }) => this.delays.set('votes', atMs + forMs),
    'delay-outcomes': (_nodes, { atMs, forMs }) => this.delays.set('outcomes', atMs + forMs),
    'delay-handovers': (_nodes, { atMs, forMs }) => this.delays.set('handovers', atMs + forMs),
    'delay-reads': (_nodes, { atMs, forMs }) => this.delays.set('reads', atMs + forMs),
    'stop-router': (_nodes, { forMs }) => this.armed.set('router stopped before its commit', forMs),
    'stop-handover': (_nodes, { forMs }) => this.armed.set('leader stopped in a handover', forMs),
  };

  heal(): void {
    this.delays.clear();
    this.armed.clear();
  }

  attach(node: RunningNode, { client }: Shards): void {
    const { host, requests, electionTimeoutMs } = node.context;
    const [submit, read] = [client.submit.bind(client), client.read.bind(client)];
    const later = (delayMs: number, run: () => void): void => void host.at(host.monotonicMs() + delayMs, run);
    client.submit = (group, command, deadlineMs, done) => {
      if (this.stops(node, command)) return later(electionTimeoutMs / 10, () => submit(group, command, deadlineMs, done));
      if (!this.strikes(classes[command.do] ?? 'outcomes')) return submit(group, command, deadlineMs, done);
      // Recovery begins after one election timeout.
      const delayMs = electionTimeoutMs * pick([0.1, 0.5, 1.5, 1.5, 2], this.next());
      const fault = pick(['late', 'late', 'late reply', 'lost reply', 'lost reply', 'late after an error'] as const, this.next());
      if (fault === 'late') return later(delayMs, () => submit(group, command, deadlineMs, done));
      if (fault !== 'late after an error')
        return submit(group, command, deadlineMs, (answer) => later(delayMs, () => done(fault === 'lost reply' ? lost : answer)));
      later(delayMs, () => submit(group, command, deadlineMs + delayMs, () => undefined));
      return later(0, () => done(lost));
    };
    // A leader that cannot reach a router recovers its transactions while it still runs them.
    const ask = requests.ask.bind(requests);
    requests.ask = (to, kind, body, deadlineMs, done, ...rest) => {
      const lose = (): void => done(lost.error, undefined, new Uint8Array(0));
      if (kind === 'transaction-voting' && this.isDelayed('votes')) return later(0, lose);
      return ask(to, kind, body, deadlineMs, kind === 'transaction-forward' && this.strikes('votes') ? lose : done, ...rest);
    };
    client.read = (...call) =>
      this.strikes('reads') ? later((this.next() * electionTimeoutMs) / 2, () => read(...call)) : read(...call);
  }

  private isDelayed(kind: CallClass): boolean {
    return this.nodes.scene.world.time.nowMs < (this.delays.get(kind) ?? 0);
  }

  private strikes(kind: CallClass): boolean {
    return this.isDelayed(kind) && this.next() < shares[kind];
  }

  /** Kills or pauses a node soon, if a fault waits for this command. The command must then be held back; those sent with it go out. */
  private stops({ machine }: RunningNode, command: Command): boolean {
    const { world, nemesis } = this.nodes.scene;
    for (const [mark, forMs] of this.armed) {
      if (!victims[mark].some((kind) => kind === command.do) || this.next() < 0.4) continue;
      this.armed.delete(mark);
      this.nodes.count(mark);
      const how = pick(['kill', 'power-loss', 'pause'] as const, this.next());
      nemesis.later(this.next() * 5, () =>
        how === 'pause'
          ? machine.process?.hold(world.time.nowMs + forMs)
          : nemesis.supervisor.end(machine, how === 'power-loss', forMs),
      );
      return true;
    }
    return false;
  }
}
