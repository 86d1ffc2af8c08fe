import type { GroupId } from '@quorate/groups/assembly';

/** The keys of a space from `start` up to, but not including, `end`. The last range has no `end`. */
export interface SalvagedRange<Key> {
  readonly space: string;
  readonly start: Key;
  readonly end: Key | undefined;
}

/** A transaction that a salvage could not settle. */
export interface UnsettledTransaction<Key, Value> {
  /** Its writes in the partitions that know it. `values` is absent if a snapshot has replaced them, and a missing record is undefined. */
  readonly writes: readonly {
    readonly space: string;
    readonly key: Key;
    readonly values?: { readonly before: Value | undefined; readonly after: Value | undefined };
  }[];
  /** The partitions that it also used, and that have no trace of it, unless they were merged or dropped. What it did there is unknown. */
  readonly missing: readonly SalvagedRange<Key>[];
}

/**
 * What a salvage has saved, and what it knows to be lost. Writes that no survivor has received leave no trace, and snapshots erase the traces of
 * transactions, so empty lists prove nothing. Keys and values are those of the kind of record: strings and plain data, or bytes.
 */
export interface SalvageReport<Key = string | Uint8Array, Value = unknown> {
  readonly clusterId: string;
  /** The names of the nodes that were read. */
  readonly survivors: readonly string[];
  readonly spaces: readonly { readonly name: string; readonly records: number }[];
  /** Where the records come from. `unconfirmed` commands took effect although no survivor knew them to be committed. */
  readonly partitions: readonly (SalvagedRange<Key> & {
    readonly group: GroupId;
    readonly nodes: readonly string[];
    /** The wall-clock time of its last command. Whatever came later is lost. */
    readonly lastCommandMs: number;
    readonly unconfirmed: number;
  })[];
  /** The ranges that no survivor has. They are empty in the backup. */
  readonly lost: readonly SalvagedRange<Key>[];
  /** The ranges that come from before a split or a merge, unlike their neighbours. Any transaction in them may be torn. */
  readonly outdated: readonly SalvagedRange<Key>[];
  /** The transactions that may have been acknowledged, and were discarded: the backup has `before`. */
  readonly inDoubt: readonly UnsettledTransaction<Key, Value>[];
  /** The committed transactions of which a part may be lost: the backup has the listed writes, unless later ones replaced them. */
  readonly possiblyTorn: readonly UnsettledTransaction<Key, Value>[];
  /** Says which replicas were damaged, and which logs had holes. */
  readonly warnings: readonly string[];
}
