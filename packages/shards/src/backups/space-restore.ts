import { at, ConsensusError, invariant } from '@quorate/interface';
import { catchUp, olderNodes, partitionMachineKey, propose } from '@quorate/groups/internal';
import type { GroupId, SpaceId, Until } from '@quorate/groups/assembly';
import type { DirectoryCommand } from '@quorate/groups/internal';
import { notApplied, stopped } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { Slice } from '../format/commands.ts';
import { sizeOf } from '../partition/partition-state.ts';
import type { Shards } from '../start-shards.ts';
import type { SavedSpace } from './backup-frames.ts';
import type { SavedSlice } from './frame-decoder.ts';

/** What to restore. */
export interface RestoreSettings {
  /** The spaces of the backup as they shall be, with undefined for those to leave out. */
  readonly spaces: readonly (SavedSpace | undefined)[];
  /** When the backup was taken. */
  readonly wallMs: number;
  /** The limit of each step. */
  readonly timeoutMs: number;
}

/** So many of the longest keys fit into one command as JSON. */
const startsPerCommand = 16;
const maxAgeMs = 2 ** 40;

/**
 * One restore of spaces. Call `reserve`, then `fill` with each slice in turn, then `publish`. If one of the first two fails, or to give up, call
 * `abandon`. Whatever a crash leaves behind, the `RestoreRegistry` removes.
 */
export class SpaceRestore {
  private readonly shards: Shards;
  private readonly settings: RestoreSettings;
  private readonly id: string;
  /** By the position of a space in the backup. `groups` has the partition of each range. */
  private readonly reserved = new Map<
    number,
    { readonly id: SpaceId; readonly groups: GroupId[]; readonly lastVersion: number }
  >();
  private isOver = false;

  constructor(shards: Shards, settings: RestoreSettings) {
    this.shards = shards;
    this.settings = settings;
    this.id = shards.admin.restores.begin();
  }

  /** Creates the hidden spaces, once all of them have been checked. */
  reserve(done: Done<void>): void {
    const { directory, directoryReplica, admin } = this.shards.node;
    const wanted = [...this.settings.spaces.entries()].flatMap(([i, space]) => (space ? [[i, space] as const] : []));
    const needs = new Map(wanted.map(([, { kind, placement }]) => [JSON.stringify([kind, placement]), { kind, placement }]));
    const checks = [...needs.values()].map(({ kind, placement }) => (next: Done<void>): void => {
      admin.groups.whenPlaceable({ machine: partitionMachineKey(kind), placement }, this.until(), next, () => next(undefined));
    });
    const creations = wanted.map(
      ([i, space]) =>
        (next: Done<void>): void =>
          this.reserveSpace(i, space, next),
    );
    // A cluster that has just started needs a moment to activate the version.
    const awaitVersion = (next: Done<void>): void =>
      admin.waits.briefly(
        this.until(),
        () => directory.versionInForce >= 2,
        next,
        () => next(directory.versionInForce >= 2 ? undefined : notApplied(olderNodes.code, olderNodes.text)),
      );
    catchUp(directoryReplica, this.until().deadlineMs, (error) => {
      const problem = error ?? wanted.map(([, space]) => this.refusal(space)).find(Boolean);
      if (problem === undefined) inTurn([awaitVersion, ...checks, ...creations], done);
      else done(problem);
    });
  }

  fill({ space, range, slice }: SavedSlice, done: Done<void>): void {
    const target = this.reserved.get(space);
    if (target === undefined) return done(undefined);
    return this.adopt(at(target.groups, range), { ...slice, lastVersion: target.lastVersion }, this.until(), done);
  }

  /** Makes all spaces visible, or none. The outcome of an error is `unknown` only if the directory has no quorum to tell. */
  publish(done: Done<void>): void {
    const { directory } = this.shards.node;
    this.propose({ do: 'publishSpaces', id: this.id, count: this.reserved.size }, (error) => {
      if (error !== undefined)
        return this.abandon((unsettled) => {
          if ([...this.reserved.values()].some(({ id }) => directory.spaces.has(id))) done(undefined);
          else done(unsettled === undefined ? withoutEffect(error) : error);
        });
      this.shards.admin.restores.end(this.id);
      return done(undefined);
    });
  }

  /** Drops the hidden spaces. After an error that goes on in the background. */
  abandon(done: Done<void>): void {
    const { admin, node } = this.shards;
    this.isOver = true;
    admin.restores.end(this.id);
    const deadlineMs = node.host.monotonicMs() + 4 * node.electionTimeoutMs;
    if (node.directory.versionInForce < 2) done(undefined);
    else propose(node.directoryReplica, { do: 'abandonSpaces', id: this.id }, deadlineMs, (error) => done(error));
  }

  /**
   * Returns the version after which a space goes on. Callers may hold versions that were issued after the backup, by its cluster or by an
   * earlier restore of it, and those must never match another write. So the margin grows with time, faster than a partition can write.
   */
  lastVersionOf({ ranges }: SavedSpace): number {
    const ageMs = Math.min(Math.max(this.shards.node.host.wallMs() - this.settings.wallMs, 0), maxAgeMs);
    return ranges.reduce((highest, { lastVersion }) => Math.max(highest, lastVersion), 0) + 2 ** 32 + 256 * Math.floor(ageMs);
  }

