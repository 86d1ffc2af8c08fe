import type { Lane, LinkId, LinkProgress, Transport } from '@quorate/interface';
import type { PacedTransport } from '@quorate/runtime/internal';
import type { NodeId } from '../identifiers.ts';
import { packetBytes, SendQueues, unsentBytes } from './send-queues.ts';
import type { Stream } from './send-queues.ts';
import { firstLinkNumber, headerBytes, joinChunks, malformed, readPacket, recordBytes, recordKinds } from './wire-format.ts';
import type { PacketSink } from './wire-format.ts';

/** How much may wait in the real transport. The rest waits here, where the streams take turns. */
const windowBytes = 4 * packetBytes;
const lastLinkNumber = 2 ** 32 - 1;
/** No node sends smaller pieces, whose number would otherwise have no useful bound. */
const minPieceBytes = 2048;
/** Replicas learn at most this often that their frames are arriving. */
const reportEveryMs = 50;

/** A virtual link, as its connection sees it. */
export interface CarriedLink extends Stream {
  /** Handles a frame. Returns false if the link is not up. */
  frame(frame: Uint8Array): boolean;
  /** Handles a record of the handshake, or one that ends the link. Returns false if it is out of place. */
  signal(kind: number, payload: Uint8Array): boolean;
  /** Ends the link. `tell` is the kind of the record that informs the other end, if any. */
  end(reason: string, tell: number | undefined, isOrderly?: boolean): void;
  /** Called when the link's queue is no longer above half of the limit. */
  drained(): void;
  progress(progress: LinkProgress): void;
}

/** What carries a connection's packets. */
export type PacketTransport = Pick<Transport, 'send' | 'flush' | 'queuedBytes' | 'closeLink'> &
  Partial<Pick<PacedTransport, 'windowOf'>>;

/** What a connection needs from the multiplexer. The methods that return a boolean return false for malformed input. */
export interface ConnectionOwner {
  /** The most that may be queued for one node. */
  readonly peerQueueBytes: number;
  /** Returns how far this node's journal is durable. */
  sequence(): number;
  /** Called when the connection has something new to send. */
  queued(connection: NodeConnection): void;
  ready(connection: NodeConnection): void;
  open(connection: NodeConnection, number: number, payload: Uint8Array): boolean;
  message(connection: NodeConnection, channel: number, bytes: Uint8Array): boolean;
}

/** One real link to another node, with the virtual links and the channels that it carries. */
export class NodeConnection implements PacketSink {
  readonly node: NodeId;
  readonly link: LinkId;
  readonly links: Map<number, CarriedLink> = new Map();
  readonly queues: SendQueues;
  /** True once the directory's replica here has reported its link as up. `isPeerReady` says the same of the other node. */
  isAdmitted = false;
  isPeerReady = false;
  isOver = false;
  /** Records the peer's durability mark. Returns false if the peer's process is known to have been superseded. */
  onMark: ((sequence: number) => boolean) | undefined;
  /** True if the transport has reported the node as unreachable since the last packet. */
  hasFailedDial = false;
  /** True if a packet was sent since the failure detector last looked. */
  hasSent = false;
  /** When the last packet, fragment or receipt arrived, if one did since the failure detector last looked. */
  heardMs: number | undefined;
  /** The number of beat intervals since the directory's link ended. Undefined while it is up, and before it first is. */
  beatsWithoutDirectory: number | undefined;
  /** Undefined if the link is not paced. */
  window: ReturnType<PacedTransport['windowOf']>;
  private readonly owner: ConnectionOwner;
  private readonly transport: PacketTransport;
  private readonly channels = new Map<number, Stream>();
  private readonly aboveHalf = new Set<CarriedLink>();
  /** The pieces of incomplete frames, by stream and lane. */
  private readonly pieces = new Map<number, Uint8Array[]>();
  private pieceBytes = 0;
  private hasNewPiece = false;
  private reportedMs = Number.NEGATIVE_INFINITY;
  private lastNumber: number;
  private largestFrameBytes = 0;

  constructor(
    owner: ConnectionOwner,
    transport: PacketTransport,
    ends: { readonly node: NodeId; readonly link: LinkId; readonly hasEvenNumbers: boolean },
  ) {
    this.owner = owner;
    this.transport = transport;
    this.node = ends.node;
    this.link = ends.link;
    this.window = transport.windowOf?.(ends.link);
    // One end gives its links even numbers, and the other one odd numbers.
    this.lastNumber = firstLinkNumber - (ends.hasEvenNumbers ? 2 : 1);
    this.queues = new SendQueues({
      sequence: () => owner.sequence(),
      send: (chunks) => {
        this.hasSent = true;
        // One lane keeps all records in order. If the link has closed, its `linkDown` follows.
        if (!this.isOver && !transport.send(this.link, 'log', chunks)) this.isOver = true;
      },
    });
  }

