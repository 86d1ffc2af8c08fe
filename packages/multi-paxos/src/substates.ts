import type { EntryBatch, Index, MemberId } from '@quorate/interface';
import type { Ballot } from './ballot.ts';
import type { Prepare, TakeOver } from './messages.ts';
import type { SlotRanges } from './log/slot-ranges.ts';

// The types of the parts of `MultiPaxosState` that each belong to one mechanism.

/** The proposer's state during phase 1 of one ballot: the promises received so far, with their votes. Not persisted. */
export interface Phase1 {
  /** The first slot that the Prepare covers. All earlier slots are known here to be chosen. */
  readonly fromSlot: Index;
  readonly answers: Map<MemberId, PromiseState>;
  /** True once our own promise is durable. */
  ownDurable: boolean;
  /**
   * The highest slot up to which an incomplete promise has arrived without gaps. `reported` is the value last announced to the
   * other acceptors, and `reportAt` is the earliest time for the next announcement.
   */
  reached: Index;
  reported: Index;
  reportAt: number;
  /** Counts the signs of progress within single chunks. The reports add this count to `reached`, so that their slot keeps rising. */
  partialSteps: number;
  /**
   * When the newest chunk of a promise arrived. `leadAt` is when this member stops waiting for a better quorum and leads with the
   * promises it has, or Infinity if it is not waiting.
   */
  progressAt: number;
  leadAt: number;
}

/** One acceptor's promise, assembled from its chunks. */
export interface PromiseState {
  /** The slots that the received chunks cover. The range extends to Infinity once the last chunk has arrived. */
  readonly covered: SlotRanges;
  readonly votes: EntryBatch[];
  chosenUpTo: Index;
}

/** The state of the canvass (pre-vote), and when this member last heard from a leader that has a quorum. Not persisted. */
export interface Canvass {
  /** The id of the canvass in progress, or 0. */
  context: number;
  readonly agreeing: Set<MemberId>;
  leaderContactAt: number;
  /**
   * The ballot whose latest heartbeat reported that the leader has no quorum. Accepts of this ballot do not count as evidence of
   * a working leader.
   */
  cutOff: Ballot;
}

/** A voter's report that it has lost the leader of `ballot`. */
export interface Loss {
  readonly ballot: Ballot;
  readonly chosenUpTo: Index;
  /** When the report arrived. It expires after one election timeout, because the message that retracts it may be lost. */
  readonly at: number;
}

/** The state of catch-up: learning slots that are chosen elsewhere but missing here. Not persisted. */
export interface CatchUp {
  /** The highest slot that another member has reported as chosen, and that member. */
  known: Index;
  source: MemberId;
  /**
   * Since when slots have been missing without any progress. Infinity if nothing is missing, or the commit index has just
   * advanced.
   */
  gapSince: number;
  /** When the outstanding LearnRequest was sent, or Infinity if there is none. */
  askedAt: number;
  tries: number;
  /** No LearnRequest is sent before this time, because the missing slots seem to be arriving. */
  waitUntil: number;
  /** The highest index of a snapshot whose transfer failed. */
  failedPullIndex: Index;
  /** When to send the next keep-alive to the source of the snapshot that is being pulled. */
  keepAliveAt: number;
}

/**
 * The Paxos instance in which this member takes part. Each membership change (stop-sign) ends one instance, and the current one
 * follows the last committed stop-sign.
 */
export interface Instance {
  number: number;
  /** True while the bootstrap configuration, which is in no log, is in effect. */
  isGenesis: boolean;
  /** On the leader: true once a stop-sign is proposed. Nothing may be proposed after it in this instance. */
  isStopping: boolean;
  /** The newest Prepare or TakeOver for a later instance. It is handled once this member has caught up to that instance. */
  early: { readonly from: MemberId; readonly message: Prepare | TakeOver } | undefined;
}

/**
 * The state of leaderless quorum reads (Charapko et al. 2019). The reader asks a phase-1 quorum for the highest slots voted in.
 * That quorum intersects every phase-2 quorum, so every slot chosen before the query is at or below the highest response. Not
 * persisted.
 */
export interface QuorumReads {
  /** The reads that are not in a round yet. */
  gathered: number[];
  /** The rounds in progress, oldest first. */
  rounds: QuorumRound[];
  lastContext: number;
}

/** One query to the acceptors, which serves all reads that were waiting when it began. */
export interface QuorumRound {
  readonly context: number;
  readonly reads: readonly number[];
  readonly answers: Map<MemberId, Index>;
  /** The read point: the highest slot that the quorum has voted in. Valid once `found` is true. */
  point: Index;
  found: boolean;
  readonly begunAt: number;
  askedAt: number;
}
