import { invariant } from '@quorate/interface';
import type { GroupId } from '../identifiers.ts';
import { maxGroups, maxSpaces } from './commands.ts';
import type { Refusal, Result, SpaceCommand } from './commands.ts';
import { isResizing, neighborsOf } from './neighbors.ts';
import { partitionMachineKey, partitionName } from './partition-names.ts';
import type { GroupRecord, HiddenSpace, PartitionRecord, SpaceId, SpaceRecord } from './records.ts';
import { outdated, tooManyGroups } from './refusals.ts';

type Of<Kind extends SpaceCommand['do']> = Extract<SpaceCommand, { readonly do: Kind }>;

/** The part of the directory's state that holds the groups of the spaces. */
interface Groups {
  readonly groups: ReadonlyMap<GroupId, GroupRecord>;
  lastGroup: GroupId;
  put(group: GroupRecord): GroupId;
  drop(group: GroupRecord): GroupId;
  onChange(group: GroupId): void;
}

const noSpace: Refusal = { code: 'E_NO_SPACE', text: 'the space has been dropped. Call listSpaces to see which exist.' };

/** The spaces in the directory, and the rules by which commands change them. A space exists as long as it has a partition. */
export class SpaceState {
  readonly byId: Map<SpaceId, SpaceRecord> = new Map();
  readonly byName: Map<string, SpaceRecord> = new Map();
  readonly hidden: Map<SpaceId, HiddenSpace> = new Map();
  /** The length of the settings of all spaces. */
  settingsLength = 0;
  /** Derived from the groups. */
  private readonly partitions = new Map<SpaceId, Map<GroupId, PartitionRecord>>();
  private readonly state: Groups;

  constructor(state: Groups) {
    this.state = state;
  }

  /** The number of spaces, including hidden ones. */
  get size(): number {
    return this.byId.size + this.hidden.size;
  }

  put(space: SpaceRecord | HiddenSpace): void {
    this.settingsLength += space.settings.length - ((this.byId.get(space.id) ?? this.hidden.get(space.id))?.settings.length ?? 0);
    if ('restore' in space) {
      this.hidden.set(space.id, space);
      return;
    }
    this.hidden.delete(space.id);
    this.byId.set(space.id, space);
    this.byName.set(space.name, space);
  }

  /** Returns the partitions of a space, in no particular order, without those that have been merged. */
  partitionsOf(space: SpaceId): PartitionRecord[] {
    return this.groupsOf(space).filter(({ partition }) => partition.isMerged !== true);
  }

  /** True if the group is a partition that its space cannot do without. */
  needs({ partition }: GroupRecord): boolean {
    return partition !== undefined && partition.isMerged !== true && this.byId.get(partition.space)?.isDropping !== true;
  }

  onPut(group: GroupRecord): void {
    if (group.partition === undefined) return;
    const partitions = this.partitions.get(group.partition.space) ?? new Map<GroupId, PartitionRecord>();
    this.partitions.set(group.partition.space, partitions.set(group.id, group as PartitionRecord));
  }

  onDrop({ id, partition }: GroupRecord): void {
    const space = partition && (this.byId.get(partition.space) ?? this.hidden.get(partition.space));
    const partitions = space && this.partitions.get(space.id);
    if (space === undefined || partitions?.delete(id) !== true || partitions.size > 0) return;
    this.partitions.delete(space.id);
    this.settingsLength -= space.settings.length;
    if (this.hidden.delete(space.id)) return;
    this.byId.delete(space.id);
    this.byName.delete(space.name);
  }

  apply(command: SpaceCommand): Result {
    if (command.do === 'createSpace') return this.create(command);
    const space = this.byId.get(command.space);
    if (space === undefined) return noSpace;
    if (command.do !== 'dropSpace' && space.isDropping === true) return noSpace;
    if ('ifRevision' in command && (command.ifRevision ?? space.revision) !== space.revision) {
      const text = `the space has the revision ${space.revision}, not ${command.ifRevision}. Read its info again, and repeat the call.`;
      return { code: 'E_CONFLICT', text };
    }
    if (command.do === 'dropSpace') return this.drop(space, command);
    if (command.do === 'updateSpace') return this.update(space, command);
    if (command.do === 'merge') return this.merge(space, command);
    if (command.do === 'endMerge') return this.endMerge(space, command);
    return command.do === 'split' ? this.split(space, command) : this.endSplit(space, command);
  }

  private groupsOf(space: SpaceId): PartitionRecord[] {
    return [...(this.partitions.get(space)?.values() ?? [])];
  }

