import { ConsensusError } from '@quorate/interface';
import type { GroupInfo } from '@quorate/groups';
import { catchUp, joinCallbacks, partitionMachineKey, propose } from '@quorate/groups/internal';
import type { PartitionRecord, SpaceId, SpaceRecord, Until } from '@quorate/groups/assembly';
import type { DirectoryCommand } from '@quorate/groups/internal';
import { RestoreRegistry } from '../backups/restore-registry.ts';
import { finalError, notApplied } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { Reply } from '../format/replies.ts';
import { compareKeys } from '../keys.ts';
import type { RoutingContext } from '../routing/routing-context.ts';

/** Settings up to this length take about as much memory as the directory's record of a partition. */
const smallSettingsLength = 256;

interface DropCondition {
  readonly force: boolean;
  readonly ifUnchanged?: Pick<SpaceRecord, 'id' | 'revision'> | undefined;
}

type Fields<Kind extends DirectoryCommand['do']> = Omit<Extract<DirectoryCommand, { do: Kind }>, 'do'>;

/** What the directory, the nodes and one replica say about a partition. */
export interface PartitionReport {
  readonly record: PartitionRecord;
  readonly group: GroupInfo | undefined;
  status: Extract<Reply, { is: 'status' }> | undefined;
}

/** The calls that create, change and drop spaces, in callback form. Their arguments must be valid; `SpaceCalls` describes them. */
export class SpaceAdmin {
  readonly restores: RestoreRegistry;
  private readonly context: RoutingContext;

  constructor(context: RoutingContext) {
    this.context = context;
    this.restores = new RestoreRegistry(context.node);
  }

  create(space: Fields<'createSpace'>, until: Until, done: Done<SpaceRecord>): void {
    const { directory, directoryReplica, admin, host, electionTimeoutMs } = this.context.node;
    const known = (): SpaceRecord | undefined => {
      const record = directory.spaceNamed(space.name);
      return !space.exclusive && record?.kind === space.kind && record.isDropping !== true ? record : undefined;
    };
    const submit = (): void => {
      const full = directory.spaceNamed(space.name) === undefined ? this.settingsRefusal(space.settings, undefined) : undefined;
      if (full !== undefined) return done(full);
      return propose(directoryReplica, { do: 'createSpace', ...space }, until.deadlineMs, (error, id) =>
        error === undefined ? this.awaitOpen(id, until, done) : done(error),
      );
    };
    // A program that creates its spaces at every start must also start while the directory has no quorum.
    const deadlineMs = known() ? Math.min(until.deadlineMs, host.monotonicMs() + 2 * electionTimeoutMs) : until.deadlineMs;
    catchUp(directoryReplica, deadlineMs, (error) => {
      if (known() !== undefined) done(undefined, known());
      else if (error !== undefined) done(error);
      else if (directory.spaceNamed(space.name) !== undefined) submit();
      else
        admin.groups.whenPlaceable({ machine: partitionMachineKey(space.kind), placement: space.placement }, until, done, submit);
    });
  }

  /** Finds a space, even one that is being dropped. With `isLocal` it asks the directory only if this node's copy has no usable one. */
  find(name: string, isLocal: boolean, { deadlineMs }: Until, done: Done<SpaceRecord>): void {
    const { directory, directoryReplica } = this.context.node;
    const known = directory.spaceNamed(name);
    if (isLocal && known !== undefined && known.isDropping !== true) return done(undefined, known);
    return catchUp(directoryReplica, deadlineMs, (error) => {
      const record = directory.spaceNamed(name);
      if (error === undefined && record !== undefined) done(undefined, record);
      else
        done(error ?? notApplied('E_NO_SPACE', `there is no space ${JSON.stringify(name)}. Call listSpaces to see which exist.`));
    });
  }

  list({ deadlineMs }: Until, done: Done<SpaceRecord[]>): void {
    const { directory, directoryReplica } = this.context.node;
    catchUp(directoryReplica, deadlineMs, (error) =>
      done(
        error,
        [...directory.spaces.values()].toSorted((a, b) => compareKeys(a.name, b.name)),
      ),
    );
  }

