import { at } from '@quorate/interface';
import type { DirectoryView, GroupId, SpaceId } from '@quorate/groups/assembly';
import type { Handover } from '../format/fields.ts';
import { compareKeys, covers } from '../keys.ts';
import type { Key } from '../keys.ts';

/** A key in a space. */
export interface SpaceKey {
  readonly space: SpaceId;
  readonly key: Key;
}

/** The items of a call that fall into one partition, with their positions in the call. */
export interface Part<Item> {
  readonly group: GroupId;
  readonly items: Item[];
  readonly positions: number[];
}

interface Table {
  /** The partitions that own their whole range, by their lowest key. Undefined after a change of the directory. */
  partitions: readonly { readonly start: Key; readonly group: GroupId }[] | undefined;
  /** What partitions have said about their splits and merges, by the source, until the directory says the same. */
  readonly handovers: Map<GroupId, Map<GroupId, Handover>>;
}

/** Finds the partition of a key. It may name a former owner, which then names the next: a stale table costs a hop, but is never wrong. */
export class RangeTable {
  private readonly directory: DirectoryView;
  private readonly tables = new Map<SpaceId, Table>();

  constructor(directory: DirectoryView) {
    this.directory = directory;
    directory.watch((id) => {
      const group = id === undefined ? undefined : directory.groups.get(id);
      for (const space of group === undefined ? this.tables.keys() : [group.partition?.space ?? 0]) this.invalidate(space);
    });
  }

  /** Returns the partition of a key, or with `isBelow` of the keys just below it. Returns undefined if the space is dropped. */
  find(space: SpaceId, key: Key, isBelow = false): GroupId | undefined {
    const table = this.tableOf(space);
    if (table === undefined) return undefined;
    const partitions = (table.partitions ??= this.list(space, table));
    let [low, high] = [0, partitions.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      const { start } = at(partitions, middle);
      if (isBelow ? start < key : start <= key) low = middle;
      else high = middle - 1;
    }
    return follow(table, at(partitions, low).group, key, isBelow);
  }

  /** Divides items by partition. The parts are in the order of their first items. Returns undefined if a space is dropped. */
  divide<Item extends SpaceKey>(items: readonly Item[], order: Iterable<number>): Part<Item>[] | undefined {
    const parts = new Map<GroupId, Part<Item>>();
    for (const position of order) {
      const item = at(items, position);
      const group = this.find(item.space, item.key);
      if (group === undefined) return undefined;
      const part = parts.get(group) ?? { group, items: [], positions: [] };
      part.items.push(item);
      part.positions.push(position);
      parts.set(group, part);
    }
    return [...parts.values()];
  }

  /** Takes note of a `moved` reply. It stays true, because a partition never gets a key back. */
  learn(space: SpaceId, source: GroupId, handover: Handover): void {
    const handovers = this.tableOf(space)?.handovers;
    const known = handovers?.get(source) ?? new Map<GroupId, Handover>();
    const earlier = known.get(handover.to);
    if (earlier === undefined || handover.start < earlier.start) handovers?.set(source, known.set(handover.to, handover));
  }

  /**
   * True if a partition that has answered `shut` was dropped after a merge, and not with its space. The router has updated the directory
   * before it gave that answer, so the next attempt finds the new owner.
   */
  wasMerged(space: SpaceId, group: GroupId): boolean {
    return this.exists(space) && !this.directory.groups.has(group);
  }

  private tableOf(space: SpaceId): Table | undefined {
    let table = this.tables.get(space);
    if (table === undefined && this.exists(space))
      this.tables.set(space, (table = { partitions: undefined, handovers: new Map() }));
    return table;
  }

  private exists(space: SpaceId): boolean {
    const record = this.directory.spaces.get(space);
    return record !== undefined && record.isDropping !== true;
  }

  private invalidate(space: SpaceId): void {
    const table = this.tables.get(space);
    if (table !== undefined && this.exists(space)) table.partitions = undefined;
    else this.tables.delete(space);
  }

  private list(space: SpaceId, { handovers }: Table): NonNullable<Table['partitions']> {
    const all = this.directory.partitionsOf(space);
    const sources = new Set(all.map(({ id, partition }) => (partition.mergeInto === undefined ? partition.splitFrom : id)));
    for (const source of handovers.keys()) if (!sources.has(source)) handovers.delete(source);
    return all
      .filter(({ partition }) => partition.splitFrom === undefined)
      .map(({ id, partition }) => ({ start: partition.start, group: id }))
      .toSorted((a, b) => compareKeys(a.start, b.start));
  }
}

function follow(table: Table, group: GroupId, key: Key, isBelow: boolean): GroupId {
  const known = table.handovers.get(group);
  if (known !== undefined)
    for (const handover of known.values()) if (covers(handover, key, isBelow)) return follow(table, handover.to, key, isBelow);
  return group;
}
