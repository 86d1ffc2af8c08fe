import { invariant } from '@quorate/interface';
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
import type { Canvass } from './canvass.ts';
import type { CatchUp } from './catch-up.ts';
import type { Phase1 } from './election.ts';
import type { Instance } from './instances.ts';
import type { SlotLog } from './log.ts';
import type { Loss } from './lost-leader.ts';
import type { ChosenRun, MultiPaxosMessage } from './messages.ts';
import type { MultiPaxosOptions } from './options.ts';
import type { Peer } from './progress.ts';
import type { QuorumReads } from './quorum-reads.ts';
import type { SlotRanges } from './slot-ranges.ts';

/** The phase of a proposer's ballot: none, phase 1, or phase 2, which lasts until another proposer prepares a higher ballot. */
export type Phase = 'idle' | 'preparing' | 'steady';

/** The whole state of one member, who is proposer, acceptor and learner at once: what it means, whether it survives, whether it may fall. */
export interface MultiPaxosState extends TurnState<MultiPaxosMessage> {
  readonly self: MemberId;
  readonly incarnation: number;
  readonly options: MultiPaxosOptions;
  readonly limits: CoreLimits;
  readonly random: () => number;

  // ── Acceptor, persistent: in the journal before anything is said that rests on it ──
  /** The promise: nothing below it is accepted any more, in any slot. Never falls. */
  promised: Ballot;
  /** Votes, each with the ballot it was cast in. A slot is voted on again only in a higher ballot; nothing is ever cut. */
  readonly log: SlotLog;
  /** The newest snapshot that the journal marks. Its index never falls. */
  snapshot: SnapshotMeta | undefined;

  // ── What of it is durable, and what is still to be written ──
  readonly writesUnderWay: WriteUnderWay[];
  /** The batch that carries, or carried, the promise in force. `promiseChanged`: the next one will. */
  promiseWrite: WriteNumber;
  promiseChanged: boolean;
  /** `installs`: its mark stands for slots that this disk has not held, and not only for what is applied. */
  readonly unwritten: NextBatch & { installs: boolean };
  /** Accepted in this turn, to be said once durable. */
  readonly owed: { to: MemberId; ballot: Ballot; readonly slots: SlotRanges };

  // ── Learner ──
  /** `chosenUpTo`: every slot up to it is known chosen, and held here by value or in the snapshot. Never falls. */
  commitIndex: Index;
  /** A learner got values in this turn. */
  learnedNow: boolean;
  /** Known chosen and held, above the first that is not. */
  readonly chosen: SlotRanges;
  /** Applied by the replica, as it reports. Never falls. */
  appliedIndex: Index;
  readonly catchUp: CatchUp;

  // ── Membership ──
  /** Chosen configurations above the base, and before them the one in force at the base; rising. The last governs. */
  readonly configs: LoggedConfig[];
  /** Slots above the commit index that may hold a configuration. */
  configSlots: Index[];
  readonly instance: Instance;
  q1: QuorumSystem;
  q2: QuorumSystem;
  isVoter: boolean;
  /** The other members of the governing configuration, in rising order, and the same by id. */
  peers: Peer[];
  readonly peerById: Map<MemberId, Peer>;

  // ── Proposer, volatile ──
  phase: Phase;
  /** The own ballot, while preparing or steady. */
  ballot: Ballot;
  /** The highest ballot seen anywhere. Never falls. */
  seen: Ballot;
  /** The leader, as far as heartbeats and accepts tell; 0: unknown. A hint: safety does not depend on it. */
  leader: MemberId;
  /** The voters that said that they have lost a leader, this member included. */
  readonly losses: Map<MemberId, Loss>;
  readonly canvass: Canvass;
  phase1: Phase1 | undefined;
  /** The first slot proposed under `ballot`; every slot from here to `nextSlot` carries it. */
  firstSlot: Index;
  nextSlot: Index;
  /** Every slot up to it may hold what an earlier leader chose: `settled` once it is applied. */
  settledSlot: Index;
  /** Slots that this member accepted under `ballot`, durably. */
  readonly ownAcked: SlotRanges;
  /** Payload bytes proposed and not chosen. */
  openBytes: number;
  /** False when a slot may have been chosen since the last check, for example because an acceptor accepted it. */
  choiceChecked: boolean;
  /** The own vote in a configuration is under way: it is not proposed twice. */
  genesisSlot: Index;
  /** When the next regular heartbeat is due, how many there were, and how many may overtake an accept before it is taken for lost. */
  readonly heartbeat: { deadline: number; count: number; readonly patience: number };
  /** To whom leadership is being handed (0: nobody), until when, and whether it was asked since the last heartbeat. */
  readonly transfer: { target: MemberId; deadline: number; asked: boolean };
  /** Told to acceptors with the next accepts, or at the end of the turn. */
  notices: ChosenRun[];
  lastFetch: number;
  readonly reads: ReadState;
  readonly quorumReads: QuorumReads;

  // ── Time ──
  /** When this member prepares if it hears no leader; Infinity on learners of the first instance, and on leaders that lack nothing. */
  electionDeadline: number;
  /** When some acceptor is to be asked again for its promise. */
  prepareDeadline: number;
  /** The highest slot from which the owner of `promised` asked for votes: it rises while the promise gets through. */
  promiseAskedFrom: Index;
  /** Since when a leader has been followed without a break; 0: none is. */
  followedSince: number;
  /** Attempts that failed or were pre-empted: how far the next one backs off. */
  attempts: number;

  // ── Snapshots ──
  /** The snapshot that the replica is pulling for us. */
  receiving: { readonly peer: MemberId; readonly meta: SnapshotMeta } | undefined;
  /** Logs and configurations that received snapshots replaced, oldest first. Kept until this member has applied the newest snapshot. */
  readonly replaced: {
    readonly log: Pick<SlotLog, 'base' | 'baseBallot' | 'runs'>;
    readonly configs: MultiPaxosState['configs'];
  }[];

  // ── Milestones, for `RoleChange` ──
  suspectedAt: number;
  electedAt: number;

  readonly counters: MultiPaxosCounters;
}

/** One batch on its way to the disk. */
export interface WriteUnderWay {
  readonly write: WriteNumber;
  readonly entries: readonly EntryBatch[];
  /** The lowest slot that it writes; 0 with the mark of a snapshot that was received, Infinity where it writes none. */
  readonly lowest: Index;
  readonly since: number;
}

/** Counted for operators; nothing rests on them. */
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

/** The configuration in force: the newest that was chosen. */
export function governing(state: MultiPaxosState): Config {
  const newest = state.configs.at(-1);
  invariant(newest !== undefined, 'a configuration is always in force');
  return newest.config;
}

/** Queues a message with values beside it to one member, if its link is up. `gated`: it rests on state that is being written. */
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

/** Takes the turn's batch, numbers it, and notes which slots it will make durable; undefined where nothing changed. */
export function takeWrite(state: MultiPaxosState, promise: Uint8Array | undefined): JournalBatch | undefined {
  const batch = takeBatch(state.unwritten, promise, state.commitIndex);
  if (batch === undefined) return undefined;
  const write = ++state.writeNumber;
  const { entries } = batch;
  state.writesUnderWay.push({ write, entries, lowest: state.unwritten.installs ? 0 : lowestSlot(entries), since: state.now });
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
