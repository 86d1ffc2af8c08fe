import { frameKinds, LaneQueues, placeholderPayload, type FrameKind, type LinkHost, type QueuedFrame } from '@quorate/links';
import { frameHeadBytes } from './frame-format.ts';
import { encodeFrames, readFrames, readHead } from './message.ts';
import { MessageFiller } from './message-filler.ts';
import type { Socket } from './network.ts';

// The flow control window: the maximum number of unacknowledged bytes. ZeroMQ's own limits count messages of any size, and it
// does not expose its queue length, so each end acknowledges what it has received. The window bounds the delay of a heartbeat,
// and the memory used for a peer that does not read.
const minWindowBytes = 1_048_576;
// A long, wide link needs more. The window is sized so that the acknowledgement of a full one takes three times as long as the
// quickest did, but no longer than `maxWindowMs`. A link that acknowledges within `longMs` keeps the smallest window.
const maxWindowBytes = 16 * minWindowBytes;
const [longMs, maxWindowMs] = [20, 1000];
// Acknowledgements are piggybacked on other messages. After this many unacknowledged bytes, one is sent on its own.
const acknowledgeBytes = minWindowBytes / 4;
// The retry delay when ZeroMQ's queue is full, which happens if it holds a thousand tiny messages for a peer that has stopped
// reading.
const retryMs = 5;

const none: readonly QueuedFrame[] = [];
const ping: QueuedFrame = { kind: frameKinds.ping, chunks: [placeholderPayload], length: 1 };

/**
 * The messages of one connection, in both directions. ZeroMQ silently loses messages when a queue is full or a connection is
 * re-established. Every message contains its position, so that the receiver notices the first one after a loss, and any that arrives twice.
 */
export class MessageStream {
  socket!: Socket;
  /** The monotonic time at which the socket accepted the last message. */
  sentMs: number;
  private readonly host: LinkHost;
  private readonly maxFrameBytes: number;
  private readonly queue = new LaneQueues(frameHeadBytes);
  private readonly filler = new MessageFiller();
  private finalFrame: QueuedFrame | undefined;
  // The message that the socket was given and has not accepted yet.
  private pending: Uint8Array | undefined;
  private retry: { cancel(): void } | undefined;
  private stopped = false;
  /** True while frames wait that the owner has flushed. Other frames wait for the next flush, so that they share a message. */
  private isFlushing = false;
  // Byte positions modulo 2^32: how far we have sent, the peer has acknowledged, we have received, and we have acknowledged.
  private sentTo = 0;
  private peerAcknowledgedTo = 0;
  private receivedTo = 0;
  private acknowledgedTo = 0;
  private windowBytes = minWindowBytes;
  /** The last time that the window filled, until its bytes are acknowledged. */
  private filled: { readonly from: number; readonly bytes: number; readonly atMs: number } | undefined;
  private shortestMs = Number.POSITIVE_INFINITY;

  constructor(host: LinkHost, maxFrameBytes: number) {
    this.host = host;
    this.maxFrameBytes = maxFrameBytes;
    this.sentMs = host.monotonicMs();
  }

  /** Bytes that ZeroMQ has not accepted yet. */
  get queuedBytes(): number {
    return this.queue.bytes + (this.pending?.length ?? 0);
  }

  /** `lane`: 0 control, 1 log, 2 bulk. */
  push(lane: number, frame: QueuedFrame): void {
    this.queue.push(lane, frame);
  }

  /** Drops all queued frames. */
  clear(): void {
    this.queue.clear();
  }

  /** Sets the last frame, which is sent once the queue is empty. */
  setFinalFrame(kind: FrameKind, payload: Uint8Array): void {
    this.finalFrame = { kind, chunks: [payload], length: payload.length };
  }

  /** Stops sending permanently and drops all queued frames. */
  stop(): void {
    this.stopped = true;
    this.retry?.cancel();
    this.queue.clear();
    this.pending = undefined;
  }

  /** Sends all queued frames, as soon as there is room for them. */
  flush(): void {
    this.isFlushing = true;
    this.proceed();
  }