  /** True if the frames of all groups may pass. */
  get isUp(): boolean {
    return this.isAdmitted && this.isPeerReady && !this.isOver;
  }

  /** Two of the largest frames always fit. Otherwise a command that a node with higher limits has admitted could never be sent on. */
  private get limitBytes(): number {
    return Math.max(this.owner.peerQueueBytes, 2 * this.largestFrameBytes);
  }

  nextNumber(): number {
    if (this.lastNumber + 2 > lastLinkNumber) this.close('the numbers for links are used up');
    return (this.lastNumber += 2);
  }

  /** Closes the real link. The virtual links end when the transport reports that. */
  close(reason: string): void {
    if (this.isOver) return;
    this.isOver = true;
    this.transport.closeLink(this.link, reason);
  }

  signal(kind: number, number: number, chunks: readonly Uint8Array[] = []): void {
    if (this.isOver) return;
    this.queues.signal(kind, number, chunks);
    this.owner.queued(this);
    if (this.exceeds(2 * this.limitBytes)) this.close(this.overflowReason());
  }

  /** Queues a frame of a link. Above the limit, the links with the largest queues end, which may include this one. */
  sendFrame(link: CarriedLink, lane: Lane, chunks: readonly Uint8Array[]): void {
    const { queuedBytes } = link;
    this.queues.push(link, lane, chunks);
    this.largestFrameBytes = Math.max(this.largestFrameBytes, link.queuedBytes - queuedBytes);
    if (2 * link.queuedBytes > this.owner.peerQueueBytes) this.aboveHalf.add(link);
    this.enforceLimit();
  }

  /** Queues a message of a channel, unless that channel already takes a quarter of the limit. */
  sendMessage(channel: number, lane: Lane, chunks: readonly Uint8Array[]): boolean {
    let stream = this.channels.get(channel);
    if (stream === undefined) this.channels.set(channel, (stream = { number: channel, queuedBytes: 0, queues: [] }));
    if (4 * stream.queuedBytes >= this.owner.peerQueueBytes) return false;
    this.queues.push(stream, lane, chunks);
    this.enforceLimit();
    return true;
  }

  private enforceLimit(): void {
    this.owner.queued(this);
    while (this.exceeds(this.limitBytes)) {
      let largest: CarriedLink | undefined;
      // What has left does not count, or links with large frames could end each other in turn before any frame is complete.
      for (const link of this.links.values()) if (unsentBytes(link) > (largest ? unsentBytes(largest) : 0)) largest = link;
      if (largest === undefined) return;
      largest.end(this.overflowReason(), recordKinds.close);
    }
  }

  /** A channel counts with at most its quarter. Otherwise one huge message would end the links of all groups. */
  private exceeds(limitBytes: number): boolean {
    let { bytes } = this.queues;
    if (bytes <= limitBytes) return false;
    for (const { queuedBytes } of this.channels.values()) bytes -= Math.max(0, queuedBytes - this.owner.peerQueueBytes / 4);
    return bytes > limitBytes;
  }

  private overflowReason(): string {
    return `E_OVERFLOW: ${this.queues.bytes} bytes are queued for a node (allowed ${this.limitBytes}). That node reads too slowly; the link is closed and will reconnect.`;
  }

  /** Removes a link that has ended, with its queued frames and its pieces. */
  remove(link: CarriedLink, isOrderly: boolean): void {
    this.links.delete(link.number);
    this.aboveHalf.delete(link);
    this.queues.remove(link, isOrderly);
    for (let lane = 0; lane < 3 && this.pieces.size > 0; lane++) this.takePieces(3 * link.number + lane);
  }

  /** True if a packet waits for the window. More would only stand in the way of heartbeats and of other groups. */
  private get awaitsReceipt(): boolean {
    return this.window !== undefined && this.window.queuedBytes > 0;
  }

  /** Writes as much as the real transport has room for. Returns false if more must be written without waiting for a receipt. */
  flush(): boolean {
    const { transport, window } = this;
    const { peerQueueBytes } = this.owner;
    while (this.queues.bytes > 0 && !this.isOver && !this.awaitsReceipt) {
      const room = windowBytes - transport.queuedBytes(this.link);
      if (room <= 0) break;
      // A packet that fits into a fragment is not copied once more by the receiver.
      if (window !== undefined) this.queues.pieceBytes = Math.min(packetBytes, window.fragmentBytes - headerBytes - recordBytes);
      // The first bytes after a pause shrink a large window, so its room is taken in parts.
      this.queues.send(window === undefined ? room : Math.min(room, packetBytes, Math.max(1, window.roomBytes)));
      transport.flush();
    }
    for (const link of this.aboveHalf) if (2 * link.queuedBytes <= peerQueueBytes && this.aboveHalf.delete(link)) link.drained();
    return this.queues.bytes === 0 || this.isOver || this.awaitsReceipt;
  }

