import type { LinkId, MemberId } from '@quorate/interface';
import type { MembershipMessage } from '@quorate/runtime';
import { hasFixedLeader, textOf } from '@quorate/runtime/internal';
import type { ChangeLeader } from '../membership/change-leader.ts';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Refusal } from '../membership/plan-change.ts';
import type { LeaderMove, LeaderMoved } from '../replica.ts';
import { CutLink } from './cut-link.ts';
import { preferredNames, rankOf } from './preference.ts';
import { PreferredLeader } from './preferred-leader.ts';
import { TransferCall } from './transfer-call.ts';
import { type Choice, TransferLeader } from './transfer-leader.ts';

const maxCalls = 1024;

/** Coordinates leadership transfers on one member: its callers' requests, those of its peers, and the preferred leaders. */
export class Leadership<M> {
  readonly transfers: TransferLeader<M>;
  readonly cutLink: CutLink<M>;
  readonly pollMs: number;
  private readonly parts: MembershipParts<M>;
  private readonly refusalRetryMs: number;
  private readonly wake: () => void;
  private readonly preferred: readonly PreferredLeader<M>[];
  private calls: TransferCall[] = [];
  /** A request of this member to leave its role, which lasts until a transfer has begun. */
  private handover: (Choice & { readonly untilMs: number; readonly anyFromMs: number; readonly onBegun: () => void }) | undefined;
  private isConfirming = false;
  private lastToken = 0;

  /** `wake` schedules a call of `proceed`. */
  constructor(parts: MembershipParts<M>, leader: ChangeLeader<M>, wake: () => void) {
    this.parts = parts;
    this.pollMs = leader.poll.everyMs;
    this.refusalRetryMs = leader.poll.refusalRetryMs;
    this.wake = wake;
    this.transfers = new TransferLeader(parts, leader);
    this.cutLink = new CutLink(parts, this);
    this.preferred = preferredNames(parts.member.options).map((name) => new PreferredLeader(parts, name, this.transfers));
  }

  begin(move: LeaderMove, deadlineMs: number, done: LeaderMoved): void {
    const { member } = this.parts;
    const call = new TransferCall(move, deadlineMs, (error, name) =>
      member.deliver(() => done(error, name), 0, error, undefined),
    );
    const notRunning = member.notRunning();
    if (notRunning !== undefined) return call.fail({ code: notRunning.code, text: textOf(notRunning) });
    const { core } = member.protocols;
    if (hasFixedLeader(core))
      return call.fail({ code: 'E_USAGE', text: `${core.protocol} has a fixed leader, so leadership cannot be transferred.` });
    if (this.calls.length >= maxCalls)
      return call.fail({ code: 'E_OVERLOADED', text: 'too many leadership transfers are pending. Try again later.' });
    this.calls.push(call);
    return this.wake();
  }

  /**
   * Lets a leader that may never settle transfer its role to any fit voter. It gives up if none is found soon. With `isLate`, the voter
   * that has applied the most will do after an election timeout, because behind a late link none ever seems to have caught up.
   */
  handOver(onBegun: () => void, { isLate = false, ...choice }: Choice & { isLate?: boolean } = {}): void {
    const now = this.parts.member.now();
    const anyFromMs = Math.min(this.handover?.anyFromMs ?? Infinity, isLate ? now + this.transfers.timeoutMs : Infinity);
    this.handover = { untilMs: now + this.refusalRetryMs, anyFromMs, onBegun, ...choice };
    this.wake();
  }

  /** Asks the leader to make this member its successor, and logs the outcome. Returns false if this member may not take over. */
  takeOver(why: string, now: number): boolean {
    const { member, roster } = this.parts;
    const { options, leader } = member;
    const { config } = roster;
    if (leader === undefined || leader === options.self || !config.voters.includes(options.self)) return false;
    // A preferred leader would get its leadership back, again and again.
    if (hasFixedLeader(member.protocols.core) || rankOf(options, config, leader) < rankOf(options, config, options.self))
      return false;
    const isCanceled = (): boolean => ![leader, options.self, undefined].includes(member.role?.leader);
    this.begin({ to: options.self, isCanceled }, now + 4 * this.transfers.timeoutMs, (error) => {
      const what = `leadership from ${memberName(config, leader)}, ${why}`;
      member.log('warn', error === undefined ? `took over ${what}` : `could not take over ${what}: ${error.message}`);
    });
    return true;
  }