  /** Sends the next message, if there are flushed frames or an acknowledgement to send, and room for them. */
  proceed(): void {
    if (this.stopped || this.pending !== undefined) return;
    const bytes = distance(this.peerAcknowledgedTo, this.sentTo);
    const hasRoom = bytes < this.windowBytes || this.isLast;
    if (!hasRoom) this.filled ??= { from: this.peerAcknowledgedTo, bytes, atMs: this.host.monotonicMs() };
    const frames = this.isFlushing && hasRoom ? this.next() : none;
    this.isFlushing &&= this.queue.bytes > 0 || this.finalFrame !== undefined;
    // An acknowledgement does not wait for the window: if the windows of both ends were full, nothing else could open them.
    if (frames.length > 0 || distance(this.acknowledgedTo, this.receivedTo) >= acknowledgeBytes) this.post(frames);
  }

  /** Sends a ping, even if the window is full, unless a message is being sent. */
  probe(): void {
    if (!this.stopped && this.pending === undefined) this.post([ping]);
  }

  /** Called when the socket has accepted the pending message, or is full. */
  sent(taken: boolean): void {
    const { pending } = this;
    if (pending === undefined || this.stopped) return;
    if (taken) {
      this.pending = undefined;
      this.sentMs = this.host.monotonicMs();
      this.proceed();
    } else {
      this.retry = this.host.after(retryMs, () => this.socket.send(pending));
    }
  }

  /** Passes the frames of a received message to `sink`. Returns `E_NAME: text` if the message is malformed or out of sequence. */
  take(message: Uint8Array, sink: (kind: number, payload: Uint8Array) => boolean): string | undefined {
    const head = readHead(message, this.host.crc32);
    if (typeof head === 'string') return head;
    if (head.position !== this.receivedTo) return gapError(this.receivedTo, head.position);
    const newlyAcknowledged = distance(this.peerAcknowledgedTo, head.acknowledged);
    if (newlyAcknowledged > distance(this.peerAcknowledgedTo, this.sentTo)) return aheadError(head.acknowledged, this.sentTo);
    this.peerAcknowledgedTo = head.acknowledged;
    this.resizeWindow();
    this.receivedTo = (this.receivedTo + message.length) >>> 0;
    return readFrames(message, this.maxFrameBytes, sink);
  }

  private resizeWindow(): void {
    const { filled } = this;
    // The peer does not acknowledge the last bytes until more follow.
    if (filled === undefined || distance(filled.from, this.peerAcknowledgedTo) <= filled.bytes - acknowledgeBytes) return;
    this.filled = undefined;
    const tookMs = this.host.monotonicMs() - filled.atMs;
    this.shortestMs = Math.min(this.shortestMs, tookMs);
    const factor = this.shortestMs < longMs ? 0 : Math.min(3 * this.shortestMs, maxWindowMs) / tookMs;
    this.windowBytes = Math.max(minWindowBytes, Math.min(maxWindowBytes, factor * this.windowBytes));
  }

  /** True if only the final frame remains. That frame ignores the window, which would never open if the peer does not read. */
  private get isLast(): boolean {
    return this.finalFrame !== undefined && this.queue.bytes === 0;
  }

  private next(): readonly QueuedFrame[] {
    if (this.queue.bytes > 0) return this.filler.take(this.queue);
    if (this.finalFrame === undefined) return none;
    const frames = [this.finalFrame];
    this.finalFrame = undefined;
    return frames;
  }

  private post(frames: readonly QueuedFrame[]): void {
    const message = encodeFrames(frames, { position: this.sentTo, acknowledged: this.receivedTo }, this.host);
    this.sentTo = (this.sentTo + message.length) >>> 0;
    this.acknowledgedTo = this.receivedTo;
    this.pending = message;
    this.socket.send(message);
  }
}

/** The distance from one position to a later one, modulo 2^32. */
function distance(from: number, to: number): number {
  return (to - from) >>> 0;
}

function gapError(expected: number, got: number): string {
  return `E_GAP: a message was lost or duplicated (position, got=${got}, expected=${expected}). The link is closed and will reconnect.`;
}

function aheadError(got: number, sent: number): string {
  return `E_GAP: the other end acknowledged bytes that were never sent (got=${got}, sent=${sent}). The link is closed and will reconnect.`;
}
