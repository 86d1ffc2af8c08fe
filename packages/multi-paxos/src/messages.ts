import type { Index, IndexRange, LeaseGrant, MemberId, SnapshotMeta } from '@quorate/interface';
import type { Ballot } from './ballot.ts';

/**
 * All messages between Multi-Paxos members. They are plain readonly objects, every number is a non-negative safe integer, and 0
 * means "none". Values are sent alongside the message, in `Send.entries`: the votes of a `promise`, the proposals of an `accept`,
 * and the chosen values of `chosen` and `learn-reply`.
 */
export type MultiPaxosMessage =
  | Prepare
  | Promised
  | Nack
  | Accept
  | Accepted
  | Chosen
  | Heartbeat
  | HeartbeatResponse
  | LearnRequest
  | LearnReply
  | HaveSnapshot
  | Learned
  | ReadRequest
  | ReadReply
  | ReadQuery
  | ReadQueryReply
  | TakeOver;

/** Phase 1a, for all slots from `fromSlot` on. It is sent only after the proposer's own promise is durable. */
export interface Prepare {
  readonly kind: 'prepare';
  readonly ballot: Ballot;
  readonly fromSlot: Index;
}

/**
 * Phase 1b: one chunk of a promise. It carries the sender's votes above `chosenUpTo` from `fromSlot` to `toSlot` (0 means no
 * upper bound), each with the ballot in which it was cast. The sender casts no lower vote after promising, so chunks from
 * different responses can be combined; the promise counts once they cover all slots.
 *
 * Slots below `trimmedBelow` are available only as a snapshot. If `paused` is true, the sender's window is full, and the proposer
 * must request the rest.
 */
export interface Promised {
  readonly kind: 'promise';
  readonly ballot: Ballot;
  readonly fromSlot: Index;
  readonly toSlot: Index;
  readonly chosenUpTo: Index;
  readonly trimmedBelow: Index;
  readonly paused: boolean;
}

