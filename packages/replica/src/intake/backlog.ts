import type { ConsensusError, Index } from '@quorate/interface';
import type { ApplyCost } from '../apply/apply-cost.ts';
import type { RefusalReason } from '../deploys/application.ts';
import { entriesBetween } from '../eras/era.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { Lateness } from '../user-code/lateness.ts';
import type { Claim } from '../user-code/time-budget.ts';
import type { OpenRuns } from './open-runs.ts';

/** Where the commands that wait on a leader come from. */
export type Source = 'own' | 'forwarded';

interface BacklogParts<M> {
  readonly member: ReplicaContext<M>;
  readonly apply: { readonly applied: Index; readonly cost: ApplyCost };
  readonly staging: { readonly runs: Readonly<OpenRuns> };
  readonly patches: { ran(durationMs: number): void } | undefined;
}

/** Each slice of `prepare` ends with a write and a sync, so it is this many times as long as the others, and comes less often. */
const slicesPerBatch = 5;
/** If applying an entry takes less, the load limit bounds the wait well enough. */
const slowApplyMs = 1;

export const lateText: string =
  "the command waited too long behind others on the leader, and was dropped. Send fewer or cheaper ones; the leader's metrics have the time of each type.";
export const tooLate: RefusalReason = { code: 'E_TIMEOUT', text: lateText };

/**
 * Decides how many commands a leader takes now, if users' code is the bottleneck: in `prepare`, which also runs mutations, or in `apply`.
 * The others wait outside the log, where a command that can no longer be answered in time is dropped without a cost.
 */
export class Backlog<M> {
  /** The source that has run last goes second. */
  last: Source = 'own';
  /** The time at which the latest command ended. */
  nowMs = 0;
  readonly lateness: Lateness;
  private readonly parts: BacklogParts<M>;
  private readonly claim: Claim;
  private readonly isBehind: Record<Source, boolean> = { own: false, forwarded: false };
  private untilMs = 0;
  private room = 0;
  /** The slice whose time until it is applied is being measured. */
  private sample: { readonly startMs: number; index: Index | undefined } | undefined;

  constructor(parts: BacklogParts<M>) {
    this.parts = parts;
    this.claim = parts.member.userTime.budget.claim('prepare', parts.member.schedule);
    this.lateness = new Lateness(2 * parts.member.options.limits.waitMs);
  }

  /** False if commands pass without users' code, and so need none of the other methods. */
  get isNeeded(): boolean {
    const { member, apply } = this.parts;
    return member.options.stateMachine.prepare !== undefined || member.memory.isFull || apply.cost.msPerEntry >= slowApplyMs;
  }

  /** True while commands have been left for a later turn. */
  get exists(): boolean {
    return this.isBehind.own || this.isBehind.forwarded;
  }

  /** Returns true if at least one command may run, after which `end` must be called. Otherwise a later turn will come. */
  begin(source: Source): boolean {
    const { claim } = this;
    this.room = this.roomInLog();
    if (!this.hasRoom || !claim.begin(slicesPerBatch * this.parts.member.options.limits.sliceMs)) {
      this.isBehind[source] = true;
      return false;
    }
    this.last = source;
    this.nowMs = claim.startMs;
    this.untilMs = claim.untilMs;
    return true;
  }

  /** Takes time that was spent on reading ahead out of the slice. */
  loaded(): void {
    const nowMs = this.parts.member.now();
    this.untilMs += nowMs - this.nowMs;
    this.nowMs = nowMs;
  }

  /** Notes that a command has run. */
  ran(): void {
    const startMs = this.nowMs;
    this.room -= 1;
    this.nowMs = this.parts.member.now();
    this.parts.patches?.ran(this.nowMs - startMs);
  }

  get isUsedUp(): boolean {
    return !this.hasRoom || this.nowMs >= this.untilMs;
  }

  private get hasRoom(): boolean {
    return this.room + this.parts.apply.cost.pendingFillers > 0;
  }

  end(source: Source, hasMore: boolean): void {
    // Without room, the next turn comes when entries are applied.
    this.claim.end(hasMore && this.hasRoom);
    this.isBehind[source] = hasMore;
    if (hasMore) this.sample ??= { startMs: this.claim.startMs, index: undefined };
  }

  /** Notes that nothing of a source waits. */
  drained(source: Source): void {
    this.isBehind[source] = false;
  }

  lateError(): ConsensusError {
    return this.parts.member.error('E_TIMEOUT', lateText, 'not-applied');
  }

  /** Measures the time from the start of a command to its answer, while there is a backlog. Called once per turn. */
  observe(now: number): void {
    const { sample } = this;
    const { member, apply } = this.parts;
    const exists = this.exists && member.leading;
    this.lateness.observe(exists, now);
    if (!exists) this.sample = undefined;
    else if (sample !== undefined && apply.applied >= (sample.index ??= member.core?.status().last ?? 0)) {
      this.lateness.took(now - sample.startMs);
      this.sample = undefined;
    }
  }

  /** Committed entries must run, so the log holds only as many unapplied ones as take half of `limits.waitMs`. */
  private roomInLog(): number {
    const { member, apply } = this.parts;
    if (apply.cost.msPerEntry < slowApplyMs) return Number.POSITIVE_INFINITY;
    const open = this.parts.staging.runs.list.reduce((sum, { count, reported }) => sum + count - reported, 0);
    const unapplied = entriesBetween(apply.applied, Math.max(member.core?.status().last ?? 0, apply.applied));
    return Math.ceil(member.options.limits.waitMs / 2 / apply.cost.msPerEntry) - unapplied - open;
  }
}
