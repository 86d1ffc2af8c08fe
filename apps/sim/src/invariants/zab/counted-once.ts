import type { MemberId } from '@quorate/interface';
import type { Ledger, Observer } from '@quorate/simulator';

interface AckEpoch {
  readonly kind: string;
  readonly epoch: number;
  readonly counts: boolean;
}

/** A member's ACK-E for an epoch counts once, because otherwise two leaders could have the same epoch (Zab 1.0, discovery). */
export function countedOnce(ledger: Ledger): Observer {
  const given = new Map<MemberId, Map<number, string>>();
  return {
    drained(member, { sends, write }) {
      for (const { message, gate } of sends) {
        const { kind, epoch, counts } = message as AckEpoch;
        if (kind !== 'ack-epoch' || !counts) continue;
        const epochs = given.get(member.id) ?? new Map<number, string>();
        given.set(member.id, epochs);
        const life = `${member.lives}`;
        const before = epochs.get(epoch);
        // A new process may send it again: where its predecessor ended before the write was durable, the first ACK-E was never sent.
        if (before === life) ledger.violate('promises-kept', `member ${member.id} has its ACK-E of epoch ${epoch} counted twice`);
        // An ACK-E that has waited for a lease may find everything on the disk already.
        if (gate === 0 && (write !== undefined || member.pending.length > 0))
          ledger.violate('promises-kept', `member ${member.id} acknowledges epoch ${epoch} before it is durable`);
        epochs.set(epoch, life);
      }
    },
  };
}
