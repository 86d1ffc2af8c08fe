import type { Index, MemberId } from '@quorate/interface';
import type { Progress } from '@quorate/runtime';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { ProgressPoll } from '../membership/progress-poll.ts';
import { roleOf } from '../membership/steps.ts';
import type { PeersDone } from '../replica-hooks.ts';
import type { MemberContact, PeerStatus } from '../replica-status.ts';
import { entriesBetween } from '../eras/era.ts';

const maxCalls = 1024;

interface Call {
  readonly deadlineMs: number;
  readonly done: PeersDone;
  readonly answers: Map<MemberId, { readonly applied: Index; readonly roundTripMs: number }>;
  /** The polling round that began after the call, with its time and the commit index at that time. */
  asked?: { readonly round: number; readonly atMs: number; readonly commit: Index };
}

/** Asks the other members how far they are. It needs no leader and nothing of the core, so it also works without a quorum. */
export class PeerSurvey<M> {
  private readonly parts: MembershipParts<M>;
  private readonly poll: ProgressPoll<M>;
  private readonly wake: () => void;
  private calls: Call[] = [];

  /** `wake` schedules a call of `proceed`. */
  constructor(parts: MembershipParts<M>, poll: ProgressPoll<M>, wake: () => void) {
    this.parts = parts;
    this.poll = poll;
    this.wake = wake;
  }

  contactOf(id: MemberId): MemberContact {
    const { roster } = this.parts;
    return { id, name: memberName(roster.config, id), clientUrl: roster.presences.get(id)?.clients?.url };
  }

  begin(deadlineMs: number, done: PeersDone): void {
    const { member } = this.parts;
    const notRunning = member.notRunning();
    if (notRunning !== undefined) return done(notRunning, undefined);
    if (this.calls.length >= maxCalls)
      return done(member.error('E_OVERLOADED', 'too many calls wait for peers. Try again later.', 'not-applied'), undefined);
    this.calls.push({ deadlineMs, done, answers: new Map() });
    return this.wake();
  }

  receive(peer: MemberId, { round, applied }: Progress): void {
    for (const { asked, answers } of this.calls) {
      if (asked?.round !== round) continue;
      answers.set(peer, { applied, roundTripMs: this.parts.member.now() - asked.atMs });
      this.wake();
    }
  }

  /** Polls for new calls, and answers those that wait for nobody. Returns the time at which it must be called again. */
  proceed(now: number): number {
    const { member, links } = this.parts;
    let asked: Call['asked'];
    for (const call of this.calls.splice(0)) {
      call.asked ??= asked ??= { round: this.poll.send(), atMs: now, commit: member.core?.status().commit ?? 0 };
      const isAwaited = (id: MemberId): boolean => !call.answers.has(id);
      if (now < call.deadlineMs && links.peers().some(isAwaited)) this.calls.push(call);
      else member.deliver(() => call.done(undefined, this.report(call)), 0, undefined, undefined);
    }
    // Look again soon, because a link that goes down ends the wait for its peer.
    return Math.min(...this.calls.map(({ deadlineMs }) => Math.min(deadlineMs, now + this.poll.everyMs)));
  }

  private report({ asked, answers }: Call): PeerStatus[] {
    const { member, roster } = this.parts;
    const { leader } = member;
    // A follower may itself be behind.
    const commit = Math.max(asked?.commit ?? 0, answers.get(leader ?? 0)?.applied ?? 0);
    const statusOf = (id: MemberId): PeerStatus => {
      const answer = answers.get(id);
      return {
        ...this.contactOf(id),
        role: id === leader ? 'leader' : roleOf(roster.config, id) === 'voter' ? 'follower' : 'learner',
        reachable: answer !== undefined,
        applied: answer?.applied,
        lag: answer && entriesBetween(answer.applied, commit),
        roundTripMs: answer?.roundTripMs,
      };
    };
    const others = roster.config.members.filter(({ id }) => id !== member.options.self);
    return others.map(({ id }) => statusOf(id)).toSorted((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  }

  giveUpAll(): void {
    const { member } = this.parts;
    const error = member.error('E_STOPPED', 'this member has stopped. Ask another member.', 'not-applied');
    for (const { done } of this.calls.splice(0)) member.deliver(() => done(error, undefined), 0, error, undefined);
  }
}
