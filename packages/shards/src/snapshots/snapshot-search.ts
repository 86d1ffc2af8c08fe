import type { ConsensusError } from '@quorate/interface';
import { scaledWaitMs, textOf } from '@quorate/runtime/internal';
import { catchUp, olderNodes, partitionName } from '@quorate/groups/internal';
import type { GroupId, NodeId, SpaceId, SpaceRecord, Until } from '@quorate/groups/assembly';
import { finalError, notApplied } from '../errors.ts';
import type { Done } from '../errors.ts';
import type { RoutingContext } from '../routing/routing-context.ts';
import { answerTimeouts } from './rounds.ts';
import type { PinnedSpace, Rounds, Unrest } from './rounds.ts';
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

/** A round ends after so many election timeouts, long before its first pins expire. */
const roundTimeouts = 8;
/** A pause has time for so many rounds: running transactions take about three to end, and then two must agree. */
const pauseRounds = 6;
const maxPauseTimeouts = 16;
/** A write with the default timeout of 5 s outlasts a pause of this length. Only slow rounds justify a longer one. */
const harmlessPauseMs = 4000;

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
  private pause: { readonly startMs: number; readonly endMs: number; readonly resume: () => void } | undefined;
  private timer: { cancel(): void } | undefined;
  private round = 0;
  private pauses = 0;
  /** The length of a pause, as a multiple of the first. */
  private stretch = 0;
  /** When the current round began, or the read of the directory before it. */
  private roundStartMs = 0;
  private fastestRoundMs = Number.POSITIVE_INFINITY;
  /** The last sign that the spaces were not at rest. */
  private unrest: Unrest = { locked: undefined };
  /** What the last attempt has failed at. */
  private obstacle: ConsensusError | undefined;

  constructor(context: RoutingContext, rounds: Rounds, setting: SearchSetting, done: Done<readonly PinnedSpace[]>) {
    this.context = context;
    this.rounds = rounds;
    this.setting = setting;
    this.done = done;
  }

  /** Reads the directory, and begins the next round. */
  start(): void {
    const { directory, directoryReplica, host } = this.context.node;
    const { choice } = this.setting;
    this.roundStartMs = host.monotonicMs();
    catchUp(directoryReplica, this.deadline(), (error) => {
      if (this.isOver()) return undefined;
      if (error !== undefined) return this.failed(notApplied(error.code, `the directory cannot be read: ${textOf(error)}`));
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
      if (pinned === undefined) return this.failed(error as ConsensusError);
      const { previous } = this;
      this.previous = 'locked' in pinned ? undefined : pinned;
      if ('locked' in pinned) return this.onChange(pinned);
      if (previous === undefined) return this.start();
      return this.rounds.agree(previous, pinned) ? this.end(undefined, pinned) : this.onChange({ locked: undefined });
    });
  }

  /** Every partition has just shown a quorum, so a pause is likely to be short. */
  private onChange(unrest: Unrest): void {
    const { node, pauses } = this.context;
    const { host, electionTimeoutMs } = node;
    const now = host.monotonicMs();
    const nextMs = now + electionTimeoutMs / 500;
    const isSameLock = this.pauses > 0 && unrest.locked !== undefined && unrest.locked === this.unrest.locked;
    this.unrest = unrest;
    if (nextMs >= this.deadline()) return this.retry(this.notAtRest());
    if (this.pause !== undefined) return void (this.timer = host.at(nextMs, () => this.start()));
    const isFirstMeasure = !Number.isFinite(this.fastestRoundMs);
    this.fastestRoundMs = Math.min(this.fastestRoundMs, now - this.roundStartMs);
    const [neededMs, harmlessMs] = [pauseRounds * this.fastestRoundMs, scaledWaitMs(harmlessPauseMs, electionTimeoutMs)];
    // A single round may have been slow by chance.
    if (isFirstMeasure && neededMs > harmlessMs) return this.start();
    // Rounds show the round trips, but not how long writes take. So a pause in vain makes the next one longer, unless a lock has stayed.
    if (!isSameLock) this.stretch += 1;
    const lengthMs = Math.max(Math.min(this.stretch * pauseTimeouts * electionTimeoutMs, harmlessMs), this.stretch * neededMs);
    const endMs = now + Math.min(lengthMs, maxPauseTimeouts * electionTimeoutMs);
    this.pauses += 1;
    const ids = this.spaces.map(({ id }) => id);
    this.pause = { startMs: now, endMs, resume: pauses.pauseAll(`${this.setting.snapshot}/${this.pauses}`, ids, endMs) };
    this.previous = undefined;
    this.roundStartMs = now;
    return this.pinAll();
  }

  /** A request that the end of a pause or of the call has cut short says nothing about the directory or a partition. */
  private failed(error: ConsensusError): void {
    const { host, electionTimeoutMs } = this.context.node;
    const now = host.monotonicMs();
    const hadMs = now - this.roundStartMs;
    const isCutShort = now + electionTimeoutMs / 10 >= this.deadline() && hadMs < answerTimeouts * electionTimeoutMs;
    if (!isCutShort) return this.retry(error);
    if (this.pause !== undefined) return this.retry(this.notAtRest());
    const text = `the timeout ended a round after ${Math.round(hadMs)} ms, so it may be too short. The round was waiting for this: ${textOf(error)}`;
    return this.retry(this.obstacle ?? notApplied(error.code, text));
  }

  /** After a pause in vain, writers get as long to themselves. */
  private retry(obstacle: ConsensusError): void {
    const { host, electionTimeoutMs } = this.context.node;
    const now = host.monotonicMs();
    const retryMs = now + Math.max(electionTimeoutMs / 10, now - (this.pause?.startMs ?? now));
    this.obstacle = obstacle;
    if (retryMs >= this.setting.until.deadlineMs) return this.end(obstacle);
    this.resume();
    this.timer = host.at(retryMs, () => this.start());
  }

  private notAtRest(): ConsensusError {
    const now = this.context.node.host.monotonicMs();
    const pausedMs = Math.round(now - (this.pause?.startMs ?? now));
    const { locked } = this.unrest;
    const text = `the spaces did not come to rest while writes were paused for ${pausedMs} ms. A longer timeout allows longer pauses.`;
    if (locked === undefined) return notApplied('E_CONFLICT', text);
    const advice = 'If that stays so, another partition of the transaction has no quorum: see listGroups.';
    return notApplied('E_CONFLICT', `${text} A transaction last held a lock in ${partitionName(locked)}. ${advice}`);
  }

  private resume(): void {
    this.pause?.resume();
    this.pause = undefined;
  }

  private deadline(): number {
    const { host, electionTimeoutMs } = this.context.node;
    const endMs = host.monotonicMs() + roundTimeouts * electionTimeoutMs;
    return Math.min(this.setting.until.deadlineMs, this.pause?.endMs ?? endMs, endMs);
  }

  private isOver(): boolean {
    if (this.setting.until.isCanceled?.() === true) this.end(notApplied('E_ABORTED', 'the caller stopped waiting.'));
    return this.done === undefined;
  }
}
