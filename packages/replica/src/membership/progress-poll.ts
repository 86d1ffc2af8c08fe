import type { Index, MemberId } from '@quorate/interface';
import type { Progress, ProgressRequest } from '@quorate/runtime';
import { hasQuorum } from '@quorate/runtime/internal';
import { preferredNames } from '../leadership/preference.ts';
import { probeRound } from '../slowness/probe-round.ts';
import type { MembershipParts } from './membership-parts.ts';

/**
 * A reply stays valid for this many polling rounds. Together they last `graceMs`, about an election timeout, but at least half a
 * second.
 */
const keptRounds = 10;

/**
 * Polls the members for their applied indexes while a leader or a joining member needs to know who is alive and has caught up. It
 * works the same for all protocols.
 */
export class ProgressPoll<M> {
  readonly everyMs: number;
  private readonly parts: MembershipParts<M>;
  private round = 0;
  /** The latest rounds, with this member's applied and last index when each began. */
  private rounds: { readonly round: number; readonly applied: Index; readonly last: Index; readonly atMs: number }[] = [];
  private readonly answers = new Map<MemberId, Progress & { readonly isSlow: boolean; readonly roundTripMs: number }>();

  constructor(parts: MembershipParts<M>) {
    this.parts = parts;
    // Poll at most every 50 ms, so that very short timeouts do not add significant load to that of the heartbeats.
    this.everyMs = Math.max(50, parts.member.options.graceMs / keptRounds);
  }

  /** For how long a reply stays valid: an election timeout, but at least half a second. Other waits are multiples of it. */
  get timeoutMs(): number {
    return keptRounds * this.everyMs;
  }

  /** A leader that has not polled the members yet may refuse a valid request. So a refusal is final only after this long. */
  get refusalRetryMs(): number {
    return Math.max(2000, 2 * this.timeoutMs);
  }

  /** Starts a polling round if one is due. */
  ask(now: number, suspect?: ProgressRequest['suspect']): void {
    if (now >= (this.rounds.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY) + this.everyMs) this.askNow(now, suspect);
  }

  /** Starts a polling round, and returns its number. */
  askNow(now: number, suspect?: ProgressRequest['suspect']): number {
    const { apply, member } = this.parts;
    const round = this.send(suspect);
    this.rounds = [
      ...this.rounds.filter(({ atMs }) => now - atMs < keptRounds * this.everyMs),
      { round, applied: apply.applied, last: member.core?.status().last ?? 0, atMs: now },
    ];
    for (const id of this.answers.keys()) if (!this.isAlive(id)) this.answers.delete(id);
    return round;
  }

  /** Asks all connected members now, and returns the round that their replies will name. */
  send(suspect?: ProgressRequest['suspect']): number {
    const { links, roster } = this.parts;
    const round = ++this.round;
    for (const id of roster.presences.keys()) {
      const link = links.linkOf(id);
      if (link !== undefined)
        links.sendRuntime(link, 'control', { kind: 'progress-asked', round, ...(suspect && { suspect }) }, []);
    }
    return round;
  }

  /** Returns this member's reply to a peer's poll. */
  answer(peer: MemberId, round: number): Progress {
    const { member, roster, apply } = this.parts;
    const { options } = member;
    const { voters } = roster.config;
    const now = member.now();
    // A silent link stays up for seconds, so a member that may be handed the leadership tests its links with polls of its own.
    if (round !== probeRound && peer === member.role?.leader && preferredNames(options).includes(options.name)) this.ask(now);
    const reaches = (id: MemberId): boolean => id === options.self || this.mayReach(id, now);
    const lacksQuorum = voters.includes(options.self) && !hasQuorum(member.protocols.core, voters, reaches, options.self);
    const disk = member.diskHealth.isSlow && { hasSlowDisk: true };
    return { kind: 'progress', round, applied: apply.applied, ...disk, ...(lacksQuorum && { lacksQuorum }) };
  }

  /** True if the peer has a link, and has not ignored this member's recent polls. */
  private mayReach(id: MemberId, now: number): boolean {
    const { links } = this.parts;
    const isOverdue = this.rounds.some(({ atMs }) => now - atMs >= this.timeoutMs / 2 && now - atMs < this.timeoutMs);
    return isOverdue ? this.isAlive(id) : links.linkOf(id) !== undefined;
  }

  /** True if the member has recently replied that it reaches too few voters to lead. */
  lacksQuorum(id: MemberId): boolean {
    return this.isAlive(id) && this.answers.get(id)?.lacksQuorum === true;
  }

  receive(peer: MemberId, answer: Progress, isSlow = false): void {
    const askedMs = this.rounds.find(({ round }) => round === answer.round)?.atMs;
    const roundTripMs = askedMs === undefined ? this.roundTripMs(peer) : this.parts.member.now() - askedMs;
    if (answer.round <= this.round) this.answers.set(peer, { ...answer, isSlow, roundTripMs });
  }

  /** How long the member's latest reply took. Without one, it counts as the furthest. */
  roundTripMs(id: MemberId): number {
    return this.answers.get(id)?.roundTripMs ?? this.timeoutMs;
  }

  /** Returns the member's applied index, or 0 if it has not replied recently. */
  appliedBy(id: MemberId): Index {
    return this.isAlive(id) ? (this.answers.get(id)?.applied ?? 0) : 0;
  }

  /** True if the member has recently replied that its disk is too slow for it to lead. */
  hasSlowDisk(id: MemberId): boolean {
    return this.isAlive(id) && this.answers.get(id)?.hasSlowDisk === true;
  }

  /** True if the member, or its node, has recently replied that it is much slower than the others. */
  isSlow(id: MemberId): boolean {
    return this.isAlive(id) && this.answers.get(id)?.isSlow === true;
  }

  /** The time of the oldest round whose replies are valid. */
  get sinceMs(): number {
    return this.rounds[0]?.atMs ?? Number.POSITIVE_INFINITY;
  }

  /** True if the member has replied to that round, or to a later one. */
  hasAnswered(id: MemberId, round: number): boolean {
    return (this.answers.get(id)?.round ?? 0) >= round;
  }

  /** Like `hasCaughtUp`, but also counts entries that were not committed yet. On a narrow link those would hold up a transfer. */
  isCurrent(id: MemberId): boolean {
    return this.isAlive(id) && this.appliedBy(id) >= (this.rounds[0]?.last ?? 0);
  }

  readonly isAlive = (id: MemberId): boolean => {
    const { member, links } = this.parts;
    if (id === member.options.self) return true;
    return links.linkOf(id) !== undefined && (this.answers.get(id)?.round ?? 0) >= (this.rounds[0]?.round ?? 1);
  };

  /** True if the member is less than an election timeout behind (Raft thesis §4.2.1). */
  readonly hasCaughtUp = (id: MemberId): boolean => {
    if (id === this.parts.member.options.self) return true;
    return this.isAlive(id) && (this.answers.get(id)?.applied ?? 0) >= (this.rounds[0]?.applied ?? 0);
  };
}
