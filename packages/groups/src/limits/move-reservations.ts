import type { MemberId, MemoryUse } from '@quorate/interface';
import type { Replica } from '@quorate/replica';
import { addUse, lowerUse, memoryGateOf, noMemory } from '@quorate/replica/internal';
import type { DirectoryView } from '../directory/records.ts';
import type { GroupId } from '../identifiers.ts';

/** The memory that a group's leader asks for before it adds a replica. */
export interface Reservation {
  readonly group: GroupId;
  readonly member: MemberId;
  readonly use: MemoryUse;
  /** The ordinal of the leader's directory. An earlier copy may not show the move yet. */
  readonly ordinal: number;
}

/** The memory that a node has promised to groups which are moving to it. A reservation ends with its move, so no leader must release it. */
export class MoveReservations {
  private readonly directory: DirectoryView;
  private readonly replicas: ReadonlyMap<GroupId, Replica>;
  private readonly held = new Map<MemberId, Reservation>();

  constructor(directory: DirectoryView, replicas: ReadonlyMap<GroupId, Replica>) {
    this.directory = directory;
    this.replicas = replicas;
  }

  add(reservation: Reservation): void {
    this.held.set(reservation.member, reservation);
  }

  /** Returns the reserved memory that the new replicas do not use yet. */
  outstanding(except?: MemberId): MemoryUse {
    let sum = noMemory;
    for (const reservation of this.held.values()) {
      const { group, member, use } = reservation;
      const replica = this.replicas.get(group);
      const arrived = replica === undefined ? noMemory : lowerUse(use, memoryGateOf(replica).use);
      if (this.hasEnded(reservation)) this.held.delete(member);
      else if (member !== except) sum = addUse(sum, addUse(use, arrived, -1));
    }
    return sum;
  }

  private hasEnded({ group, member, ordinal }: Reservation): boolean {
    if (this.directory.ordinal < ordinal) return false;
    const record = this.directory.groups.get(group);
    if (record?.replicas.some((one) => one.member === member) !== true) return true;
    // A replica can become a voter as soon as it has stored its snapshot.
    return record.goal === undefined && this.replicas.get(group)?.status().snapshot.doing !== 'restoring';
  }
}
