import { invariant } from '@quorate/interface';
import type { Index, LinkId, MemberId, SnapshotMeta } from '@quorate/interface';
import { resetInflight } from '@quorate/replicated-log';
import { createSentReplies } from '../catch-up/sent-replies.ts';
import type { SentReplies } from '../catch-up/sent-replies.ts';
import { addRange, clearRanges, createRanges } from '../log/slot-ranges.ts';
import type { SlotRanges } from '../log/slot-ranges.ts';

/** This member's state for one peer: its replication progress and the messages in flight to it. */
export interface Peer {
  readonly id: MemberId;
  /** The current link to the peer, or 0 if it is disconnected. */
  link: LinkId;
  /** True for an acceptor. Otherwise the peer is a learner, which receives only chosen values. */
  isVoter: boolean;
  /** When any message from the peer last arrived, in monotonic milliseconds. */
  lastContactAt: number;
  /** Until then, earlier messages to the peer count as waiting for a slow link, and are not sent again. */
  sendingUntil: number;
  /** The first slot of our unanswered LearnRequest to the peer, or 0. */
  learnAskedFrom: Index;

  // ── As leader ──
  /** When the peer last responded to our ballot. Its own requests do not count, because they also arrive if it cannot hear us. */
  respondedAt: number;
  /**
   * The replication state. In `stream`, Accepts are pipelined. In `probe`, the peer has stopped making progress and gets one
   * Accept per heartbeat.
   */
  mode: 'stream' | 'probe';
  /** The next slot to send. Earlier slots were either sent or are left to catch-up. */
  next: Index;
  /** The slots above the commit index that the peer has accepted under our ballot. */
  readonly acked: SlotRanges;
  /** The slots to retransmit, because their Accept seems lost. */
  readonly resend: SlotRanges;
  /** The unacknowledged Accepts, oldest first. */
  readonly inflight: Inflight;
  /** In the probe state: true if the single probing Accept may be sent. */
  probePending: boolean;
  /** True if an Accepted has arrived since the last check for lost messages. */
  progressed: boolean;
  /** True if a regular heartbeat is unanswered. Its response triggers the check for lost messages. */
  checkDue: boolean;
  /** The newest read round that the peer has confirmed. */
  readAck: number;
  /** For a learner: the slot up to which it has reported all values, or -1 before its first report. */
  learnedUpTo: Index;
  /** The `chosenUpTo` of the peer's last heartbeat response. Used only for the status. */
  reportedUpTo: Index;

  // ── As candidate ──
  /** True if a Prepare has to be sent to this peer. */
  preparePending: boolean;
  /** When the Prepare is retried unless a chunk of the promise arrives first, and the current retry backoff. */
  prepareAgainAt: number;
  prepareWaitMs: number;
  /** The `chosenUpTo` of the peer's newest promise. */
  claimed: Index;
  /** The first slot that the peer reported as chosen but failed to supply while this member led, or 0. */
  unsuppliedSlot: Index;

  // ── As catch-up source ──
  /** The id of the journal read in progress for this peer (0 if there is none) and its first slot. */
  fetch: number;
  fetchFrom: Index;
  /** The oldest large LearnReply in flight on this link: its first slot, when it was sent, and for how long it is not sent again. */
  largeReply: { readonly fromSlot: Index; readonly at: number; readonly waitMs: number } | undefined;
  sentReplies: SentReplies;
  /**
   * The snapshot offered to this peer, until the peer is known to be past it. Until then the slots right after the snapshot are
   * not compacted.
   */
  offered: SnapshotMeta | undefined;
}

/**
 * The flow control window: a ring buffer with the first slot, last slot, size and heartbeat number of each unacknowledged Accept.
 * Both messages and bytes are limited.
 */
export interface Inflight {
  readonly froms: Float64Array;
  readonly tos: Float64Array;
  readonly sizes: Float64Array;
  readonly beats: Float64Array;
  head: number;
  count: number;
  bytes: number;
}

/** The slots that one message carries. */
export interface SentSlots {
  readonly from: Index;
  readonly to: Index;
  readonly bytes: number;
}

