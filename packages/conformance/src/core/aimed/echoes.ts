import type { CoreMember } from '../group/core-member.ts';
import type { Flight } from '../group/group.ts';

/**
 * Remembers the messages that have changed a member's role, so that they can arrive again in its later epochs. A core that does not
 * check the epoch of an answer is fooled only while it waits for the same kind of answer again, and a random delay rarely ends just then.
 */
export class Echoes<M> {
  private readonly decisive: Flight<M>[] = [];
  private delivered: Flight<M> | undefined;

  noteDelivery(flight: Flight<M>): void {
    this.delivered = flight;
  }

  /** Lets a member take its turn. Returns the messages to repeat, if it has written a vote, a promise or an epoch. */
  turn(member: CoreMember<M>): readonly Flight<M>[] {
    const { id, role, disk } = member;
    const { hardState } = disk.latest;
    member.turn();
    const due = disk.latest.hardState === hardState ? [] : this.decisive.filter(({ to }) => to === id);
    if (this.delivered?.to === id && member.role !== role) this.decisive.push(this.delivered);
    this.delivered = undefined;
    return due;
  }
}