  /** Handles a peer's request for a transfer, or the leader's refusal of one. */
  take(link: LinkId, message: Extract<MembershipMessage, { kind: `transfer-${string}` }>): void {
    const { member, links } = this.parts;
    const { token } = message;
    if (message.kind === 'transfer-refused') return this.refused(token, message);
    if (token === 0 && message.to === member.options.self) return this.cutLink.takeOver();
    const refusal = this.transfers.start(message.to, member.now());
    return refusal && links.sendRuntime(link, 'control', { kind: 'transfer-refused', token, ...refusal }, []);
  }

  /** Advances the calls and the preferred leader. Returns the time at which it must be called again. */
  proceed(now: number): number {
    const { member, roster } = this.parts;
    const leader = member.role?.leader;
    this.transfers.history.observe(leader, now);
    for (const call of this.calls) {
      call.expire(now);
      if (call.confirmedLeader !== leader) call.confirmedLeader = undefined;
      if (call.isOver || call.confirmedLeader === undefined) continue;
      const to = call.advance(roster.config, call.confirmedLeader, now, this.pollMs);
      if (to !== undefined) this.ask(call, call.confirmedLeader, to, now);
    }
    this.calls = this.calls.filter(({ isOver }) => !isOver);
    this.confirm();
    // The best one goes first, so it wins if several are ready: only one transfer can start.
    const needsPoll = this.preferred.map((one) => one.proceed(now)).includes(true);
    const pollAtMs = this.tryHandover(now) || needsPoll ? now + this.pollMs : Number.POSITIVE_INFINITY;
    return Math.min(pollAtMs, ...this.calls.map((call) => call.dueMs(now)));
  }

  /** Returns true if it needs another call after a poll. */
  private tryHandover(now: number): boolean {
    const { handover } = this;
    if (handover === undefined) return false;
    const isWanted = now < handover.untilMs && this.parts.member.state === 'running';
    if (isWanted && this.transfers.startUnsettled(0, now, { ...handover, takesAny: now >= handover.anyFromMs }) !== undefined)
      return true;
    this.handover = undefined;
    if (isWanted) handover.onBegun();
    return false;
  }

  /** Confirms the leader and the configuration with a quorum, because a member that is cut off may have a stale view of both. */
  private confirm(): void {
    const { member, reads, roster, apply } = this.parts;
    const waiting = this.calls.filter(({ confirmedLeader }) => confirmedLeader === undefined);
    const leader = member.role?.leader;
    if (this.isConfirming || waiting.length === 0 || leader === undefined) return;
    this.isConfirming = true;
    reads.confirm(() => {
      this.isConfirming = false;
      roster.adoptApplied(apply.applied);
      // If the leader has changed meanwhile, `proceed` discards this confirmation.
      for (const call of waiting) call.confirmedLeader = leader;
      this.wake();
    });
  }

  private ask(call: TransferCall, leader: MemberId, to: MemberId, now: number): void {
    const { member, links } = this.parts;
    const link = links.linkOf(leader);
    if (leader !== member.options.self && link === undefined) return;
    const token = ++this.lastToken;
    call.open.add(token);
    if (link === undefined) this.refused(token, this.transfers.start(to, now));
    else links.sendRuntime(link, 'control', { kind: 'transfer-asked', token, to }, []);
  }

  private refused(token: number, refusal: Refusal | undefined): void {
    if (refusal !== undefined)
      this.calls.find(({ open }) => open.delete(token))?.refused(refusal, this.parts.member.now(), this.refusalRetryMs);
  }

  giveUpAll(): void {
    for (const call of this.calls.splice(0))
      call.fail({ code: 'E_STOPPED', text: 'this member has stopped. Ask another member.' });
  }
}
