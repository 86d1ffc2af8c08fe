import type { GroupId, GroupRecord, PartitionRecord, SpaceRecord } from '@quorate/groups/assembly';
import { runCoroutine, StoppedNodes } from '@quorate/groups/internal';
import type { Coroutine, KnownCore, StoppedNode } from '@quorate/groups/internal';
import { at } from '@quorate/interface';
import { DurablePartition } from '../engine/durable-partition.ts';
import type { RecordStore } from '../engine/record-store.ts';
import type { StoredRecord } from '../format/fields.ts';
import { compareKeys, endOfKeys } from '../keys.ts';
import type { Key, KeyRange } from '../keys.ts';
import type { PartitionMachine } from '../partition/partition-machine.ts';
import type { SortedMap } from '../partition/sorted-map.ts';
import type { SalvagedRange, SalvageReport, UnsettledTransaction } from './salvage-report.ts';
import type { SalvagedSpace } from './salvaged-space.ts';
import { measureRecords, mergeRecords, recordsWithin, spillRecords } from './spilled-records.ts';
import type { RecordSource, Spill } from './spilled-records.ts';
import { TransactionEvidence } from './transaction-evidence.ts';
import type { Finding } from './transaction-evidence.ts';

/** The result of a {@link SpaceSalvage}. The report has keys and records as partitions store them. */
export interface Salvaged {
  readonly protocol: string;
  readonly spaces: readonly SalvagedSpace[];
  readonly report: SalvageReport<Key, Uint8Array>;
}

/** A partition, and the range that the directory gives it, which is empty once it has been merged. */
interface Partition extends KeyRange {
  readonly id: GroupId;
  readonly space: SpaceRecord;
  /** A partition without a survivor has a machine that owns no keys. */
  readonly machine: PartitionMachine;
  readonly records: RecordSource;
  readonly replay: { readonly nodes: readonly string[]; readonly wallMs: number; readonly unconfirmed: number } | undefined;
}

/** A range of the result, and the partition that it is taken from. */
interface Piece extends KeyRange {
  readonly space: SpaceRecord;
  readonly owner: Partition | undefined;
}

/** A stopped node, with its database if it has one. */
type Survivor = StoppedNode & { readonly store?: RecordStore | undefined };

/** Rebuilds all spaces of a cluster from the storages of some of its stopped nodes, with one partition in memory at a time. It may be run once. */
export class SpaceSalvage {
  readonly evidence: TransactionEvidence;
  private readonly nodes: StoppedNodes;
  private readonly spill: Spill;
  private readonly partitions = new Map<GroupId, Partition>();
  private readonly createMachine: (space: SpaceRecord) => PartitionMachine;

  constructor(createMachine: (space: SpaceRecord) => PartitionMachine, spill: Spill, cores: readonly KnownCore[]) {
    this.createMachine = createMachine;
    this.spill = spill;
    this.nodes = new StoppedNodes(cores);
    this.evidence = new TransactionEvidence(spill);
  }

  /** Opens and closes the storages. `done` gets the result, or whatever a storage or a state machine has thrown. */
  run(survivors: readonly Survivor[], done: (error: unknown, result?: Salvaged) => void): void {
    runCoroutine(this.salvage(survivors), (error, result) =>
      runCoroutine(this.nodes.close(), (unclosed) => done(error ?? unclosed, result)),
    );
  }

  private *salvage(survivors: readonly Survivor[]): Coroutine<Salvaged> {
    const directory = yield* this.nodes.open(survivors);
    // Partitions that were merged or are being dropped have no records to save, but may know that a transaction was committed.
    for (const record of directory.groups.values()) {
      const space = record.partition && directory.spaces.get(record.partition.space);
      if (space !== undefined) yield* this.replay(record, space, survivors);
    }
    const findings = this.evidence.settle();
    const wanted = [...directory.spaces.values()].filter(({ isDropping }) => isDropping !== true);
    const tiles = wanted.map((space) => this.tile(space, this.inOrder(directory.partitionsOf(space.id))));
    const spaces = wanted.map((space, i) => assemble(space, at(tiles, i)));
    return { protocol: this.nodes.protocol, spaces, report: this.report(spaces, tiles.flat(), findings) };
  }

  private *replay(group: GroupRecord, space: SpaceRecord, survivors: readonly Survivor[]): Coroutine<void> {
    const machine = this.createMachine(space);
    const onRestored = (retained: readonly Uint8Array[]): void => this.evidence.watch(group.id, machine, retained);
    const machineAt = (path: string): DurablePartition | undefined => {
      const store = survivors.find((survivor) => survivor.path === path)?.store;
      return store && new DurablePartition(machine.kind, false, store);
    };
    const replay = yield* this.nodes.replay(group, { machine, onRestored, machineAt });
    const records = spillUnlocked(machine, this.spill);
    if (space.isDropping !== true)
      this.partitions.set(group.id, { id: group.id, space, machine, records, replay, start: '', end: '' });
  }

  /** Sorts the partitions of a space, and gives them their ranges. The source of a split has the target's too, until the split has ended. */
  private inOrder(unsorted: readonly PartitionRecord[]): Partition[] {
    const records = unsorted.toSorted((a, b) => compareKeys(a.partition.start, b.partition.start));
    return records.map(({ id, partition: { start } }, i) => {
      const next = records[records[i + 1]?.partition.splitFrom === id ? i + 2 : i + 1];
      return Object.assign(this.partitions.get(id) as Partition, { start, end: next?.partition.start ?? endOfKeys });
    });
  }

