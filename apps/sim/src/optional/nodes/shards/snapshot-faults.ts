import { ConsensusError } from '@quorate/interface';
import type { PartitionMachine } from '@quorate/shards/internal';
import type { NodeAction } from '@quorate/simulator';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import { pick } from '../../../workloads/pick.ts';
import type { KeySet } from './list-records.ts';
import type { RecordClient } from './record-client.ts';

/** The private methods with which a node pins a replica. */
export interface Pinning {
  writeLockIn(machine: PartitionMachine): string | undefined;
  pin(
    id: { readonly snapshot: string; readonly group: number; readonly round: number },
    machine: PartitionMachine,
  ): { readonly mark: { readonly start: string; readonly end: string; readonly lastVersion: number } };
}

const lost = new ConsensusError('E_LINK_LOST', 'a fault has lost the request.', 'unknown');

/** Extends the faults `delay-reads` and `stop-router` to the requests of snapshots, and checks each pin. */
export class SnapshotFaults {
  private readonly nodes: NodeCluster;
  private readonly keys: KeySet;
  private readonly next: () => number;
  private actions: readonly NodeAction[];

  constructor(nodes: NodeCluster, keys: KeySet, next: () => number) {
    this.nodes = nodes;
    this.keys = keys;
    this.next = next;
    this.actions = nodes.scene.plan.nodeActions ?? [];
  }

  get isDelaying(): boolean {
    return this.current('delay-reads') !== undefined;
  }

  heal(): void {
    this.actions = [];
  }

  attach(program: RecordClient): void {
    const { host, requests, electionTimeoutMs } = program.node.context;
    const ask = requests.ask.bind(requests);
    requests.ask = (...request) => {
      const [, name, , , done] = request;
      if (!name.startsWith('snapshot-')) return ask(...request);
      if (name === 'snapshot-pause') this.nodes.count('writes paused for a snapshot');
      this.maybeStop(program);
      if (!this.isDelaying || this.next() < 0.5) return ask(...request);
      // A request that is reported as lost may still arrive, after those of the next round.
      const fault = name === 'snapshot-pause' ? 'lost' : pick(['late', 'late', 'late', 'late', 'lost', 'both'], this.next());
      if (fault !== 'late') {
        host.endOfTurn(() => done(lost, undefined, new Uint8Array(0)));
        request[4] = () => {};
      }
      if (fault !== 'lost') host.at(host.monotonicMs() + (this.next() * electionTimeoutMs) / 3, () => ask(...request));
      return undefined;
    };
    this.checkPins(program.shards.snapshots.pins as unknown as Pinning);
  }

  /** No router writes to the new owner of a slice before its release, so the history would not show a pin of a closed slice. */
  private checkPins(store: Pinning): void {
    const pin = store.pin.bind(store);
    const lastRounds = new Map<string, number>();
    store.pin = (id, machine) => {
      const name = `${id.snapshot}/${id.group}`;
      const isLate = id.round <= (lastRounds.get(name) ?? 0);
      if (!isLate) lastRounds.set(name, id.round);
      const reply = pin(id, machine);
      const { start, end } = reply.mark;
      const isServed = (key: string): boolean =>
        machine.state.locks.has(key) || machine.answer({ ask: 'get', isLocal: false, keys: [key] }).is === 'read';
      // A late request is answered with the pin of a later round, whose range may have changed since.
      const key = this.keys.all.find((one) => start <= one && one < end && !isServed(one));
      if (key !== undefined && !isLate)
        this.nodes.scene.world.ledger.violate('one-owner', `a pin of g${id.group} has the key ${key}, which it does not serve`);
      if (machine.state.closing !== undefined) this.nodes.count('partition pinned during a handover');
      return reply;
    };
  }

  /** Kills the node between two steps of its snapshot, once for each fault. */
  private maybeStop({ node: { machine } }: RecordClient): void {
    const { nemesis } = this.nodes.scene;
    const action = this.current('stop-router');
    if (action === undefined || this.next() > 0.05) return;
    this.actions = this.actions.filter((other) => other !== action);
    this.nodes.count('node stopped during its snapshot');
    nemesis.later(0, () => nemesis.supervisor.end(machine, false, action.forMs));
  }

  private current(wanted: string): NodeAction | undefined {
    const { nowMs } = this.nodes.scene.world.time;
    return this.actions.find(({ kind, atMs, forMs }) => kind === wanted && atMs <= nowMs && nowMs < atMs + forMs);
  }
}
