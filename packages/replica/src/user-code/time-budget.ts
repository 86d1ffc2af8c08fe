// The time budget keeps users' code from starving a member's own work.
//
// Mutations, commands, queries and callbacks run on the member's event loop. If they all ran as they arrive, a burst would delay heartbeats
// until the leader is replaced. So each queue of such work holds a `Claim`, and runs calls only between its `begin` and `end`. With little
// work, `begin` always succeeds. Once a kind of work has used its slice, `begin` refuses, the event loop gets its turn, and the budget wakes
// the claim in a later round.
//
// Two things follow. Between two long calls, the member always sends what is due. And kinds with a backlog get equal time, whatever the
// durations of their calls, because an overrun is a debt that later rounds pay.
//
// The budget only divides time. What a queue drops while it waits is decided by `Lateness`, and `CallTimes` names the slow functions.

import type { Host } from '@quorate/interface';
import { ClientTime } from './client-time.ts';

/** The kinds of work that run users' code. While several kinds have a backlog, each gets the same share of the time. */
const kinds = ['prepare', 'apply', 'reads', 'streams', 'callbacks', 'watchers'] as const;
export type WorkKind = (typeof kinds)[number];
/** The kinds that a member does for its clients, and that would move with them. */
const forClients: ReadonlySet<WorkKind> = new Set(['prepare', 'reads', 'streams', 'watchers']);

/** While work waits, a round lends as much time as the rest of the process took, up to this. Otherwise a flood of input would starve the work. */
const maxRoundMs = 50;
/** The limit keeps a pause of the whole process, which is charged to whatever ran, from holding that kind back for long. */
const maxDebtMs = 500;

/** The account of one kind of work. */
interface Share {
  creditMs: number;
  readonly isForClients: boolean;
  /** The claims that were refused, oldest first. */
  readonly waiting: Set<Claim>;
  /** The number of claims that have run in this round. */
  runs: number;
  /** The number of waiting claims that a round admits. A node may have thousands, and must not wake all in each round. */
  admits: number;
}

/**
 * Divides the time for users' code on one member, or on all replicas of a node, by deficit round robin. Each kind of work gets a slice per
 * round, and the event loop runs between two rounds. A call cannot be interrupted, so its overrun becomes a debt, and ends the round. The
 * round after an overrun runs nothing, so that heartbeats and finished work go out before the next long call.
 */
export class TimeBudget {
  readonly host: Pick<Host, 'monotonicMs' | 'endOfTurn'>;
  readonly sliceMs: number;
  readonly clientTime: ClientTime = new ClientTime();
  round = 0;
  /** True while no call may begin. */
  isClosed = false;
  private readonly shares: readonly Share[];
  private readonly scheduleRound: (() => void) | undefined;
  private isUsed = false;
  private hasOverrun = false;
  /** The time of the round's first refusal, plus the time charged since. Undefined if nothing was refused. */
  private refusedAtMs: number | undefined;

  /** `scheduleRound` must lead to a call of `beginRound`. By default the budget schedules its rounds itself, and only after a refusal. */
  constructor(host: TimeBudget['host'], sliceMs: number, scheduleRound?: () => void) {
    this.host = host;
    this.sliceMs = sliceMs;
    this.scheduleRound = scheduleRound;
    this.shares = kinds.map((kind) => ({
      creditMs: sliceMs,
      isForClients: forClients.has(kind),
      waiting: new Set(),
      runs: 0,
      admits: 1,
    }));
  }

  /** Returns a claim on the share of a kind. After a refusal, `wake` is called when the claim should be tried again. */
  claim(kind: WorkKind, wake: () => void): Claim {
    return new Claim(this, this.shares[kinds.indexOf(kind)] as Share, wake);
  }

  beginRound(): void {
    if (!this.isUsed) return;
    const { refusedAtMs, hasOverrun } = this;
    this.isClosed = this.isUsed = hasOverrun;
    this.hasOverrun = false;
    if (hasOverrun) {
      if (refusedAtMs !== undefined) this.requestRound();
      return;
    }
    this.round += 1;
    this.refusedAtMs = undefined;
    if (refusedAtMs !== undefined) this.divide(this.host.monotonicMs() - refusedAtMs);
    else
      for (const share of this.shares) {
        share.creditMs = this.sliceMs;
        share.runs = 0;
      }
  }