/** Creates the initial state for a peer. */
export function createPeer(id: MemberId, link: LinkId, windowMessages: number, now: number): Peer {
  const slots = Math.max(1, windowMessages);
  const ring = (): Float64Array => new Float64Array(slots);
  return {
    id,
    link,
    isVoter: true,
    lastContactAt: now,
    sendingUntil: 0,
    learnAskedFrom: 0,
    respondedAt: now,
    mode: 'stream',
    next: 1,
    acked: createRanges(),
    resend: createRanges(),
    inflight: { froms: ring(), tos: ring(), sizes: ring(), beats: ring(), head: 0, count: 0, bytes: 0 },
    probePending: false,
    progressed: false,
    checkDue: false,
    readAck: 0,
    learnedUpTo: -1,
    reportedUpTo: 0,
    preparePending: false,
    prepareAgainAt: 0,
    prepareWaitMs: 0,
    claimed: 0,
    unsuppliedSlot: 0,
    fetch: 0,
    fetchFrom: 0,
    largeReply: undefined,
    sentReplies: createSentReplies(),
    offered: undefined,
  };
}

/** Resets the peer's acknowledged slots and its window, when a ballot begins or ends. */
export function resetPeer(peer: Peer, next: Index): void {
  clearRanges(peer.acked);
  peer.readAck = 0;
  peer.checkDue = false;
  peer.learnedUpTo = -1;
  becomeStream(peer, next);
}

/** Enters the stream state, in which Accepts are pipelined from `next` on. */
export function becomeStream(peer: Peer, next: Index): void {
  peer.mode = 'stream';
  peer.next = next;
  peer.probePending = false;
  peer.progressed = false;
  clearRanges(peer.resend);
  resetInflight(peer.inflight);
}

/**
 * Enters the probe state, because the peer acknowledges nothing. It gets at most one Accept per heartbeat, and later catches up
 * on what was chosen meanwhile.
 */
export function becomeProbe(peer: Peer): void {
  peer.mode = 'probe';
  peer.probePending = true;
  clearRanges(peer.resend);
  resetInflight(peer.inflight);
}

/** Records an Accept that was sent after heartbeat number `beat`. */
export function addInflight(inflight: Inflight, { from, to, bytes }: SentSlots, beat: number): void {
  const slots = inflight.tos.length;
  invariant(inflight.count < slots, 'a message is sent only if the window has room');
  const i = (inflight.head + inflight.count) % slots;
  inflight.froms[i] = from;
  inflight.tos[i] = to;
  inflight.sizes[i] = bytes;
  inflight.beats[i] = beat;
  inflight.count++;
  inflight.bytes += bytes;
}

/** Frees the Accepts that lie entirely within the acknowledged slots [from, to]. Acknowledgements may arrive in any order. */
export function releaseInflight(inflight: Inflight, from: Index, to: Index): void {
  const { froms, tos, sizes } = inflight;
  let open = to - from + 1;
  for (let n = 0; n < inflight.count && open > 0; n++) {
    const i = (inflight.head + n) % tos.length;
    const last = numberAt(tos, i);
    if (last === 0 || last > to || numberAt(froms, i) < from) continue;
    open -= last - numberAt(froms, i) + 1;
    inflight.bytes -= numberAt(sizes, i);
    tos[i] = 0;
  }
  popAnswered(inflight);
}

/** Treats unacknowledged Accepts from before heartbeat number `beat` as lost, and adds their slots to `lost`. */
export function takeLost(inflight: Inflight, beat: number, lost: SlotRanges): void {
  const { froms, tos, sizes, beats } = inflight;
  for (let n = 0; n < inflight.count; n++) {
    const i = (inflight.head + n) % tos.length;
    if (numberAt(tos, i) === 0 || numberAt(beats, i) >= beat) continue;
    addRange(lost, numberAt(froms, i), numberAt(tos, i));
    inflight.bytes -= numberAt(sizes, i);
    tos[i] = 0;
  }
  popAnswered(inflight);
}

// An acknowledged Accept stays in the ring until it is the oldest. Until then it counts against the message limit, but not the
// byte limit.
function popAnswered(inflight: Inflight): void {
  while (inflight.count > 0 && numberAt(inflight.tos, inflight.head) === 0) {
    inflight.head = (inflight.head + 1) % inflight.tos.length;
    inflight.count--;
  }
}

// A private copy of `at` for one array type. V8 inlines an element read that sees only one kind of array, and the shared `at`
// sees all kinds.
function numberAt(ring: Float64Array, i: number): number {
  const value = ring[i];
  invariant(value !== undefined, 'the position is inside the ring buffer');
  return value;
}