  /** Returns ranges that cover all keys. `partitions` are in the order of their keys. */
  private tile(space: SpaceRecord, partitions: readonly Partition[]): Piece[] {
    const states = partitions.map(({ machine }) => machine.state);
    const bounds = [...new Set(['', endOfKeys, ...states.flatMap(({ start, end }) => [start, end])])].toSorted(compareKeys);
    const pieces: Piece[] = [];
    for (const [i, end] of bounds.slice(1).entries()) {
      const start = at(bounds, i);
      const owner = this.newestOf(partitions.filter(({ machine: { state } }) => state.start <= start && start < state.end));
      const previous = pieces.length > 0 && pieces.at(-1)?.owner === owner ? pieces.pop() : undefined;
      pieces.push({ space, start: previous?.start ?? start, end, owner });
    }
    return pieces;
  }

  /** Splits and merges hand keys only to the right, so of the partitions that claim a key, the last has adopted it from the others. */
  private newestOf(claimants: readonly Partition[]): Partition | undefined {
    return claimants.at(-1);
  }

  private report(spaces: readonly SalvagedSpace[], pieces: readonly Piece[], findings: readonly Finding[]): Salvaged['report'] {
    const { clusterId, names: survivors, warnings } = this.nodes;
    const lost = pieces.filter(({ owner }) => owner === undefined);
    // A partition stops serving a slice before its new owner or the directory can have it.
    const outdated = pieces.filter(
      ({ owner, end }) => owner !== undefined && (owner.machine.state.servedEnd > end || end > owner.end),
    );
    // A participant that is gone had applied all its transactions, and its keys were dropped or went to a neighbour that must have them.
    const isWhole = lost.length + outdated.length === 0;
    const unsettled = (is: Finding['is']): UnsettledTransaction<Key, Uint8Array>[] =>
      findings
        .flatMap((found) => (found.is === is ? this.describe(found) : []))
        .filter(({ missing }) => is === 'in-doubt' || !isWhole || missing.length > 0);
    return {
      clusterId,
      survivors,
      spaces: spaces.map(({ space, records }) => ({ name: space.name, records: measureRecords(records()).records })),
      partitions: pieces.flatMap(({ owner, ...range }) => {
        if (owner?.replay === undefined) return [];
        const { nodes, wallMs, unconfirmed } = owner.replay;
        return { ...rangeOf(range), group: owner.id, nodes, lastCommandMs: wallMs, unconfirmed };
      }),
      lost: lost.map(rangeOf),
      outdated: outdated.map(rangeOf),
      inDoubt: unsettled('in-doubt'),
      possiblyTorn: unsettled('possibly-torn'),
      warnings,
    };
  }

  private describe({ traces, missing }: Finding): UnsettledTransaction<Key, Uint8Array> {
    const writes = [...traces].flatMap(([id, traced = []]) => {
      const space = this.partitions.get(id)?.space.name;
      return space === undefined ? [] : traced.map((write) => ({ space, ...write }));
    });
    const present = missing.flatMap((id) => this.partitions.get(id) ?? []).filter(({ start, end }) => start < end);
    return { writes, missing: present.map(rangeOf) };
  }
}

function rangeOf({ space, start, end }: KeyRange & { readonly space: SpaceRecord }): SalvagedRange<Key> {
  return { space: space.name, start, end: end === endOfKeys ? undefined : end };
}

/** Only the locked records stay in the machine, where the end of their transactions may still change them. */
function spillUnlocked({ state }: PartitionMachine, spill: Spill): RecordSource {
  const kept = state.records as SortedMap<StoredRecord>;
  const spilled = spillRecords(
    spill,
    kept
      .toArray()
      .filter(([key]) => !state.locks.has(key))
      .toReversed(),
  );
  const locked = state.locks.keysArray().map((key) => [key, kept.get(key)] as const);
  kept.clear();
  for (const [key, record] of locked) if (record !== undefined) kept.set(key, record);
  const inMemory: RecordSource = (range) => kept.getRange(range?.start ?? '', range?.end ?? endOfKeys, false).toReversed();
  return mergeRecords([spilled, inMemory]);
}

/** The versions of a lost range are unknown, so every range continues from the highest in its space. */
function assemble(space: SpaceRecord, pieces: readonly Piece[]): SalvagedSpace {
  const sources = pieces.toReversed().flatMap((piece) => (piece.owner ? recordsWithin(piece.owner.records, piece) : []));
  const records: RecordSource = function* (range) {
    for (const source of sources) yield* source(range);
  };
  let [lastVersion, kindVersion] = [0, 1];
  for (const { owner } of pieces) {
    lastVersion = Math.max(lastVersion, owner?.machine.state.lastVersion ?? 0);
    kindVersion = Math.max(kindVersion, owner?.machine.activeVersion ?? 1);
  }
  const ranges = pieces.map(({ start, end, owner }) => ({ start, end, generation: owner?.machine.state.generation ?? 0 }));
  return { space, records, ranges, lastVersion, kindVersion };
}
