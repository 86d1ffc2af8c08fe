import type { GroupId, ReplicaDescription, SpaceId } from '@quorate/groups/assembly';
import type { PartitionMachine } from '@quorate/shards/internal';
import type { NodeCluster } from '../cluster/node-cluster.ts';
import { decodeList } from './list-records.ts';
import type { KeySet } from './list-records.ts';
import { pendingMerge } from './range-actions.ts';

/** The bound above all keys. */
export const endOfKeys = '\u0100';

interface KeyHistory {
  /** The list at each version. */
  readonly lists: Map<number, readonly number[]>;
  version: number;
  isPresent: boolean;
}

interface Partition {
  readonly space: SpaceId;
  /** The state machine of the first replica that has applied the newest command. */
  machine: PartitionMachine;
  ordinal: number;
  /** The end of what it served after that command. */
  servedEnd: string;
}

/**
 * Checks the states of all partitions. It looks at each command when the first replica applies it. No effect of a command comes earlier than
 * that, so the states that it compares are those of one moment.
 */
export class PartitionChecks {
  private readonly nodes: NodeCluster;
  private readonly keys: KeySet;
  private readonly partitions = new Map<GroupId, Partition>();
  private readonly histories = new Map<SpaceId, Map<string, KeyHistory>>();

  constructor(nodes: NodeCluster, keys: KeySet) {
    this.nodes = nodes;
    this.keys = keys;
  }

  /** The ids of all spaces that have had a record. */
  get spaces(): readonly SpaceId[] {
    return [...this.histories.keys()];
  }

  /** Returns the list that a key had at a version, or by default its newest. Returns undefined if there was no such record. */
  listOf(space: SpaceId, key: string, version?: number): readonly number[] | undefined {
    const history = this.histories.get(space)?.get(key);
    return version === undefined && history?.isPresent !== true ? undefined : history?.lists.get(version ?? history.version);
  }

  watch(machine: PartitionMachine, { group }: ReplicaDescription): void {
    const [apply, restore] = [machine.apply.bind(machine), machine.restore.bind(machine)];
    machine.apply = (command, stamp, out) => {
      const check = (isApplied: boolean): boolean => {
        if (isApplied && stamp.ordinal > (this.partitions.get(group)?.ordinal ?? 0)) this.advanced(group, machine);
        return isApplied;
      };
      apply(command, stamp, { ...out, goOn: (step) => out.goOn?.(() => check(step())) });
      check(machine.state.ordinal === stamp.ordinal);
    };
    machine.restore = () => {
      const sink = restore();
      const finish = (): void => {
        sink.finish();
        if (machine.state.locks.size > 0) this.nodes.count('snapshot with a prepared transaction restored');
      };
      return { ...sink, finish };
    };
  }

  /** Returns the first thing that the spaces of a cluster without faults still have to do, or undefined if they have settled. */
  leftover(partitionBytes: number): string | undefined {
    const { directory } = this.nodes;
    for (const { id: space, name, isDropping } of directory?.spaces.values() ?? []) {
      if (isDropping === true) return `the space ${name} is still being dropped`;
      const records = directory?.partitionsOf(space).toSorted((a, b) => (a.partition.start < b.partition.start ? -1 : 1)) ?? [];
      for (const [i, { id, partition }] of records.entries()) {
        const state = this.partitions.get(id)?.machine.state;
        const end = records[i + 1]?.partition.start ?? endOfKeys;
        if (partition.splitFrom !== undefined) return `g${id} is still being split from g${partition.splitFrom}`;
        if (state?.closing !== undefined) return `g${id} has the closed slice ${JSON.stringify(state.closing)}`;
        if (state?.start !== (i === 0 ? '' : partition.start) || state.end !== end)
          return `g${id} owns ${JSON.stringify([state?.start, state?.end])}, not ${JSON.stringify([partition.start, end])}`;
        if (state.transactions.size + state.locks.size > 0)
          return `g${id} has the transactions [${[...state.transactions.keys()].join()}] and locks on [${state.locks.keysArray().join()}]`;
        if (state.reservations.all.size > 0) return `g${id} has the reservations [${[...state.reservations.all.keys()].join()}]`;
        if (state.bytes > partitionBytes && state.records.size > 1) return `g${id} has ${state.bytes} bytes, and is not split`;
      }
    }
    return directory && pendingMerge(directory, (id) => this.partitions.get(id)?.machine.state.bytes ?? 0, partitionBytes);
  }

  private advanced(group: GroupId, machine: PartitionMachine): void {
    const { state } = machine;
    // A group that the directory has dropped has been shut, and serves nothing.
    const space = this.partitions.get(group)?.space ?? this.nodes.directory?.groups.get(group)?.partition?.space;
    if (space === undefined) return;
    // The commit that ends the last lock of a closing slice changes records which the partition no longer serves afterwards.
    const changedEnd = this.partitions.get(group)?.servedEnd ?? '';
    if (changedEnd !== '' && state.servedEnd > changedEnd)
      this.violate('one-owner', `g${group} has got keys back from ${changedEnd} on`);
    this.partitions.set(group, { space, machine, ordinal: state.ordinal, servedEnd: state.isOpen ? state.servedEnd : '' });
    for (const [id, other] of this.partitions) {
      const { start, end } = other.machine.state;
      if (id === group || other.space !== space || end <= state.start || state.end <= start) continue;
      const shared = this.keys.all.find((key) => serves(machine, key) && serves(other.machine, key));
      if (shared !== undefined) this.violate('one-owner', `g${group} and g${id} both serve the key ${shared}`);
    }

    if ('durable' in machine) this.checkReverseScan(group, machine);
    for (const key of this.keys.all)
      if (state.start <= key && (key < state.servedEnd || key < changedEnd)) this.note(space, group, key, state);
  }

  /** Clients rarely scan in the short time for which a change is only in an overlay. */
  private checkReverseScan(group: GroupId, machine: PartitionMachine): void {
    const { start, end, records } = machine.state;
    const page = machine.answer({ ask: 'page', isLocal: true, isReverse: true, start, end, maxEntries: 100, maxBytes: 1e6 });
    for (const [key, { version }] of page.is === 'page' ? page.entries : [])
      if (records.get(key)?.version !== version)
        this.violate('true-engines', `a scan of g${group} finds ${key} in an old version`);
  }

  private note(space: SpaceId, group: GroupId, key: string, { records }: PartitionMachine['state']): void {
    const histories = this.histories.get(space) ?? new Map<string, KeyHistory>();
    const history = histories.get(key) ?? { lists: new Map(), version: 0, isPresent: false };
    const record = records.get(key);
    if (record !== undefined && !(history.isPresent && record.version === history.version)) {
      if (record.version <= history.version)
        this.violate('rising-versions', `${key} has the version ${record.version} in g${group}, after ${history.version}`);
      if (history.version > 0 && !history.isPresent) this.nodes.count('record created again');
      history.version = record.version;
      history.lists.set(record.version, decodeList(record.bytes));
      this.histories.set(space, histories.set(key, history));
    }
    history.isPresent = record !== undefined;
  }

  private violate(invariant: 'one-owner' | 'rising-versions' | 'true-engines', text: string): void {
    this.nodes.scene.world.ledger.violate(invariant, text);
  }
}

function serves(machine: PartitionMachine, key: string): boolean {
  return (
    machine.answer({ ask: 'get', isLocal: false, keys: [key] }).is === 'read' || machine.answer({ ask: 'probe', key }).is === 'ok'
  );
}
