import type { MemberId } from '@quorate/interface';
import type { ConfigHistory, Ledger, Observer } from '@quorate/simulator';

interface Sent {
  readonly kind: string;
  readonly epoch: number;
}

/** No transaction of an epoch exists before a quorum has durably acknowledged its NEWLEADER (Zab 1.0, synchronisation). */
export function activationBarrier(ledger: Ledger, configs: Pick<ConfigHistory, 'votersAt'>): Observer {
  const begun = new Set<number>();
  /** For each epoch, its leader and the members that have acknowledged NEWLEADER (ACK-LD). */
  const accepted = new Map<number, Set<MemberId>>();
  const note = (epoch: number, member: MemberId): void => {
    const members = accepted.get(epoch) ?? new Set<MemberId>();
    members.add(member);
    accepted.set(epoch, members);
  };
  return {
    drained(member, { sends, role }) {
      if (role?.role === 'leader') note(role.epoch.round, member.id);
      for (const { message } of sends) {
        const { kind, epoch } = message as Sent;
        if (kind === 'ack-leader') note(epoch, member.id);
      }
    },
    appended(member, { entries }) {
      for (const { epoch, first } of entries) {
        // A revived group begins with committed transactions that none of its leaders has proposed.
        const isSeeded = first <= ledger.committedTo && ledger.committed[first] === undefined;
        if (isSeeded || begun.has(epoch.round)) continue;
        begun.add(epoch.round);
        const voters = configs.votersAt(first);
        const members = voters.filter((id) => accepted.get(epoch.round)?.has(id) === true).length;
        if (2 * members <= voters.length)
          ledger.violate(
            'history-first',
            `member ${member.id} logged transaction ${first} of epoch ${epoch.round}, although only ${members} of ${voters.length} voters have acknowledged NEWLEADER`,
          );
      }
    },
  };
}
