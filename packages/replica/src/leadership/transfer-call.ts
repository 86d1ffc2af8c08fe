import { ConsensusError } from '@quorate/interface';
import type { Config, MemberId } from '@quorate/interface';
import { memberName } from '../membership/member-name.ts';
import type { Refusal } from '../membership/plan-change.ts';
import type { LeaderMove, LeaderMoved } from '../replica.ts';
import { targetProblem } from './successors.ts';

/** The leader refuses a first request while it polls the target, which takes one round trip. So the first retry comes soon. */
const firstRetryMs = 5;

/**
 * One leadership transfer, tracked by the member at which it was requested. The leader keeps no requests, so this call repeats its
 * own until the target leads. A call that has ended therefore starts no transfer later.
 */
export class TransferCall {
  isOver = false;
  /** The leader that a quorum has confirmed since the call began, if any. */
  confirmedLeader: MemberId | undefined;
  /** The tokens of the requests that no leader has refused. Each of them may have started a transfer. */
  readonly open: Set<number> = new Set();
  private readonly move: LeaderMove;
  private readonly deadlineMs: number;
  private readonly done: LeaderMoved;
  private firstLeader: MemberId | undefined;
  private askAtMs = 0;
  private retryMs = firstRetryMs;
  private refusedSinceMs: number | undefined;
  private obstacle: Refusal = {
    code: 'E_NO_LEADER',
    text: 'no leader with a quorum could be reached. Start the members that are down.',
  };

  constructor(move: LeaderMove, deadlineMs: number, done: LeaderMoved) {
    this.move = move;
    this.deadlineMs = deadlineMs;
    this.done = done;
  }

  /** Returns when the call needs its next turn, if nothing else happens. */
  dueMs(now: number): number {
    return Math.min(this.deadlineMs, this.askAtMs > now ? this.askAtMs : Number.POSITIVE_INFINITY);
  }

  /** Ends the call if it was canceled or has timed out. */
  expire(now: number): void {
    if (this.move.isCanceled?.() === true) this.fail({ code: 'E_ABORTED', text: 'the caller stopped waiting.' });
    else if (now >= this.deadlineMs) this.fail(this.obstacle);
  }

  /**
   * Advances the call under a confirmed leader. Returns the target to ask that leader for (0 for any), or undefined if the call
   * is waiting or has ended.
   */
  advance(config: Config, leader: MemberId, now: number, maxRetryMs: number): MemberId | undefined {
    this.firstLeader ??= leader;
    const target = targetIn(config, this.move.to);
    if (typeof target !== 'number') this.fail(target);
    else if (target === 0 ? leader !== this.firstLeader : leader === target) this.succeed(memberName(config, leader));
    else if (now >= this.askAtMs) {
      this.askAtMs = now + this.retryMs;
      this.retryMs = Math.min(2 * this.retryMs, maxRetryMs);
      if (this.refusedSinceMs === undefined || this.open.size > 0)
        this.obstacle = { code: 'E_TIMEOUT', text: 'the leadership transfer did not complete in time. Check who leads now.' };
      return target;
    }
    return undefined;
  }

  /** Called when a leader has refused one of the requests. A refusal is final once it has lasted for `refusalRetryMs`, unless the target is catching up. */
  refused(refusal: Refusal, now: number, refusalRetryMs: number): void {
    if (refusal.code === 'E_NOT_LEADER' || refusal.code === 'E_TRANSFERRING') {
      this.refusedSinceMs = undefined;
      return;
    }
    this.obstacle = refusal;
    if (this.refusedSinceMs === undefined || refusal.code === 'E_NOT_CAUGHT_UP') this.refusedSinceMs = now;
    const hasFailed = refusal.code === 'E_TIMEOUT' && this.open.size > 0;
    if (hasFailed || refusal.code === 'E_VERSION' || now - this.refusedSinceMs >= refusalRetryMs) this.fail(refusal);
  }

  fail({ code, text }: Refusal): void {
    if (this.isOver) return;
    this.isOver = true;
    this.done(new ConsensusError(code, text, this.open.size > 0 ? 'unknown' : 'not-applied'), undefined);
  }

  private succeed(name: string): void {
    this.isOver = true;
    this.done(undefined, name);
  }
}

function targetIn(config: Config, to: LeaderMove['to']): MemberId | Refusal {
  if (to === undefined)
    return config.voters.length > 1 ? 0 : { code: 'E_UNAVAILABLE', text: 'the leader is the only voter. Add another one first.' };
  // A member that is leaving may share its name with the one that replaces it.
  const matches = config.members.filter(({ id }) => id === to || memberName(config, id) === to);
  const info = matches.find(({ becomes }) => becomes?.leaves !== true) ?? matches[0];
  if (info !== undefined) return targetProblem(config, info.id) ?? info.id;
  const voters = config.voters
    .map((id) => memberName(config, id))
    .toSorted()
    .join(', ');
  return { code: 'E_NOT_MEMBER', text: `there is no member ${JSON.stringify(to)}. Choose one of the voters: ${voters}.` };
}