  /** Sends an empty packet, unless others are waiting to be sent. */
  beat(): void {
    if (this.queues.bytes > 0 || this.transport.queuedBytes(this.link) >= windowBytes) return;
    this.queues.send(windowBytes);
    this.transport.flush();
  }

  /** Handles a packet. Returns the reason to end the connection, if there is one. */
  receive(packet: Uint8Array): string | undefined {
    return readPacket(packet, this);
  }

  /** Passes the progress of the real link on to the links that it concerns. */
  progress(progress: LinkProgress): void {
    if (progress === 'sending') for (const { number } of this.queues.waitingInLog) this.links.get(number)?.progress(progress);
    else if (progress === 'delayed')
      for (const link of this.links.values()) {
        link.progress(progress);
        // The frames of any link may be among those that wait on the way.
        link.progress('sending');
      }
  }

  /** Reports progress to the links with incomplete frames. Streams take turns, so a piece of one brings all of them closer. */
  reportPieces(nowMs: number): void {
    if (!this.hasNewPiece || nowMs - this.reportedMs < reportEveryMs) return;
    this.hasNewPiece = false;
    this.reportedMs = nowMs;
    for (const key of this.pieces.keys())
      if (key % 3 !== 0) this.links.get(Math.floor(key / 3))?.progress(key % 3 === 1 ? 'log' : 'bulk');
  }

  mark(sequence: number): string | undefined {
    if (this.onMark?.(sequence) !== false) return undefined;
    return 'E_DUP_NODE: other nodes know a later start of that node. Stop the older process.';
  }

  record(kind: number, number: number, payload: Uint8Array): string | undefined {
    if (this.isOver) return undefined;
    if (kind < recordKinds.open) return this.data(kind, number, payload);
    if (kind === recordKinds.ready && !this.isPeerReady) {
      this.isPeerReady = true;
      this.owner.ready(this);
      return undefined;
    }
    if (number < firstLinkNumber || kind > recordKinds.close) return malformed;
    const link = this.links.get(number);
    // A record for an unknown link was sent before the other end learned that the link had ended.
    if (kind !== recordKinds.open) return link === undefined || link.signal(kind, payload) ? undefined : malformed;
    const isTheirs = link === undefined && number % 2 !== this.lastNumber % 2;
    return isTheirs && this.owner.open(this, number, payload) ? undefined : malformed;
  }

  private data(kind: number, number: number, payload: Uint8Array): string | undefined {
    const link = this.links.get(number);
    if (link === undefined && number >= firstLinkNumber) return undefined;
    const key = 3 * number + (kind % 3);
    if (kind >= recordKinds.piece) {
      // The sender counts a frame as queued until its last piece has left, so its own limit keeps it below this one.
      this.pieceBytes += payload.length;
      this.hasNewPiece = true;
      if (payload.length < minPieceBytes || this.pieceBytes > maxPieceBytes + this.owner.peerQueueBytes) return malformed;
      if (this.pieces.get(key)?.push(payload) === undefined) this.pieces.set(key, [payload]);
      return undefined;
    }
    const earlier = this.pieces.size === 0 ? undefined : this.takePieces(key);
    const frame = earlier === undefined ? detached(kind, payload) : joinChunks([...earlier, payload]);
    return (link === undefined ? this.isUp && this.owner.message(this, number, frame) : link.frame(frame))
      ? undefined
      : malformed;
  }

  private takePieces(key: number): readonly Uint8Array[] | undefined {
    const pieces = this.pieces.get(key);
    this.pieces.delete(key);
    if (pieces !== undefined) for (const { length } of pieces) this.pieceBytes -= length;
    return pieces;
  }
}

/** How far the pieces of incomplete frames may exceed this node's limit, because the sender may have a higher one. */
const maxPieceBytes = 256 * 1_048_576;

/**
 * Copies a frame that is a small part of its buffer. A replica keeps views of the entries that it receives and counts only their
 * size, so a quiet group would otherwise hold on to the packets of busy ones. Frames of the control lane are not kept.
 */
function detached(kind: number, frame: Uint8Array): Uint8Array {
  return kind !== recordKinds.data && 4 * frame.length < frame.buffer.byteLength ? new Uint8Array(frame) : frame;
}