/** Rejects `ballot`, because the sender has promised the higher ballot `promised`. A heartbeat is also rejected for one that it has only seen. */
export interface Nack {
  readonly kind: 'nack';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** Phase 2a: the entries are proposals under `ballot`, for any slots. `chosen` piggybacks commit notices. */
export interface Accept {
  readonly kind: 'accept';
  readonly ballot: Ballot;
  readonly chosen: readonly ChosenRun[];
}

/** Phase 2b: the sender has durably accepted the slots in `runs`. This implies nothing about slots before or between them. */
export interface Accepted {
  readonly kind: 'accepted';
  readonly ballot: Ballot;
  readonly runs: readonly IndexRange[];
}

/**
 * A range of slots that were chosen in `ballot`. The ballot matters because an acceptor's older vote may be for another value.
 */
export interface ChosenRun extends IndexRange {
  readonly ballot: Ballot;
}

/** Announces chosen slots. Acceptors get only `runs`, and learners get the values as entries. */
export interface Chosen {
  readonly kind: 'chosen';
  readonly runs: readonly ChosenRun[];
}

/**
 * The leader's heartbeat, which changes no promise. All slots up to `chosenUpTo` are chosen, and those from `chosenFrom` on were
 * chosen under `ballot`. `inContact` is true if a phase-2 quorum responded to the leader recently and its disk is not stalled.
 */
export interface Heartbeat {
  readonly kind: 'heartbeat';
  readonly ballot: Ballot;
  readonly chosenFrom: Index;
  readonly chosenUpTo: Index;
  readonly readRound: number;
  readonly inContact: boolean;
  /** True to request a lease grant. If it is absent, the leader holds no lease and releases all earlier grants. */
  readonly lease?: boolean;
}

/**
 * The response to a heartbeat. It proves that the sender had promised no ballot above `ballot` after read round `readRound`
 * began. `lastSlot` is the highest slot in which it has voted.
 */
export interface HeartbeatResponse {
  readonly kind: 'heartbeat-response';
  readonly ballot: Ballot;
  readonly readRound: number;
  readonly chosenUpTo: Index;
  readonly lastSlot: Index;
  readonly grant?: LeaseGrant;
}

/** Asks any member for the values chosen from `fromSlot` on. */
export interface LearnRequest {
  readonly kind: 'learn-request';
  readonly fromSlot: Index;
}

/**
 * The response to a LearnRequest. The entries are chosen values, with ballots at or above those in which they were chosen. There
 * are no entries if the sender cannot supply `fromSlot`.
 */
export interface LearnReply {
  readonly kind: 'learn-reply';
  readonly fromSlot: Index;
  readonly chosenUpTo: Index;
}

/** Says that the requested slots were compacted. The receiver's replica should pull this snapshot instead. */
export interface HaveSnapshot {
  readonly kind: 'have-snapshot';
  readonly meta: SnapshotMeta;
}

/**
 * Reports that the sender has all chosen values up to `chosenUpTo`. From a learner, this acknowledges values and opens its
 * window. From a voter, it reports the loss of the leader of ballot `lost`, or retracts that report if `lost` is absent. The
 * report is a field and not a message kind, because older members ignore unknown fields but reject unknown kinds.
 */
export interface Learned {
  readonly kind: 'learned';
  readonly chosenUpTo: Index;
  readonly lost?: Ballot;
}

/**
 * A follower asks the leader for a read point. A member never uses the same pair of `incarnation` and `context` for two requests.
 */
export interface ReadRequest {
  readonly kind: 'read-request';
  readonly incarnation: number;
  readonly context: number;
  /** The highest ballot that the sender has promised or seen. Without it, the leader confirms the read with a round of heartbeats. */
  readonly highest?: Ballot;
}

/**
 * The leader's response with the read point. If the sender is not, or is no longer, the leader, `confirmed` is false and `index`
 * is 0.
 */
export interface ReadReply {
  readonly kind: 'read-reply';
  readonly incarnation: number;
  readonly context: number;
  readonly confirmed: boolean;
  readonly index: Index;
  /** True if the leader served the read from its lease, without a read round. */
  readonly leased?: boolean;
}

/** Asks an acceptor for the highest slot it voted in, for a quorum read (Charapko et al. 2019). */
export interface ReadQuery {
  readonly kind: 'read-query';
  /**
   * True if this is a canvass (pre-vote) and not a read: the sender asks whether the receiver hears a leader. It reuses this
   * message so that older members respond too.
   */
  readonly canvass?: boolean;
  readonly incarnation: number;
  readonly context: number;
}

/** The response to a ReadQuery: the sender had accepted nothing above `lastSlot` when the query arrived. */
export interface ReadQueryReply {
  readonly kind: 'read-query-reply';
  /**
   * In response to a canvass: true if the sender hears a working leader. Absent if it does not, or if it runs an older version.
   */
  readonly hearsLeader?: boolean;
  readonly incarnation: number;
  readonly context: number;
  readonly lastSlot: Index;
}

/** Transfers leadership: the leader of `ballot` asks the receiver to prepare a higher ballot. */
export interface TakeOver {
  readonly kind: 'take-over';
  readonly ballot: Ballot;
}

/** Formats a message as one line for traces, without its entries. Not meant for the hot path. */
export function describeMessage(message: MultiPaxosMessage): string {
  switch (message.kind) {
    case 'prepare':
      return `prepare ${describeBallot(message.ballot)} from ${message.fromSlot}`;
    case 'promise': {
      const { ballot, fromSlot, toSlot, chosenUpTo, trimmedBelow } = message;
      const trimmed = trimmedBelow > 1 ? ` trimmed below ${trimmedBelow}` : '';
      return `promise ${describeBallot(ballot)} votes ${fromSlot}-${toSlot === 0 ? '' : toSlot} chosen up to ${chosenUpTo}${trimmed}`;
    }
    case 'nack':
      return `nack ${describeBallot(message.ballot)} promised ${describeBallot(message.promised)}`;
    case 'accept':
      return `accept ${describeBallot(message.ballot)}${describeChosen(message.chosen)}`;
    case 'accepted':
      return `accepted ${describeBallot(message.ballot)} ${message.runs.map(describeRange).join(' ')}`;
    case 'chosen':
      return `chosen${describeChosen(message.runs).replace(' chosen', '')}`;
    case 'heartbeat':
      return describeHeartbeat(message);
    case 'heartbeat-response':
      return `heartbeat-response ${describeBallot(message.ballot)} chosen up to ${message.chosenUpTo}${describeRound(message.readRound)}`;
    case 'learn-request':
      return `learn-request from ${message.fromSlot}`;
    case 'learn-reply':
      return `learn-reply from ${message.fromSlot} chosen up to ${message.chosenUpTo}`;
    case 'have-snapshot':
      return `have-snapshot at ${message.meta.index}`;
    case 'learned':
      return `learned up to ${message.chosenUpTo}${message.lost === undefined ? '' : ` lost ${describeBallot(message.lost)}`}`;
    case 'take-over':
      return `take-over ${describeBallot(message.ballot)}`;
    default:
      return describeRead(message);
  }
}

function describeHeartbeat({ ballot, chosenFrom, chosenUpTo, readRound, inContact }: Heartbeat): string {
  const own = chosenFrom <= chosenUpTo ? ` (from ${chosenFrom} in it)` : '';
  const contact = inContact ? '' : ' without contact';
  return `heartbeat ${describeBallot(ballot)} chosen up to ${chosenUpTo}${own}${describeRound(readRound)}${contact}`;
}

function describeRead(message: ReadRequest | ReadReply | ReadQuery | ReadQueryReply): string {
  const { kind, context } = message;
  if (kind === 'read-query' && message.canvass === true) return `canvass ${context}`;
  if (kind === 'read-query-reply' && message.hearsLeader === true) return `${kind} ${context} hears a leader`;
  if (kind === 'read-reply') return `${kind} ${context} ${message.confirmed ? `at ${message.index}` : 'refused'}`;
  return kind === 'read-query-reply' ? `${kind} ${context} last ${message.lastSlot}` : `${kind} ${context}`;
}

function describeRound(round: number): string {
  return round > 0 ? ` read ${round}` : '';
}

function describeChosen(runs: readonly ChosenRun[]): string {
  return runs.length === 0 ? '' : ` chosen ${runs.map((run) => `${describeRange(run)}@${describeBallot(run.ballot)}`).join(' ')}`;
}

function describeRange({ from, to }: IndexRange): string {
  return from === to ? String(from) : `${from}-${to}`;
}

function describeBallot({ round, owner }: { round: number; owner: MemberId }): string {
  return `${round}.${owner}`;
}