  /** Only a claim calls this. */
  charge(share: Share, ms: number, isOverrun: boolean): void {
    this.isUsed = true;
    share.creditMs = Math.max(share.creditMs - ms, -maxDebtMs);
    if (this.refusedAtMs !== undefined) this.refusedAtMs += ms;
    if (isOverrun) this.isClosed = this.hasOverrun = true;
  }

  /** Only a claim calls this. */
  refused(): void {
    this.isUsed = true;
    if (this.refusedAtMs !== undefined) return;
    this.refusedAtMs = this.host.monotonicMs();
    this.requestRound();
  }

  private requestRound(): void {
    if (this.scheduleRound === undefined) this.host.endOfTurn(() => this.beginRound());
    else this.scheduleRound();
  }

  private divide(elsewhereMs: number): void {
    for (const { waiting } of this.shares)
      for (const claim of waiting) {
        if (claim.isWaiting) break;
        // The claim was admitted, but its work had gone.
        waiting.delete(claim);
      }
    const busy = this.shares.filter(({ waiting }) => waiting.size > 0);
    const sliceMs = Math.max(this.sliceMs, Math.min(elsewhereMs, maxRoundMs) / Math.max(busy.length, 1));
    // Rounds in which all that wait would only pay their debts are skipped. All time of the rest of the process pays debts too.
    const addedMs = Math.max(sliceMs + Math.max(0, Math.min(...busy.map(({ creditMs }) => -creditMs))), elsewhereMs);
    let isLeft = false;
    for (const share of this.shares) {
      if (share.runs > 0) share.admits = share.creditMs > 0 ? 2 * share.runs : share.runs;
      share.runs = 0;
      share.creditMs = Math.min(share.creditMs + addedMs, sliceMs);
      let admits = share.creditMs > 0 ? share.admits : 0;
      isLeft ||= share.waiting.size > admits;
      for (const claim of share.waiting) {
        if (admits-- === 0) break;
        claim.admit();
      }
    }
    if (isLeft) this.refused();
  }
}

/** The right of one queue of work to a part of a {@link TimeBudget}. */
export class Claim {
  /** True from a refusal until `wake` is called. */
  isWaiting = false;
  /** The time at which the current run began, and that at which it should end. */
  startMs = 0;
  untilMs = 0;
  private readonly budget: TimeBudget;
  private readonly share: Share;
  private readonly wake: () => void;
  private endMs = 0;
  private admittedRound = -1;
  private ranRound = -1;

  constructor(budget: TimeBudget, share: Share, wake: () => void) {
    this.budget = budget;
    this.share = share;
    this.wake = wake;
  }

  /** Returns true if calls may run until `untilMs`, after which `end` must be called. `minMs` borrows from later rounds. */
  begin(minMs = 0): boolean {
    const { budget, share } = this;
    const isBehindOthers = share.waiting.size > 0 && this.admittedRound !== budget.round;
    if (budget.isClosed || share.creditMs <= 0 || isBehindOthers) {
      this.wait();
      return false;
    }
    if (this.ranRound !== budget.round) {
      this.ranRound = budget.round;
      share.runs += 1;
    }
    if (share.waiting.size > 0) share.waiting.delete(this);
    this.isWaiting = false;
    this.startMs = budget.host.monotonicMs();
    this.untilMs = this.startMs + Math.max(share.creditMs, minMs);
    return true;
  }

  /** Charges the time since `begin`, and returns the current time. If work is left, `wake` will be called. */
  end(hasMore: boolean): number {
    const { budget, share } = this;
    const nowMs = budget.host.monotonicMs();
    budget.charge(share, nowMs - this.startMs, nowMs > this.untilMs + budget.sliceMs);
    if (share.isForClients) budget.clientTime.add(this.startMs, nowMs);
    this.endMs = nowMs;
    if (hasMore && share.creditMs > 0) this.wake();
    else if (hasMore) this.wait();
    return nowMs;
  }

  /** Charges the time since `end` too. */
  chargeGap(): void {
    this.startMs = this.endMs;
    this.end(false);
  }

  /** Only the budget calls this. */
  admit(): void {
    this.admittedRound = this.budget.round;
    this.isWaiting = false;
    this.wake();
  }

  private wait(): void {
    this.isWaiting = true;
    this.share.waiting.add(this);
    this.budget.refused();
  }
}
