import type { MemberId } from '@quorate/interface';
import type { MemberRecord, Observer } from '@quorate/simulator';

/**
 * Reports the elections of one group, and whether each completes a transfer. It sees only the inputs and effects of the core contract,
 * because trace events are optional and each core names its own.
 */
export function leaderChanges(elected: (leader: MemberRecord, isTransfer: boolean) => void): Observer {
  const leaders = new Set<MemberId>();
  let successor: MemberId | undefined;
  return {
    recovered: ({ id }) => void leaders.delete(id),
    transferring: (_leader, to) => void (successor = to),
    drained(member, { role }) {
      if (role === undefined) return;
      if (role.role !== 'leader') leaders.delete(member.id);
      else if (!leaders.has(member.id)) {
        leaders.add(member.id);
        elected(member, successor === member.id);
        successor = undefined;
      }
    },
  };
}
