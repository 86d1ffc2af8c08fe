import type { Config, Crc32, MemberId } from '@quorate/interface';
import type { Ledger } from '../recording/ledger.ts';
import type { Observer } from '../recording/observer.ts';
import { appliedDurably } from './applied-durably.ts';
import { ballotSafety } from './ballot-safety.ts';
import { configurationSafety } from './configuration-safety.ts';
import { exactlyOnce } from './exactly-once.ts';
import { hardState } from './hard-state.ts';
import { monotonicCounters } from './monotonic-counters.ts';
import { oneHistory } from './one-history.ts';
import { replicaEquality } from './replica-equality.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

/** What the invariants need to know about a group. */
export interface GroupFacts {
  readonly crc32: Crc32;
  readonly genesis: Config;
  readonly changesAtOnce: boolean | undefined;
  readonly isUnique: (command: Uint8Array) => boolean;
  /** The number of entries after which the results of `hashOf` are compared. */
  readonly hashEvery: number;
  readonly hashOf: (member: MemberId) => number;
}

/** Returns the invariants that hold within every consensus group, whatever its protocol. */
export function groupInvariants(ledger: Ledger, facts: GroupFacts): readonly Observer[] {
  return [
    stateMachineSafety(ledger, facts.crc32),
    appliedDurably(ledger),
    oneHistory(ledger),
    hardState(ledger),
    monotonicCounters(ledger),
    configurationSafety(ledger, facts.genesis, facts.changesAtOnce),
    ballotSafety(ledger),
    exactlyOnce(ledger, facts.crc32, facts.isUnique),
    replicaEquality(ledger, facts.hashEvery, facts.hashOf),
  ];
}
