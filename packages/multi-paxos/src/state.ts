import { invariant, payloadBytes } from '@quorate/interface';
import type {
  Config,
  CoreLimits,
  EntryBatch,
  Index,
  JournalBatch,
  Lane,
  MemberId,
  SnapshotMeta,
  WriteNumber,
} from '@quorate/interface';
import type { QuorumSystem } from '@quorate/quorum';
import { gateOfThisTurn, queueSend, takeBatch } from '@quorate/replicated-log';
import type { LoggedConfig, NextBatch, ReadState, TurnState } from '@quorate/replicated-log';
import type { Ballot } from './ballot.ts';
import type { SlotLog } from './log/log.ts';
import type { ChosenRun, MultiPaxosMessage } from './messages.ts';
import type { MultiPaxosOptions } from './options.ts';
import type { Peer } from './replication/progress.ts';
import type { SlotRanges } from './log/slot-ranges.ts';
import type { Canvass, CatchUp, Instance, Loss, Phase1, QuorumReads } from './substates.ts';

/**
 * The proposer's phase: `idle` without a ballot, `preparing` in phase 1, and `steady` in phase 2, which lasts until the ballot is
 * pre-empted or abandoned.
 */
export type Phase = 'idle' | 'preparing' | 'steady';

/** The complete state of one member, which is proposer, acceptor and learner at once. */
export interface MultiPaxosState extends TurnState<MultiPaxosMessage> {
  readonly self: MemberId;
  readonly incarnation: number;
  readonly options: MultiPaxosOptions;
  readonly limits: CoreLimits;
  readonly random: () => number;

  // ── Acceptor, persistent: durable in the journal before any message that depends on it is sent ──
  /** The highest ballot promised. No lower ballot is accepted in any slot. Never decreases. */
  promised: Ballot;
  /**
   * The accepted values (votes), each with its ballot. A vote is replaced only by one with a higher ballot, and the log is never
   * truncated.
   */
  readonly log: SlotLog;
  /** The newest snapshot recorded in the journal. Its index never decreases. */
  snapshot: SnapshotMeta | undefined;

  // ── Journal writes ──
  readonly writesInFlight: WriteInFlight[];
  /** The size of the entries in those writes. */
  writingBytes: number;
  /**
   * The number of the write that contains the current promise. If `promiseChanged` is true, the next write will contain a newer
   * one.
   */
  promiseWrite: WriteNumber;
  promiseChanged: boolean;
  /**
   * The next journal write. `installs` is true if it installs a received snapshot, which covers slots that were never on this
   * disk.
   */
  readonly unwritten: NextBatch & { installs: boolean };
  /** The slots accepted in this turn. They are acknowledged once they are durable. */
  readonly pendingAccepted: { to: MemberId; ballot: Ballot; readonly slots: SlotRanges };

  // ── Learner ──
  /**
   * The highest slot up to which all values are chosen and stored here, in the log or the snapshot. Messages call it
   * `chosenUpTo`. Never decreases.
   */
  commitIndex: Index;
  /** True if a Chosen message with values arrived in this turn, so a learner must report its progress. */
  learnedNow: boolean;
  /** The slots that are chosen and stored here, but lie above a hole and so above the commit index. */
  readonly chosen: SlotRanges;
  /** The highest index that the replica has reported as applied. Never decreases. */
  appliedIndex: Index;
  readonly catchUp: CatchUp;

  // ── Membership ──
  /**
   * The configuration in effect at the log's base, followed by the chosen ones above it, in slot order. The last one is in
   * effect.
   */
  readonly configs: LoggedConfig[];
  /** Slots above the commit index that may hold a configuration. */
  configSlots: Index[];
  readonly instance: Instance;
  q1: QuorumSystem;
  q2: QuorumSystem;
  isVoter: boolean;
  /** The other members of the current configuration, sorted by id, and a map of the same objects. */
  peers: Peer[];
  readonly peerById: Map<MemberId, Peer>;

  // ── Proposer, volatile ──
  phase: Phase;
  /** Our own ballot, while the phase is `preparing` or `steady`. */
  ballot: Ballot;
  /** The highest ballot seen in any message. Never decreases. */
  seen: Ballot;
  /** The presumed leader, judging by heartbeats and Accepts, or 0 if it is unknown. Safety does not depend on it. */
  leader: MemberId;
  /** The reports of voters that have lost the leader, including our own. */
  readonly losses: Map<MemberId, Loss>;
  readonly canvass: Canvass;
  phase1: Phase1 | undefined;
  /** The first slot proposed under `ballot`. Every slot from here to just below `nextSlot` was proposed under it. */
  firstSlot: Index;
  nextSlot: Index;
  /** The highest slot in which an earlier ballot may have chosen a value. The leader is settled once it is applied. */
  settledSlot: Index;
  /** The slots that this member has durably accepted under `ballot`. */
  readonly ownAcked: SlotRanges;
  /** The payload bytes that are proposed but not yet committed. */
  openBytes: number;
  /** False when a slot may have been chosen since the last check, for example because an acceptor accepted it. */
  choiceChecked: boolean;
  /** The slot in which this leader proposed the bootstrap configuration, or 0. It prevents a second proposal. */
  genesisSlot: Index;
  /** When the next regular heartbeat is due, how many were sent, and after how many an unacknowledged Accept counts as lost. */
  readonly heartbeat: { deadline: number; count: number; readonly resendAfter: number };
  /**
   * The leadership transfer in progress: its target (0 if there is none), its deadline, and whether TakeOver was sent since the
   * last heartbeat.
   */
  readonly transfer: { target: MemberId; deadline: number; asked: boolean };
  /** The commit notices that acceptors have not been sent yet. */
  notices: ChosenRun[];
  lastFetch: number;
  readonly reads: ReadState;
  readonly quorumReads: QuorumReads;