  private refusal({ name, kind, ranges }: SavedSpace): ConsensusError | undefined {
    const { directory, options } = this.shards.node;
    const what = JSON.stringify(name);
    if (directory.spaceNamed(name) !== undefined)
      return notApplied(
        'E_SPACE_EXISTS',
        `${what} exists, and will not be overwritten. Delete it, or leave it out of the restore.`,
      );
    const version = options.machines.get(partitionMachineKey(kind))?.({ name }).version;
    if (version === undefined)
      return notApplied('E_USAGE', `${what} has the records ${kind}. Add them to the option "records", or leave it out.`);
    return ranges.some(({ kindVersion }) => kindVersion > version) ? newerRecords() : undefined;
  }

  private reserveSpace(position: number, space: SavedSpace, done: Done<void>): void {
    const { node, admin } = this.shards;
    const { ranges, ...definition } = space;
    const full = admin.settingsRefusal(space.settings, undefined);
    if (full !== undefined) return done(full);
    return this.propose({ do: 'reserveSpace', id: this.id, node: node.self, ...definition }, (error, id = 0) => {
      if (error !== undefined) return done(error);
      const steps: ((next: Done<void>) => void)[] = [];
      for (let i = 1; i < ranges.length; i += startsPerCommand) {
        const starts = ranges.slice(i, i + startsPerCommand).map(({ start }) => start);
        steps.push((next) => this.propose({ do: 'reservePartitions', space: id, starts }, (failure) => next(failure)));
      }
      return inTurn(steps, (failure) => {
        // The partitions were added in the order of their ranges.
        const groups = node.directory
          .partitionsOf(id)
          .map((group) => group.id)
          .toSorted((a, b) => a - b);
        if (failure !== undefined || groups.length === 0) return done(failure ?? abandoned());
        invariant(groups.length === ranges.length, 'each range of a backup must have a partition');
        this.reserved.set(position, { id, groups, lastVersion: this.lastVersionOf(space) });
        return done(undefined);
      });
    });
  }

  private adopt(group: GroupId, slice: Slice, until: Until, done: Done<void>): void {
    const { node, client } = this.shards;
    const problem = this.isOver ? abandoned() : this.quotaRefusal(group, slice);
    if (problem !== undefined) return done(problem);
    return client.insist(group, { do: 'adopt', ...slice }, until.deadlineMs, (answer) => {
      if (answer.is !== 'status') return done(answer.is === 'error' ? answer.error : abandoned());
      if (answer.start <= slice.start) return done(undefined);
      // A new partition takes no slice until all its replicas have shown that they support the version of its records.
      const retryMs = node.host.monotonicMs() + node.electionTimeoutMs / 10;
      if (client.isStopped || retryMs >= until.deadlineMs) return done(client.isStopped ? stopped() : this.versionRefusal(group));
      return void node.host.at(retryMs, () => this.adopt(group, slice, until, done));
    });
  }

  private versionRefusal(group: GroupId): ConsensusError {
    const { directory, network, self } = this.shards.node;
    const down = directory.groups.get(group)?.replicas.filter(({ node }) => node !== self && !network.isUp(node)) ?? [];
    if (down.length === 0) return newerRecords();
    const names = down.map(({ node }) => directory.nodes.get(node)?.name).join(', ');
    const text = `these nodes are down, and are not known to support the version of the backup's records: ${names}. Start or remove them.`;
    return notApplied('E_UNAVAILABLE', text);
  }

  /** A partition never refuses a slice. Other nodes say that they are full a moment late, as they do for writes. */
  private quotaRefusal(group: GroupId, { entries }: Slice): ConsensusError | undefined {
    const { node, partitions, options } = this.shards;
    const added = entries.reduce((sum, [key, { bytes }]) => sum + sizeOf(key, bytes), 0);
    const isFull = (id: number): boolean =>
      node.directory.nodes.get(id)?.isFull === true ||
      node.memory?.hasRoom(id) === false ||
      (id === node.self && partitions.bytes() + added > options.quotaBytes);
    const full = node.directory.groups.get(group)?.replicas.find((replica) => isFull(replica.node));
    if (full === undefined || added === 0) return undefined;
    const name = node.directory.nodes.get(full.node)?.name ?? 'a node';
    return notApplied(
      'E_QUOTA',
      `the backup does not fit: ${name} is full. Add nodes, or raise its quota, memory or disk space.`,
    );
  }

  private propose(command: DirectoryCommand, done: Done<number>): void {
    if (this.isOver) done(abandoned());
    else propose(this.shards.node.directoryReplica, command, this.until().deadlineMs, done);
  }

  private until(): Until {
    return { deadlineMs: this.shards.node.host.monotonicMs() + this.settings.timeoutMs, isCanceled: () => this.isOver };
  }
}

/** Returns the error of a restore that is known not to have been published. */
export function withoutEffect(error: ConsensusError): ConsensusError {
  return error.outcome === 'not-applied' ? error : notApplied(error.code, `nothing was restored, because of ${error.message}`);
}

function abandoned(): ConsensusError {
  return notApplied(
    'E_ABORTED',
    "the restore was abandoned, as happens if its node is cut off from the directory's leader. Restore again.",
  );
}

function newerRecords(): ConsensusError {
  return notApplied(
    'E_VERSION',
    'the backup has records of a newer version than some nodes run. Start every node with that version.',
  );
}

function inTurn(steps: readonly ((next: Done<void>) => void)[], done: Done<void>, first = 0): void {
  const step = steps[first];
  if (step === undefined) done(undefined);
  else step((error) => (error === undefined ? inTurn(steps, done, first + 1) : done(error)));
}