  private create({ name, kind, placement, settings, exclusive }: Of<'createSpace'>): Result {
    const existing = this.byName.get(name);
    const what = `the space ${JSON.stringify(name)}`;
    if (existing?.isDropping === true)
      return { code: 'E_CHANGE_IN_PROGRESS', text: `${what} is being dropped. Call dropSpace to wait for that, and try again.` };
    if (existing?.kind === kind && !exclusive) return existing.id;
    if (existing !== undefined) {
      const text = `${what} exists, with the records ${JSON.stringify(existing.kind)}. Choose another name, or drop that space first.`;
      return { code: 'E_SPACE_EXISTS', text };
    }
    if (this.byId.size >= maxSpaces)
      return { code: 'E_TOO_LARGE', text: `a cluster has at most ${maxSpaces} spaces. Drop some first.` };
    if (this.state.groups.size >= maxGroups) return tooManyGroups;
    const space = { id: this.state.lastGroup + 1, name, kind, placement, settings, revision: 1 };
    this.put(space);
    return this.addPartition(space, { start: '' });
  }

  addPartition({ id: space, kind, placement }: SpaceRecord, range: { start: string; splitFrom?: GroupId }): GroupId {
    const id = ++this.state.lastGroup;
    const group = { id, name: partitionName(id), machine: partitionMachineKey(kind), placement, revision: 0, replicas: [] };
    return this.state.put({ ...group, partition: { space, ...range } });
  }

  private update(space: SpaceRecord, { placement, settings }: Of<'updateSpace'>): Result {
    this.put({
      ...space,
      revision: space.revision + 1,
      placement: placement ?? space.placement,
      settings: settings ?? space.settings,
    });
    if (placement !== undefined)
      for (const { isPinned: _, ...group } of this.groupsOf(space.id))
        this.state.put({ ...group, placement, revision: group.revision + 1 });
    else this.state.onChange(space.id);
    return space.id;
  }

  private drop(space: SpaceRecord, { force }: Of<'dropSpace'>): Result {
    this.put({ ...space, isDropping: true });
    // A partition that was never placed has no transactions. Putting the others again tells their leaders to close them.
    for (const group of this.groupsOf(space.id))
      if (force || group.replicas.length === 0) this.state.drop(group);
      else this.state.put(group);
    return space.id;
  }

  /** A partition takes part in one split or merge at a time, and `start` must lie strictly inside its range. */
  private split(space: SpaceRecord, { group, start }: Of<'split'>): Result {
    const partitions = this.partitionsOf(space.id);
    const source = partitions.find(({ id }) => id === group);
    if (source === undefined || start <= source.partition.start || isResizing(partitions, source)) return outdated;
    const { next } = neighborsOf(partitions, source);
    if (next !== undefined && next.partition.start <= start) return outdated;
    return this.state.groups.size >= maxGroups ? tooManyGroups : this.addPartition(space, { start, splitFrom: group });
  }

  private endSplit({ id: space }: SpaceRecord, { group: id }: Of<'endSplit'>): Result {
    const group = this.partitions.get(space)?.get(id);
    if (group === undefined) return outdated;
    // A repetition of this command must not cancel a merge that has begun since.
    const { splitFrom: _, ...partition } = group.partition;
    return this.state.put({ ...group, partition });
  }

  /** Keys only move to the next partition, which has never owned them. The previous one may have, and would still answer `moved`. */
  private merge({ id: space }: SpaceRecord, { group, into }: Of<'merge'>): Result {
    const partitions = this.partitionsOf(space);
    const source = partitions.find(({ id }) => id === group);
    const target = source && neighborsOf(partitions, source).next;
    if (source === undefined || target?.id !== into || [source, target].some((one) => isResizing(partitions, one)))
      return outdated;
    return this.state.put({ ...source, partition: { ...source.partition, mergeInto: into } });
  }

  private endMerge({ id: space }: SpaceRecord, { group }: Of<'endMerge'>): Result {
    const source = this.partitions.get(space)?.get(group);
    if (source?.partition.mergeInto === undefined) return outdated;
    const { start, mergeInto } = source.partition;
    const target = this.partitions.get(space)?.get(mergeInto);
    invariant(target !== undefined, 'the target of a merge must exist as long as its space is not being dropped');
    this.state.put({ ...target, partition: { ...target.partition, start } });
    return this.state.put({ ...source, partition: { space, start, isMerged: true } });
  }
}
