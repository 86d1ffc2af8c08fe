import { at } from '@quorate/interface';
import type { MemberId } from '@quorate/interface';
import type { EnvelopeReader } from '../apply/envelope.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { waiterFlags, type Waiters } from './waiters.ts';

export type Call = Pick<EnvelopeReader, 'origin' | 'incarnation' | 'sequence'>;

const defaultTimeoutMs = 1000;

/**
 * Keeps a follower's mutations in order when one must be sent again, by go-back-N. The leader puts off all that the follower has sent after
 * that call. The follower waits until those calls have returned too, and then begins again with the oldest.
 */
export class CallOrder<M> {
  private readonly member: ReplicaContext<M>;
  /** On the leader: the newest call that was put off, for each follower that has not gone back yet. */
  private readonly newest = new Map<MemberId, Call>();
  /** On a follower: the end of the wait for its calls in flight, which a datagram transport may have lost. */
  private waitsUntilMs = 0;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  /** The leader's own calls need no note, because all of them have returned before a new chain of patches begins. */
  putOff({ origin, incarnation, sequence }: Call): void {
    if (origin !== this.member.options.self) this.newest.set(origin, { origin, incarnation, sequence });
  }

  /** True if a call must be put off too. If the earlier calls were abandoned, the follower goes back to this one. */
  wouldOvertake({ origin, incarnation, sequence }: Call): boolean {
    const newest = this.newest.get(origin);
    if (newest === undefined) return false;
    if (newest.incarnation === incarnation && sequence > newest.sequence) return true;
    this.newest.delete(origin);
    return false;
  }

  leaderChanged(): void {
    this.newest.clear();
    this.waitsUntilMs = 0;
  }

  /** Called when a call of this member is queued again. */
  returned(): void {
    this.waitsUntilMs = this.member.now() + (this.member.protocols.core.electionTimeoutMs ?? defaultTimeoutMs);
  }

  /** True while a follower must forward nothing, because more of its calls are about to return. */
  awaitsReturns(waiters: Waiters, now: number): boolean {
    if (now >= this.waitsUntilMs) return false;
    for (let sequence = waiters.lowest; sequence < waiters.next; sequence++)
      if (waiters.isDispatched(sequence) && (at(waiters.flags, sequence & waiters.mask) & waiterFlags.inDoubt) === 0) return true;
    this.waitsUntilMs = 0;
    return false;
  }
}