  // ── Time ──
  /**
   * When this member starts an election unless it hears from a leader. Infinity on learners of the first instance, and on a
   * leader that has caught up.
   */
  electionDeadline: number;
  /** When the next Prepare retry is due. */
  prepareDeadline: number;
  /** The highest `fromSlot` that the owner of `promised` has requested. It rises while a long promise is being transferred. */
  promiseAskedFrom: Index;
  /** Since when this member has followed the current leader without interruption, or 0. */
  followedSince: number;
  /** The number of failed or pre-empted attempts to lead, which determines the election backoff. */
  attempts: number;

  // ── Snapshots ──
  /** The snapshot that the replica is currently pulling, if any. */
  receiving: { readonly peer: MemberId; readonly meta: SnapshotMeta } | undefined;
  /**
   * The logs and configurations that received snapshots replaced, oldest first. `metaAt` needs them until the replica has applied
   * the newest snapshot.
   */
  readonly replaced: {
    readonly log: Pick<SlotLog, 'base' | 'baseBallot' | 'runs'>;
    readonly configs: MultiPaxosState['configs'];
  }[];

  // ── Election timestamps, reported in `RoleChange` ──
  suspectedAt: number;
  electedAt: number;

  readonly counters: MultiPaxosCounters;
}

/** A journal write that is not durable yet. */
export interface WriteInFlight {
  readonly write: WriteNumber;
  readonly entries: readonly EntryBatch[];
  /** The lowest slot that the write contains: 0 if it installs a received snapshot, and Infinity if it contains no slots. */
  readonly lowest: Index;
  readonly since: number;
}

/** Counters for operators. The protocol does not read them. */
export interface MultiPaxosCounters {
  elections: number;
  preemptions: number;
  reproposed: number;
  holesFilled: number;
  learned: number;
  malformed: number;
  damagedReads: number;
  refusedReconfigurations: number;
  lateWakes: number;
  untaught: number;
}

/** Returns the current configuration: the newest one at or below the commit index. */
export function currentConfig(state: MultiPaxosState): Config {
  const newest = state.configs.at(-1);
  invariant(newest !== undefined, 'the list of configurations is never empty');
  return newest.config;
}

/**
 * Queues a message with entries to one member, or drops it if the link is down. If `gated` is true, it is held until this turn's
 * write is durable.
 */
export function sendEntries(
  state: MultiPaxosState,
  to: MemberId,
  lane: Lane,
  { message, entries, gated }: { message: MultiPaxosMessage; entries: readonly EntryBatch[]; gated: boolean },
): void {
  const link = state.links.get(to);
  if (link === undefined) return;
  queueSend(state.out, { links: [link], lane, gate: gated ? gateOfThisTurn : 0, message, entries });
}

/** Promises `ballot`, which is above the promise in force. It must be durable before another member hears of it. */
export function raisePromise(state: MultiPaxosState, ballot: Ballot): void {
  state.promised = ballot;
  state.promiseChanged = true;
}

/**
 * Takes this turn's journal batch, numbers it, and records which slots it will make durable. Returns undefined if nothing
 * changed.
 */
export function takeWrite(state: MultiPaxosState, promise: Uint8Array | undefined): JournalBatch | undefined {
  const batch = takeBatch(state.unwritten, promise, state.commitIndex);
  if (batch === undefined) return undefined;
  const write = ++state.writeNumber;
  const { entries } = batch;
  state.writesInFlight.push({ write, entries, lowest: state.unwritten.installs ? 0 : lowestSlot(entries), since: state.now });
  for (const written of entries) state.writingBytes += payloadBytes(written);
  state.unwritten.installs = false;
  if (promise === undefined) return batch;
  state.promiseWrite = write;
  state.promiseChanged = false;
  return batch;
}

function lowestSlot(entries: readonly EntryBatch[]): Index {
  let lowest = Number.POSITIVE_INFINITY;
  for (const { first } of entries) if (first < lowest) lowest = first;
  return lowest;
}
