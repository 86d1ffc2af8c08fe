import type { MemberId } from '@quorate/interface';
import type { ChangeLeader } from '../membership/change-leader.ts';
import { memberName } from '../membership/member-name.ts';
import type { MembershipParts } from '../membership/membership-parts.ts';
import type { Refusal } from '../membership/plan-change.ts';
import { MoveHistory } from './move-history.ts';
import { Successors } from './successors.ts';

const leaderChanged: Refusal = { code: 'E_NOT_LEADER', text: 'the leader has changed. Try again.' };
const noSuccessor: Refusal = {
  code: 'E_UNAVAILABLE',
  text: 'no other voter is running and has caught up. Start one, and try again.',
};

/** Narrows or widens the choice of a successor. */
export interface Choice {
  /** The only voters that may take over. Default: all. */
  readonly among?: readonly MemberId[];
  /** True if the voter that has applied the most will do. */
  readonly takesAny?: boolean;
}

/**
 * The leader's side of leadership transfers. A core rejects commands during a transfer, for an election timeout if it fails. So a
 * transfer starts only to a member that `Successors` accepts.
 */
export class TransferLeader<M> {
  /** The election timeout, after which a core gives up a transfer. */
  readonly timeoutMs: number;
  readonly successors: Successors<M>;
  readonly history: MoveHistory = new MoveHistory();
  private readonly parts: MembershipParts<M>;
  private readonly leader: ChangeLeader<M>;

  constructor(parts: MembershipParts<M>, leader: ChangeLeader<M>) {
    this.parts = parts;
    this.leader = leader;
    this.timeoutMs = parts.member.protocols.core.electionTimeoutMs ?? 1000;
    this.successors = new Successors(parts, leader.poll);
  }

  get isSettledLeader(): boolean {
    return this.leader.isSettledLeader;
  }

  /** Starts a transfer to `to`, or to the best voter if that is 0. Returns the reason if it does not. */
  start(to: MemberId, now: number): Refusal | undefined {
    return this.isSettledLeader && to !== this.parts.member.options.self ? this.startUnsettled(to, now) : leaderChanged;
  }

  /** Like `start`, also for a leader that applies nothing, and so may never settle. */
  startUnsettled(to: MemberId, now: number, { among, takesAny = false }: Choice = {}): Refusal | undefined {
    const { member } = this.parts;
    const { successors } = this;
    const { role } = member;
    if (role === undefined || !member.leading) return leaderChanged;
    const attempts = this.history.attemptsIn(role.epoch);
    const [last, tried] = [attempts.at(-1), attempts.map((one) => one.to)];
    // Commands get an election timeout between a failed transfer and the next one.
    if (last !== undefined && now < last.atMs + 2 * this.timeoutMs) {
      const hasNext = to === 0 && successors.candidates().some((id) => !tried.includes(id));
      return hasNext || now < last.atMs + this.timeoutMs
        ? { code: 'E_TRANSFERRING', text: 'a leadership transfer is in progress. Try again.' }
        : this.failureOf(last.to);
    }
    const chosen = (): MemberId | undefined =>
      successors.choose(now, tried, among) ?? (takesAny ? successors.lastResort(among) : undefined);
    const target = to === 0 ? (chosen() ?? noSuccessor) : (successors.problemOf(to, now) ?? to);
    if (typeof target !== 'number') return target;
    this.history.noteAttempt({ to: target, epoch: role.epoch, atMs: now });
    member.step({ type: 'transfer', to: target });
    return undefined;
  }

  private failureOf(target: MemberId): Refusal {
    const name = memberName(this.parts.roster.config, target);
    return {
      code: 'E_TIMEOUT',
      text: `${name} did not take over within an election timeout. Check its log, and its links to the other voters.`,
    };
  }
}
