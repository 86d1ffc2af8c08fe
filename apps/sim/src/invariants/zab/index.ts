import type { Observer } from '@quorate/simulator';
import type { RecordedGroup } from '../recorded-group.ts';
import { majorityHolds } from '../majority-holds.ts';
import { acknowledged } from './acknowledged.ts';
import { activationBarrier } from './activation-barrier.ts';
import { countedOnce } from './counted-once.ts';
import { epochsOnDisk } from './epochs-on-disk.ts';
import { initialHistory } from './initial-history.ts';
import { leadership } from './leadership.ts';
import { prefixConsistency } from './prefix-consistency.ts';
import { primaryOrder } from './primary-order.ts';
import { illegalMessages } from './illegal-messages.ts';

/** Returns the invariants that are specific to ZAB. */
export function zabInvariants({ ledger, configs }: RecordedGroup): readonly Observer[] {
  return [
    leadership(ledger),
    prefixConsistency(ledger),
    initialHistory(ledger),
    majorityHolds(ledger, configs),
    epochsOnDisk(ledger),
    countedOnce(ledger),
    activationBarrier(ledger, configs),
    primaryOrder(ledger),
    illegalMessages(ledger),
    acknowledged(ledger),
  ];
}
