import type { Config, EntryBatch, Index, LinkId, MemberId, SnapshotMeta } from '@quorate/interface';
import type { ZabMessage } from './messages.ts';
import type { Zxid } from './zxid.ts';

// The types of the parts of `ZabState` that each belong to one role.

/** A vote for a leader, with the epoch and the last zxid of that member. */
export interface Vote {
  readonly leader: MemberId;
  readonly peerEpoch: number;
  readonly zxid: Zxid;
  /**
   * The uncommitted membership change in the candidate's history. Its voters take part in the election too, because discovery
   * needs a quorum of them.
   */
  readonly pending?: Config | undefined;
}

/**
 * The state of Fast Leader Election. It is not persisted: a vote promises nothing, and may change within a round. Safety comes
 * from the discovery phase.
 */
export interface ElectionState {
  /** The election round, which ZooKeeper calls the logical clock. It increases with every election. */
  round: number;
  vote: Vote;
  /** Our vote for ourselves, as of the start of the election. */
  ownVote: Vote;
  /** The votes of this round, by voter. */
  readonly received: Map<MemberId, Vote>;
  /** The votes of members that are already following or leading, from any round (ZooKeeper's `outofelection`). */
  readonly settled: Map<MemberId, { readonly leader: MemberId; readonly round: number; readonly state: number }>;
  /** When our vote is next resent, and the current resend backoff. */
  notifyDeadline: number;
  notifyWaitMs: number;
  /** The leader whose link has just ended, while a reconnect may still find it leading; otherwise 0. */
  redialled: MemberId;
  /** When the election ends unless a better vote arrives. Infinity while no quorum agrees with our vote. */
  finalizeDeadline: number;
  /** The candidates that won earlier rounds but established no epoch. This round ignores votes for them. */
  excluded: readonly MemberId[];
  /** When a round without exclusions begins, unless this one has ended. Infinity if nobody is excluded. */
  exclusionDeadline: number;
  /** The leader that the last election ended with, if this member voted for it; otherwise 0. */
  winner: MemberId;
  /** When `winner` won the first of its consecutive elections. */
  wonAt: number;
  /** True if a candidate has been excluded since the last broadcast phase. */
  isRetry: boolean;
}

/** A follower's or observer's session with its leader. All of this state ends with the link. */
export interface FollowerState {
  /** The leader, or 0 if there is none. */
  leader: MemberId;
  link: LinkId;
  stage: FollowerStage;
  /** When this member returns to the election unless it hears from its leader. */
  deadline: number;
  /**
   * The messages received after NEWLEADER, held until ACK-LD is queued (ZOOKEEPER-4685). The leader's window bounds their number.
   */
  held: HeldMessage[];
  /** The head of the pending queue: the first txn that the leader has not yet announced as committed. */
  pendingFrom: Index;
  /** The highest index acknowledged so far, first by ACK-LD and then by ACKs. */
  ackedTo: Index;
  /** True if a Stored message has to be sent to the leader. */
  storedPending: boolean;
  /** The snapshot that the replica is currently pulling, if any. */
  receiving: SnapshotMeta | undefined;
}

/**
 * The stages of a follower, in order:
 *
 * - `none`: has no leader.
 * - `connect`: waits for the link.
 * - `discovery`: has sent CEPOCH.
 * - `sync`: has sent ACK-E.
 * - `snap`: pulls a snapshot.
 * - `stream`: receives the history.
 * - `accepting`: has received NEWLEADER, and writes the history and the epoch.
 * - `accepted`: has sent ACK-LD.
 * - `active`: has received UPTODATE.
 */
export type FollowerStage = 'none' | 'connect' | 'discovery' | 'sync' | 'snap' | 'stream' | 'accepting' | 'accepted' | 'active';

/** A received message, with its txns, that has not been handled yet. */
export interface HeldMessage {
  readonly message: ZabMessage;
  readonly entries: readonly EntryBatch[];
}
