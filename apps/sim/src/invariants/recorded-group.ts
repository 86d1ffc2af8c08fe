import type { ConfigHistory, Ledger } from '@quorate/simulator';

/** What a protocol's invariants observe: one consensus group. */
export interface RecordedGroup {
  readonly ledger: Ledger;
  readonly configs: ConfigHistory;
}