  update(change: Fields<'updateSpace'>, until: Until, done: Done<void>): void {
    const { directory, directoryReplica, admin } = this.context.node;
    const { space, placement } = change;
    const kind = directory.spaces.get(space)?.kind;
    const submit = (): void =>
      propose(directoryReplica, { do: 'updateSpace', ...change }, until.deadlineMs, (error) => done(error));
    const full = this.settingsRefusal(change.settings ?? '', directory.spaces.get(space));
    if (kind === undefined) done(finalError('shut'));
    else if (full !== undefined) done(full);
    else if (placement === undefined) submit();
    else admin.groups.whenMet({ machine: partitionMachineKey(kind), placement }, until, done, submit);
  }

  drop(name: string, until: Until & DropCondition, done: Done<void>): void {
    const { directory, directoryReplica, admin } = this.context.node;
    const text =
      'the space is still being dropped, which goes on in the background. It waits for a partition without a quorum (see listGroups): its own, or one that shares a transaction. If that is lost for good, drop its space with force.';
    const obstacle = (): ConsensusError => new ConsensusError('E_TIMEOUT', text, 'unknown');
    this.find(name, false, until, (missing, record) => {
      if (record === undefined) return done(missing);
      const { force, ifUnchanged } = until;
      if (ifUnchanged !== undefined && ifUnchanged.id !== record.id)
        return done(notApplied('E_CONFLICT', 'another space has this name now. Open it, and decide again.'));
      const command = { do: 'dropSpace', space: record.id, force, ifRevision: ifUnchanged?.revision } as const;
      return propose(directoryReplica, command, until.deadlineMs, (error) => {
        if (error !== undefined && error.code !== 'E_NO_SPACE') done(error);
        else admin.waits.add(until, () => (directory.spaces.has(record.id) ? obstacle : undefined), done);
      });
    });
  }

  /** Describes the partitions in the order of their keys. It needs no quorum, and wakes no group. */
  partitions(space: SpaceId, until: Until, done: Done<PartitionReport[]>): void {
    const { node, client } = this.context;
    node.admin.list(until.deadlineMs, (listing) => {
      const groups = new Map(listing.groups().map((group) => [group.name, group]));
      // The new half of a split is not listed before it is placed.
      const records = node.directory
        .partitionsOf(space)
        .filter(({ name, partition }) => partition.splitFrom === undefined || groups.has(name))
        .toSorted((a, b) => compareKeys(a.partition.start, b.partition.start));
      const reports = records.map((record): PartitionReport => ({ record, group: groups.get(record.name), status: undefined }));
      const deadlineMs = Math.min(until.deadlineMs, node.host.monotonicMs() + node.electionTimeoutMs);
      const asks = reports.map((report) => (next: () => void) => {
        client.read(report.record.id, { ask: 'status', isLocal: true }, { deadlineMs }, (answer) => {
          if (answer.is === 'status') report.status = answer;
          next();
        });
      });
      joinCallbacks(asks, () => (reports.length === 0 ? done(finalError('shut')) : done(undefined, reports)));
    });
  }

  settingsRefusal(settings: string, current: SpaceRecord | undefined): ConsensusError | undefined {
    if (settings.length <= (current?.settings.length ?? smallSettingsLength)) return undefined;
    const full = this.context.node.memory?.nodeWithoutRoomForSettings(current === undefined);
    if (full === undefined) return undefined;
    const text = `every node stores the settings of all spaces, and the memory of ${full} is full. Delete data, or give it more heap and memory.`;
    return notApplied('E_QUOTA', text);
  }

  /** Waits until the first partition serves calls. */
  private awaitOpen(id: SpaceId, until: Until, done: Done<SpaceRecord>): void {
    const { node, client, ranges } = this.context;
    client.read(ranges.find(id, '') ?? id, { ask: 'get', isLocal: false, keys: [''] }, until, (answer) => {
      const record = node.directory.spaces.get(id);
      if (answer.is === 'read' && record !== undefined) return done(undefined, record);
      if (answer.is !== 'error')
        return done(new ConsensusError('E_NO_SPACE', 'the space has been dropped meanwhile.', 'unknown'));
      const text = `the space has been recorded, and opens as soon as its first partition has a leader. So far: ${answer.error.message}`;
      return done(new ConsensusError(answer.error.code, text, 'unknown'));
    });
  }
}
