import { invariant } from '@quorate/interface';
import type { Config, CoreLimits, Index, MemberId, SnapshotMeta } from '@quorate/interface';
import type { QuorumSystem, Tally } from '@quorate/quorum';
import type { EntryLog, LoggedConfig, ReadState, WrittenLog } from '@quorate/replicated-log';
import type { RaftMessage } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { Peer } from './replication/progress.ts';

/** Raft's roles. A learner is a follower that is not a voter in the current configuration. */
export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The complete state of one member, grouped as in Raft's Figure 2. */
export interface RaftState extends WrittenLog<RaftMessage> {
  readonly self: MemberId;
  readonly incarnation: number;
  readonly options: RaftOptions;
  readonly limits: CoreLimits;
  readonly random: () => number;

  // ── Persistent: durable in the journal before any message that depends on it is sent ──
  /** The latest term seen. Never decreases. */
  currentTerm: number;
  /** The candidate that this member voted for in `currentTerm`, or 0. Set at most once per term. */
  votedFor: MemberId;
  /**
   * The terms of all entries and the payloads of recent ones. It is truncated only on a conflict with the leader, and never at or
   * below the commit index.
   */
  readonly log: EntryLog;
  /** The newest snapshot recorded in the journal. Its index never decreases. */
  snapshot: SnapshotMeta | undefined;

  // ── Volatile, on all members ──
  role: RaftRole;
  /** The leader of `currentTerm`, or 0 if it is unknown. */
  leader: MemberId;
  /** The highest index that the replica has reported as applied. Never decreases. */
  appliedIndex: Index;
  /**
   * The configuration in effect at the log's base, followed by those in the log, in index order. The last one is in effect
   * whether or not it is committed (thesis §4.1).
   */
  readonly configs: LoggedConfig[];
  /** The index up to which configurations have been reported as committed. */
  configsReported: Index;
  /** The quorum system of the current configuration, and whether this member is a voter. */
  quorum: QuorumSystem;
  isVoter: boolean;
  /** The other members of the current configuration, sorted by id, and a map of the same objects. */
  peers: Peer[];
  readonly peerById: Map<MemberId, Peer>;
  /** When this member campaigns unless it hears from a leader. Infinity on leaders and learners. */
  electionDeadline: number;
  /** When a message from the leader of `currentTerm` last arrived. */
  leaderContactAt: number;
  /** True if the replica reported the leader as lost and no leader has been heard from since. */
  leaderLost: boolean;
  /** The latest term whose leader has said that it stepped down, or 0. Volatile. */
  resignedTerm: number;
  /** The snapshot that the replica is currently pulling, if any. */
  receiving: { readonly peer: MemberId; readonly meta: SnapshotMeta } | undefined;
  /**
   * The logs and configurations that received snapshots replaced, oldest first. `metaAt` needs them until the replica has applied
   * the newest snapshot.
   */
  readonly replaced: { readonly log: EntryLog; readonly configs: RaftState['configs'] }[];
  /** True if this turn's appends still have to be acknowledged. The log matches the leader's up to `ackIndex`. */
  ackPending: boolean;
  ackIndex: Index;

  // ── Volatile, on candidates ──
  tally: Tally | undefined;
  /** True if the leader requested this election with TimeoutNow (thesis §3.10). */
  transferCampaign: boolean;

  // ── Volatile, on leaders ──
  /** The index of the no-op that began this term. The leader is settled once it is applied. */
  termStart: Index;
  heartbeatDeadline: number;
  checkQuorumDeadline: number;
  /** False if a match index, the durable index or the quorum has changed since the commit index was last computed. */
  commitChecked: boolean;
  /** The target of the leadership transfer in progress, or 0. The transfer is aborted at `transferDeadline`. */
  transferTarget: MemberId;
  transferDeadline: number;
  timeoutNowSent: boolean;
  /** The id of the most recent journal read. */
  lastFetch: number;
  readonly reads: ReadState;

  // ── Election timestamps, reported in `RoleChange` ──
  suspectedAt: number;
  electedAt: number;

  readonly counters: RaftCounters;
}

/** Counters for operators. The protocol does not read them. */
export interface RaftCounters {
  elections: number;
  malformed: number;
  damagedReads: number;
  refusedReconfigurations: number;
  lateWakes: number;
}

/** Returns the current configuration: the newest in the log, committed or not. */
export function currentConfig(state: RaftState): Config {
  const newest = state.configs.at(-1);
  invariant(newest !== undefined, 'the list of configurations is never empty');
  return newest.config;
}

/** Moves to a higher term and replaces the vote. Both are persisted with the next write. */
export function raiseTerm(state: RaftState, term: number, votedFor: MemberId): void {
  invariant(term > state.currentTerm, 'the term only increases');
  state.currentTerm = term;
  state.votedFor = votedFor;
  state.hardStateChanged = true;
  // Drop any pending acknowledgement, because it was meant for the leader of the old term.
  state.ackPending = false;
}
