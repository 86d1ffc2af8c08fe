import { invariant } from '@quorate/interface';
import type { Config, CoreLimits, Index, MemberId, SnapshotMeta } from '@quorate/interface';
import type { QuorumSystem } from '@quorate/quorum';
import type { EntryLog, LoggedConfig, ReadState, WrittenLog } from '@quorate/replicated-log';
import type { ElectionState } from './election.ts';
import type { FollowerState } from './follower.ts';
import type { ZabMessage } from './messages.ts';
import type { ZabOptions } from './options.ts';
import type { Peer } from './progress.ts';

/** The role of a member. A follower that does not vote is an observer. */
export type ServerRole = 'looking' | 'following' | 'leading';

/** The phase of a member (Zab §V). The only way back is through `election`. */
export type Phase = 'election' | 'discovery' | 'synchronization' | 'broadcast';

/** The whole state of one member, as in Zab's table of variables: what it means, whether it survives a restart, whether it may fall. */
export interface ZabState extends WrittenLog<ZabMessage> {
  readonly self: MemberId;
  readonly incarnation: number;
  /** See `CoreSetup.redials`. */
  readonly redials: boolean;
  readonly options: ZabOptions;
  readonly limits: CoreLimits;
  readonly random: () => number;

  // ── Persistent: in the journal before anything is said that rests on it ──
  /** f.p: the last epoch whose NEWEPOCH was accepted. Never falls. */
  acceptedEpoch: number;
  /** f.a: the last epoch whose NEWLEADER was accepted. Never falls; may be below the epoch of the last txn while a history is brought up. */
  currentEpoch: number;
  /** f.h, the history: zxids of all txns, payloads of recent ones. Only TRUNC and SNAP cut it, and never below the commit index. */
  readonly log: EntryLog;
  /** The newest snapshot that the journal marks. Its index never falls. */
  snapshot: SnapshotMeta | undefined;

  // ── Volatile, on all members ──
  role: ServerRole;
  phase: Phase;
  /** Applied by the replica, as it reports. Never falls. */
  appliedIndex: Index;
  /** Configurations in the history above the base, and before them the one in force at the base; rising. The newest committed one governs. */
  readonly configs: LoggedConfig[];
  /** Configurations up to here were told to be committed and active. */
  configsTold: Index;
  /** The newest configuration that is known to be committed, from this history or from a vote. Its id never falls. */
  active: Config;
  /** Majorities of the governing configuration, and whether this member counts in them. */
  quorum: QuorumSystem;
  isVoter: boolean;
  /** The other members of the governing configuration, in rising order, and the same by id. */
  peers: Peer[];
  readonly peerById: Map<MemberId, Peer>;
  /** Logs and configurations that received snapshots replaced, oldest first. Kept until this member has applied the newest snapshot. */
  readonly replaced: { readonly log: EntryLog; readonly configs: ZabState['configs'] }[];

  // ── Volatile, by role ──
  readonly election: ElectionState;
  readonly follower: FollowerState;
  /** On a leader: e', from NEWEPOCH on; 0 before. */
  newEpoch: number;
  /** The highest epoch of members that accepted a later one than ours and so cannot follow, and since when one of them waits; 0: nobody. */
  strandedEpoch: number;
  strandedSince: number;
  /** When a leader without an epoch gives up. */
  discoveryDeadline: number;
  /** Where the history ended when this leader's epoch began: committed as a whole by the quorum of ACK-LD; `settled` once it is applied. */
  initialLast: Index;
  heartbeatDeadline: number;
  /** When a leader looks next whether it still hears a quorum. */
  quorumDeadline: number;
  /** Acknowledged or durable indexes moved since commitment was last computed. */
  commitChecked: boolean;
  /** The counter of the epoch is used up: this leader leaves with the next drain. */
  rollsOver: boolean;
  /** To whom leadership is being handed; 0: nobody. Given up at the deadline. */
  transferTarget: MemberId;
  transferDeadline: number;
  /** The successor was named to the followers. */
  designated: boolean;
  /** The newest txn that the journal failed to read for a learner: a synchronisation from below it goes by a snapshot. 0: none. */
  damagedTo: Index;
  /** Numbers the fetches of this process life. */
  lastFetch: number;
  readonly reads: ReadState;

  // ── Milestones, for `RoleChange` ──
  suspectedAt: number;
  electedAt: number;
  readyAt: number;

  readonly counters: ZabCounters;
}

/** Counted for operators; nothing rests on them. */
export interface ZabCounters {
  elections: number;
  malformed: number;
  /** Messages that are illegal in the state that this member was in when they came (ShouldNotBeTriggered). */
  illegal: number;
  gaps: number;
  damagedReads: number;
  refusedReconfigurations: number;
  lateWakes: number;
}

/** The configuration in force: the newest that is committed. */
export function governing(state: ZabState): Config {
  const newest = state.configs.findLast(({ index }) => index <= state.commitIndex) ?? state.configs[0];
  invariant(newest !== undefined, 'a configuration is always in force');
  return newest.config;
}

/** The accepted epoch rises (f.p in the paper): this member no longer follows leaders that proposed a lower one. */
export function acceptEpoch(state: ZabState, epoch: number): void {
  invariant(epoch > state.acceptedEpoch, 'an epoch is accepted once');
  state.acceptedEpoch = epoch;
  state.hardStateChanged = true;
  if (state.tracing) state.out.trace.push({ event: 'epochAccepted', epoch });
}

/** f.a rises to f.p: the leader's history is ours. */
export function enterEpoch(state: ZabState, epoch: number): void {
  invariant(epoch >= state.currentEpoch, 'the current epoch never falls');
  invariant(epoch === state.acceptedEpoch, 'only the epoch that was accepted is entered');
  if (epoch === state.currentEpoch) return;
  state.currentEpoch = epoch;
  state.hardStateChanged = true;
}
