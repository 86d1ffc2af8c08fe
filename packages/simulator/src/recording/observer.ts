import type { CoreStatus, Effects, Index, JournalBatch, MemberId, Recovered, Stamp, WriteNumber } from '@quorate/interface';
import type { ReplicaEvent } from '@quorate/replica';
import type { Action } from '../plan/action.ts';
import type { Ledger, MemberRecord } from './ledger.ts';

/**
 * Observes the calls between each replica and its core, storage and state machine, in order. An observer must not throw, because
 * the member would treat the exception as its own failure. It reports problems with `Ledger.violate`.
 */
export interface Observer {
  /** Called when a journal has been opened. `member` still describes what the journal should have recovered. */
  recovered?(member: MemberRecord, recovered: Recovered): void;
  appended?(member: MemberRecord, batch: JournalBatch, write: WriteNumber): void;
  /** The member's own disk reported all writes up to `write` as durable. */
  durable?(member: MemberRecord, write: WriteNumber): void;
  /** Called after each drain of the core. */
  drained?(member: MemberRecord, effects: Effects<unknown>, status: () => CoreStatus): void;
  /** Called when the core of a leader is told to transfer its leadership. */
  transferring?(member: MemberRecord, to: MemberId): void;
  /** Called when the member has committed the entries from `from` to `to`, inclusive. */
  committed?(member: MemberRecord, from: Index, to: Index): void;
  applied?(member: MemberRecord, command: Uint8Array, stamp: Stamp): void;
  /** A snapshot replaced the state of the state machine. */
  restored?(member: MemberRecord): void;
  event?(member: MemberRecord, event: ReplicaEvent): void;
  /** A fault of the plan took effect. */
  struck?(action: Action, target: MemberId): void;
  /**
   * Called when the cluster has been tested under a fault that has its own check, such as an overload with no other fault active.
   */
  borne?(action: Action): void;
  /** A group of a cluster of nodes has started its first member. Its events go to the observers of its own ledger. */
  groupAdded?(ledger: Ledger, name: string): void;
  /** The process has ended, as `end` describes. */
  ended?(member: MemberRecord, end: ProcessEnd): void;
}

/** How a process ended. With `exit` it ended by itself, and `code`, `text` and `exit` describe its fatal error. */
export interface ProcessEnd {
  readonly how: 'killed' | 'power-lost' | 'exit' | 'stopped';
  readonly code?: string;
  readonly text?: string;
  readonly exit?: number;
}
