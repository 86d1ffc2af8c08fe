import type { Host, LinkId, Transport } from '@quorate/interface';
import { encodeHeader, flags, fragmentType, type Stamp } from './format.ts';
import { SendWindow } from './send-window.ts';

/** A link that has sent less than a fragment in this time has paused. */
const pauseMs = 1000;

interface Queued {
  readonly chunks: readonly Uint8Array[];
  /** The bytes that have not left, which begin at `offset` in the chunk number `chunk`. */
  left: number;
  chunk: number;
  offset: number;
  next: Queued | undefined;
}

interface LaneState {
  readonly name: 'log' | 'bulk';
  head: Queued | undefined;
  tail: Queued | undefined;
  /** The bytes that have left since the last fragment, and since the last request for a receipt. */
  unstamped: number;
  unasked: number;
}

/** Sends the log and bulk frames of one link within a window, and cuts large frames into fragments. */
export class PacedSender {
  /** The bytes that wait for the window. */
  queuedBytes = 0;
  private readonly transport: Pick<Transport, 'send'>;
  private readonly link: LinkId;
  private readonly host: Pick<Host, 'monotonicMs'>;
  private readonly window = new SendWindow();
  private readonly log = newLane('log');
  private readonly bulk = newLane('bulk');
  private inFlight = 0;
  private stampedMs = Number.NEGATIVE_INFINITY;
  /** Positive if the bulk lane is next. While both lanes wait, it gets a third of the bytes. */
  private bulkCredit = 0;

  constructor(transport: Pick<Transport, 'send'>, link: LinkId, host: Pick<Host, 'monotonicMs'>) {
    this.transport = transport;
    this.link = link;
    this.host = host;
  }

  /** The bytes that could leave at once. Negative if frames wait, or the window has shrunk. */
  get roomBytes(): number {
    return this.window.bytes - this.inFlight - this.queuedBytes;
  }

  /** The largest frame that is not cut. */
  get fragmentBytes(): number {
    return this.window.fragmentBytes;
  }

  /** Returns false if the transport has said that the link is closed. */
  send(name: 'log' | 'bulk', chunks: readonly Uint8Array[]): boolean {
    const lane = name === 'log' ? this.log : this.bulk;
    let bytes = 0;
    for (let i = 0; i < chunks.length; i++) bytes += (chunks[i] as Uint8Array).length;
    if (this.inFlight < this.window.bytes && bytes <= this.window.fragmentBytes) return this.sendWhole(lane, chunks, bytes);
    // An empty fragment ahead of a burst gives both ends the delay of the empty link.
    if (this.queuedBytes === 0 && this.host.monotonicMs() - this.stampedMs > pauseMs) this.sendEmpty(lane, flags.asks);
    const queued: Queued = { chunks, left: bytes, chunk: 0, offset: 0, next: undefined };
    if (lane.tail === undefined) lane.head = queued;
    else lane.tail.next = queued;
    lane.tail = queued;
    this.queuedBytes += bytes;
    this.fillWindow();
    return true;
  }

  /** Takes a receipt. Returns false if the receipt confirms bytes that were never sent. */
  confirm(stamp: Stamp, nowMs: number): boolean {
    if (stamp.bytes > this.inFlight) return false;
    this.inFlight -= stamp.bytes;
    this.window.measure(stamp, nowMs, this.queuedBytes > 0);
    this.fillWindow();
    return true;
  }

  /** Passes all frames to the transport, which is about to close. */
  sendAll(): void {
    while (this.queuedBytes > 0) this.sendNext();
  }

  /** Afterwards either no frame waits or the window is full, so `send` cannot overtake the queue. */
  private fillWindow(): void {
    while (this.queuedBytes > 0 && this.inFlight < this.window.bytes) this.sendNext();
    if (this.queuedBytes === 0) return;
    // The window may have shrunk below the bytes for which no receipt is due.
    for (const lane of [this.log, this.bulk]) if (4 * lane.unasked >= this.window.bytes) this.sendEmpty(lane, flags.asks);
  }

  private sendNext(): void {
    const { log, bulk } = this;
    const isContended = log.head !== undefined && bulk.head !== undefined;
    const lane = log.head === undefined || (isContended && this.bulkCredit > 0) ? bulk : log;
    const queued = lane.head as Queued;
    const bytes = Math.min(queued.left, this.window.fragmentBytes);
    if (isContended) this.bulkCredit += lane === log ? bytes : -2 * bytes;
    this.queuedBytes -= bytes;
    queued.left -= bytes;
    if (queued.left === 0) lane.head = queued.next;
    if (lane.head === undefined) lane.tail = undefined;
    if (queued.left + queued.chunk + queued.offset === 0) this.sendWhole(lane, queued.chunks, bytes);
    else {
      this.count(lane, bytes);
      this.transport.send(this.link, lane.name, cut(queued, bytes, this.header(lane, queued.left === 0 ? flags.last : 0)));
    }
  }

  private sendWhole(lane: LaneState, chunks: readonly Uint8Array[], bytes: number): boolean {
    const isOpen = this.transport.send(this.link, lane.name, chunks);
    this.count(lane, bytes);
    if (lane.unstamped >= this.window.fragmentBytes) this.sendEmpty(lane, 0);
    return isOpen;
  }

  private sendEmpty(lane: LaneState, bits: number): void {
    this.transport.send(this.link, lane.name, [this.header(lane, bits)]);
  }

  /** The bytes for which no receipt is due have arrived during the pause, and must not fill the smaller window. */
  private restart(): void {
    this.inFlight -= this.log.unasked + this.bulk.unasked;
    this.log.unasked = this.bulk.unasked = 0;
    this.window.restart();
  }

  private count(lane: LaneState, bytes: number): void {
    this.inFlight += bytes;
    lane.unstamped += bytes;
    lane.unasked += bytes;
  }

  private header(lane: LaneState, bits: number): Uint8Array {
    const nowMs = this.host.monotonicMs();
    const hasPaused = nowMs - this.stampedMs > pauseMs;
    if (hasPaused && this.queuedBytes === 0) this.restart();
    const asks = hasPaused || (bits & flags.asks) !== 0 || 4 * lane.unasked >= this.window.bytes;
    const stamp = { sentMs: nowMs >>> 0, bytes: asks ? lane.unasked : 0, inFlight: this.inFlight, arrivedMs: 0 };
    this.stampedMs = nowMs;
    lane.unstamped = 0;
    lane.unasked -= stamp.bytes;
    return encodeHeader(fragmentType, bits | (asks ? flags.asks : 0) | (lane === this.bulk ? flags.bulk : 0), stamp);
  }
}

function newLane(name: LaneState['name']): LaneState {
  return { name, head: undefined, tail: undefined, unstamped: 0, unasked: 0 };
}

/** Returns the header and views of the frame's next bytes. */
function cut(queued: Queued, bytes: number, header: Uint8Array): Uint8Array[] {
  const parts = [header];
  for (let left = bytes; left > 0;) {
    const chunk = queued.chunks[queued.chunk] as Uint8Array;
    const length = Math.min(left, chunk.length - queued.offset);
    parts.push(length === chunk.length ? chunk : chunk.subarray(queued.offset, queued.offset + length));
    left -= length;
    queued.offset += length;
    if (queued.offset < chunk.length) break;
    queued.chunk += 1;
    queued.offset = 0;
  }
  return parts;
}
