import { invariant } from '@quorate/interface';
import type { Config, CoreLimits, Index, MemberId, SnapshotMeta } from '@quorate/interface';
import type { QuorumSystem, Tally } from '@quorate/quorum';
import type { EntryLog, LoggedConfig, ReadState, WrittenLog } from '@quorate/replicated-log';
import type { RaftMessage } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { Peer } from './progress.ts';

/** Raft's own roles. A learner is a follower that the configuration in force does not let vote. */
export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** The whole state of one member, as Raft's Figure 2: what it means, whether it survives a restart, whether it may fall. */
export interface RaftState extends WrittenLog<RaftMessage> {
  readonly self: MemberId;
  readonly incarnation: number;
  readonly options: RaftOptions;
  readonly limits: CoreLimits;
  readonly random: () => number;

  // ── Persistent: in the journal before anything is said that rests on it ──
  /** The latest term seen. Never falls. */
  currentTerm: number;
  /** The candidate that this member voted for in `currentTerm`; 0: none. Set once per term. */
  votedFor: MemberId;
  /** Terms of all entries, payloads of recent ones. Only conflicts with a leader cut it, and never below the commit index. */
  readonly log: EntryLog;
  /** The newest snapshot that the journal marks. Its index never falls. */
  snapshot: SnapshotMeta | undefined;

  // ── Volatile, on all members ──
  role: RaftRole;
  /** The leader of `currentTerm`; 0: unknown. */
  leader: MemberId;
  /** Applied by the replica, as it reports. Never falls. */
  appliedIndex: Index;
  /**
   * Configurations in the log above the base, and before them the one in force at the base; rising. The last governs (thesis §4.1),
   * committed or not.
   */
  readonly configs: LoggedConfig[];
  /** Commitment of configurations up to here was told. */
  configsTold: Index;
  /** Majorities of the governing configuration, and whether this member counts in them. */
  quorum: QuorumSystem;
  isVoter: boolean;
  /** The other members of the governing configuration, in rising order, and the same by id. */
  peers: Peer[];
  readonly peerById: Map<MemberId, Peer>;
  /** When this member campaigns if it hears nobody; Infinity on leaders and learners. */
  electionDeadline: number;
  /** When the leader of `currentTerm` was last heard. */
  leaderContactAt: number;
  /** The replica reported the leader as lost, and no leader was heard since. */
  leaderLost: boolean;
  /** The snapshot that the replica is pulling for us. */
  receiving: { readonly peer: MemberId; readonly meta: SnapshotMeta } | undefined;
  /** Logs and configurations that received snapshots replaced, oldest first. Kept until this member has applied the newest snapshot. */
  readonly replaced: { readonly log: EntryLog; readonly configs: RaftState['configs'] }[];
  /** An answer to the leader's appends is owed: everything up to `ackIndex` matches. */
  ackOwed: boolean;
  ackIndex: Index;

  // ── Volatile, on candidates ──
  tally: Tally | undefined;
  /** This candidacy was ordered by the leader (thesis §3.10). */
  transferCampaign: boolean;

  // ── Volatile, on leaders ──
  /** Index of the no-op that began this term; `settled` once it is applied. */
  termStart: Index;
  heartbeatDeadline: number;
  checkQuorumDeadline: number;
  /** Matching or durable indexes moved since commitment was last computed. */
  commitChecked: boolean;
  /** To whom leadership is being handed; 0: nobody. Given up at the deadline. */
  transferTarget: MemberId;
  transferDeadline: number;
  timeoutNowSent: boolean;
  /** Numbers the fetches of this process life. */
  lastFetch: number;
  readonly reads: ReadState;

  // ── Milestones, for `RoleChange` ──
  suspectedAt: number;
  electedAt: number;

  readonly counters: RaftCounters;
}

/** Counted for operators; nothing rests on them. */
export interface RaftCounters {
  elections: number;
  malformed: number;
  damagedReads: number;
  refusedReconfigurations: number;
  lateWakes: number;
}

/** The configuration in force: the newest in the log, committed or not. */
export function governing(state: RaftState): Config {
  const newest = state.configs.at(-1);
  invariant(newest !== undefined, 'a configuration is always in force');
  return newest.config;
}

/** Raises the term, which takes the vote back; never lowers it. */
export function raiseTerm(state: RaftState, term: number, votedFor: MemberId): void {
  invariant(term > state.currentTerm, 'terms rise');
  state.currentTerm = term;
  state.votedFor = votedFor;
  state.hardStateChanged = true;
  // The leader of the old term no longer needs its acknowledgement.
  state.ackOwed = false;
}
