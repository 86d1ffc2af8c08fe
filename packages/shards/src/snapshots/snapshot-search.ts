import type { ConsensusError } from '@quorate/interface';
import { textOf } from '@quorate/interface/internal';
import { catchUp, olderNodes } from '@quorate/groups/assembly';
import type { GroupId, NodeId, SpaceId, SpaceRecord, Until } from '@quorate/groups/assembly';
import { finalError, notApplied } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import type { PinnedSpace, Rounds } from './rounds.ts';
import { pauseTimeouts } from './write-pauses.ts';

/** The ids of spaces, or a test that chooses among all that exist at the moment of the snapshot and are not being dropped. */
export type SpaceChoice = readonly SpaceId[] | ((space: SpaceRecord) => boolean);

interface SearchSetting {
  readonly snapshot: string;
  readonly choice: SpaceChoice;
  readonly until: Until;
  /** Collects the nodes that may hold pins. */
  readonly asked: Set<NodeId>;
}

/** A round without a pause ends after so many election timeouts, long before its first pins expire. */
const roundTimeouts = 8;

/**
 * Pins spaces in rounds, until two agree. Marks never recur, so the pins were all current from the end of the first of these rounds to the
 * start of the second. A transaction that was committed by then but not applied everywhere would show as a lock or a new version. The
 * directory is read in that interval, so the set of spaces and their settings belong to the same moment.
 */
export class SnapshotSearch {
  private readonly context: RoutingContext;
  private readonly rounds: Rounds;
  private readonly setting: SearchSetting;
  private readonly holders = new Map<GroupId, NodeId>();
  /** Undefined once the search has ended. */
  private done: Done<readonly PinnedSpace[]> | undefined;
  private spaces: readonly SpaceRecord[] = [];
  private previous: readonly PinnedSpace[] | undefined;
  private pause: { readonly endMs: number; readonly resume: () => void } | undefined;
  private timer: { cancel(): void } | undefined;
  private round = 0;
  private pauses = 0;

  constructor(context: RoutingContext, rounds: Rounds, setting: SearchSetting, done: Done<readonly PinnedSpace[]>) {
    this.context = context;
    this.rounds = rounds;
    this.setting = setting;
    this.done = done;
  }

  /** Reads the directory, and begins the next round. */
  start(): void {
    const { directory, directoryReplica } = this.context.node;
    const { choice } = this.setting;
    catchUp(directoryReplica, this.deadline(), (error) => {
      if (this.isOver()) return undefined;
      if (error !== undefined) return this.retry(notApplied(error.code, `the directory cannot be read: ${textOf(error)}`));
      if (directory.versionInForce < 2) return this.end(notApplied(olderNodes.code, olderNodes.text));
      const isLive = (space: SpaceRecord | undefined): space is SpaceRecord => space !== undefined && space.isDropping !== true;
      const chosen =
        typeof choice === 'function'
          ? [...directory.spaces.values()].filter((space) => isLive(space) && choice(space))
          : [...new Set(choice)].map((id) => directory.spaces.get(id));
      if (!chosen.every(isLive)) return this.end(finalError('shut'));
      this.spaces = chosen;
      return this.pinAll();
    });
  }

  /** Ends the search, unless it has ended. */
  end(error: ConsensusError | undefined, pinned?: readonly PinnedSpace[]): void {
    const { done } = this;
    this.done = undefined;
    this.timer?.cancel();
    this.resume();
    done?.(error, pinned);
  }

  private pinAll(): void {
    const { holders, setting } = this;
    const limits = { deadlineMs: this.deadline(), isCanceled: () => this.isOver(), waitsForLocks: this.pause !== undefined };
    const round = { ...limits, snapshot: setting.snapshot, round: ++this.round, holders, asked: setting.asked };
    this.rounds.run(this.spaces, round, (error, pinned) => {
      if (this.isOver()) return undefined;
      if (error !== undefined) return this.retry(error);
      const { previous } = this;
      this.previous = pinned;
      if (pinned === undefined) return this.onChange();
      if (previous === undefined) return this.start();
      return this.rounds.agree(previous, pinned) ? this.end(undefined, pinned) : this.onChange();
    });
  }

  /** Every partition has just shown a quorum, so a pause is likely to be short. */
  private onChange(): void {
    const { node, pauses } = this.context;
    const now = node.host.monotonicMs();
    const nextMs = now + node.electionTimeoutMs / 500;
    if (nextMs >= this.deadline()) return this.retry(notAtRest());
    if (this.pause !== undefined) return void (this.timer = node.host.at(nextMs, () => this.start()));
    const ids = this.spaces.map(({ id }) => id);
    const resume = pauses.pauseAll(`${this.setting.snapshot}/${++this.pauses}`, ids);
    this.pause = { endMs: now + pauseTimeouts * node.electionTimeoutMs, resume };
    this.previous = undefined;
    return this.pinAll();
  }

  /** After a pause in vain, writers get at least as long to themselves, and longer each time. */
  private retry(obstacle: ConsensusError): void {
    const { host, electionTimeoutMs } = this.context.node;
    const timeouts = this.pause === undefined ? 1 / 10 : pauseTimeouts * Math.min(this.pauses, 4);
    const retryMs = host.monotonicMs() + timeouts * electionTimeoutMs;
    // The end of a pause cuts a request short, which says nothing about its partition.
    if (retryMs >= this.setting.until.deadlineMs) return this.end(this.pause === undefined ? obstacle : notAtRest());
    this.resume();
    this.timer = host.at(retryMs, () => this.start());
  }

  private resume(): void {
    this.pause?.resume();
    this.pause = undefined;
  }

  private deadline(): number {
    const { host, electionTimeoutMs } = this.context.node;
    return Math.min(this.setting.until.deadlineMs, this.pause?.endMs ?? host.monotonicMs() + roundTimeouts * electionTimeoutMs);
  }

  private isOver(): boolean {
    if (this.setting.until.isCanceled?.() === true) this.end(notApplied('E_ABORTED', 'the caller stopped waiting.'));
    return this.done === undefined;
  }
}

function notAtRest(): ConsensusError {
  const advice = 'Try again. If that does not help, look for a partition without a quorum in listGroups.';
  return notApplied('E_CONFLICT', `the spaces kept changing, or stayed locked, until the timeout. ${advice}`);
}
