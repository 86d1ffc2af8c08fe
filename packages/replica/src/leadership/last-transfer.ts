import type { MemberId } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import type { Forwarding } from '../commands/forwarding.ts';
import type { Uses } from '../components.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Membership } from '../membership/membership.ts';
import type { Links } from '../peers/links.ts';

export interface LastTransferParts<M> {
  readonly member: ReplicaContext<M>;
  readonly links: Uses<Links<M>, 'linkOf' | 'flush'>;
  readonly forwarding: Uses<Forwarding<M>, 'refuseAllFurther'>;
  readonly membership: Uses<Membership<M>, 'leadership'>;
}

/** How long to wait for the new leader. Its election takes a round trip and two syncs, and a failed one must not delay the shutdown. */
const newLeaderTimeoutMs = 100;

type Stage =
  | { readonly is: 'choosing' | 'electing'; readonly untilMs: number }
  | { readonly is: 'transferring'; readonly untilMs: number; readonly to: MemberId }
  | { readonly is: 'over' };

/**
 * The transfer of a leader that stops. The leader serves its followers until it has chosen a successor. If the transfer then fails, it
 * stops anyway, because the others replace a closed leader faster than it could try again.
 */
export class LastTransfer<M> {
  /** The time at which `proceed` must be called again. */
  dueMs: number = Number.POSITIVE_INFINITY;
  private readonly parts: LastTransferParts<M>;
  private readonly chooseUntilMs: number;
  private stage: Stage;

  /** The choice takes at most an election timeout, and ends by `chooseUntilMs`. */
  constructor(parts: LastTransferParts<M>, chooseUntilMs: number) {
    const { member, membership } = parts;
    this.parts = parts;
    this.chooseUntilMs = chooseUntilMs;
    this.stage = this.choosing(member.now() + membership.leadership.transfers.timeoutMs);
    member.keepServing(true);
  }

  /** Returns true once the member may close. Called once per turn. */
  proceed(now: number): boolean {
    const { member, links, membership } = this.parts;
    // If all members are stopped together, the target may disconnect before it is elected.
    if (this.stage.is === 'transferring' && member.leading && links.linkOf(this.stage.to) === undefined)
      this.stage = this.choosing(this.stage.untilMs);
    if (this.stage.is === 'choosing') {
      this.choose(now, now >= this.stage.untilMs);
      // This runs after the turn has flushed its links.
      links.flush();
    }
    if (this.stage.is === 'transferring' && !member.leading)
      this.stage = { is: 'electing', untilMs: now + scaledWaitMs(newLeaderTimeoutMs, member.protocols.core.electionTimeoutMs) };
    // Followers of older releases keep forwarding commands here until the new leader is known, and can retry only those that are refused.
    const isElected = this.stage.is === 'electing' && member.role?.leader !== undefined;
    if (this.stage.is === 'over' || isElected || now >= this.stage.untilMs) {
      this.stage = { is: 'over' };
      this.dueMs = Number.POSITIVE_INFINITY;
      return true;
    }
    this.dueMs = Math.min(this.stage.untilMs, this.stage.is === 'choosing' ? now + membership.leadership.pollMs : Infinity);
    return false;
  }

  /** Refuses all further commands of the followers. */
  endService(): void {
    const { member, forwarding } = this.parts;
    if (!member.servesFollowers) return;
    member.keepServing(false);
    forwarding.refuseAllFurther();
  }

  private choosing(untilMs: number): Stage {
    return { is: 'choosing', untilMs: Math.min(untilMs, this.chooseUntilMs) };
  }

  private choose(now: number, isLate: boolean): void {
    const { member, membership } = this.parts;
    const { successors, timeoutMs } = membership.leadership.transfers;
    const isPossible = member.leading && successors.candidates().length > 0;
    const to = isPossible ? (successors.choose(now) ?? (isLate ? successors.lastResort() : undefined)) : undefined;
    if (to === undefined && isPossible && !isLate) return;
    this.endService();
    this.stage = to === undefined ? { is: 'over' } : { is: 'transferring', to, untilMs: now + timeoutMs };
    if (to !== undefined) member.step({ type: 'transfer', to });
  }
}
