import type { Lane } from '@quorate/interface';
import { packetHead, recordBytes, recordKinds } from './wire-format.ts';

/**
 * The most payload in one packet. A larger frame is sent in pieces, so that it delays other groups only briefly, and so that the
 * failure detector keeps hearing from a node on a slow network.
 */
export const packetBytes = 262_144;
/** The bytes that one stream may send before the next stream of its lane has a turn. */
const quantumBytes = 65_536;
/** The bytes that the lanes control, log and bulk may send in one round. */
const laneShares = [131_072, 131_072, 65_536] as const;
/** The same in pieces, which are small on a narrow link. The lower limit counts. */
const lanePieces = [8, 2, 1] as const;

/** A virtual link or a channel, as the queues see it. */
export interface Stream {
  readonly number: number;
  /** The size of the frames that have not been sent completely. */
  queuedBytes: number;
  /** The queue of each lane. It exists only while it holds frames. */
  readonly queues: (Queue | undefined)[];
}

interface Item {
  readonly kind: number;
  readonly stream: Pick<Stream, 'number' | 'queuedBytes'>;
  readonly chunks: readonly Uint8Array[];
  readonly length: number;
  sentBytes: number;
  next: Item | undefined;
}

interface Queue {
  head: Item | undefined;
  tail: Item | undefined;
}

/** Returns a stream's `queuedBytes` without the pieces that have been sent. */
export function unsentBytes({ queuedBytes, queues }: Stream): number {
  return queues.reduce((bytes, queue) => bytes - (queue?.head?.sentBytes ?? 0), queuedBytes);
}

/** Everything that waits to be sent on one connection. Streams take turns, so that a busy one cannot delay the others for long. */
export class SendQueues {
  /** The size of all queued records. */
  bytes = 0;
  /** The most payload in the next packets. */
  pieceBytes: number = packetBytes;
  /** Records that open and close links. They precede all frames, so a link is open before its first frame arrives. */
  private readonly signals: Queue = { head: undefined, tail: undefined };
  private signalBytes = 0;
  /** For each lane, the streams that have frames, in the order of their turns. */
  private readonly turns = laneShares.map(() => new Set<Stream>());
  private readonly output: { sequence(): number; send(chunks: readonly Uint8Array[]): void };
  // The packet that is being filled. Its first chunk is a placeholder for the head.
  private chunks: Uint8Array[] = [];
  private rows: number[] = [];
  private packed = 0;

  constructor(output: SendQueues['output']) {
    this.output = output;
  }

  /** The streams whose frames wait in the log lane. */
  get waitingInLog(): ReadonlySet<Stream> {
    return this.turns[1] as Set<Stream>;
  }

  push(stream: Stream, lane: Lane, chunks: readonly Uint8Array[]): void {
    const i = lane === 'control' ? 0 : lane === 'log' ? 1 : 2;
    if (stream.queues[i] === undefined) this.turns[i]?.add(stream);
    this.append((stream.queues[i] ??= { head: undefined, tail: undefined }), recordKinds.data + i, stream, chunks);
  }

  signal(kind: number, number: number, chunks: readonly Uint8Array[]): void {
    this.append(this.signals, kind, { number, queuedBytes: 0 }, chunks);
  }

  /**
   * Removes a stream whose link has ended. If `isOrderly`, a short queue is still sent ahead of the record that closes the link,
   * as a socket would send what was written to it.
   */
  remove(stream: Stream, isOrderly: boolean): void {
    const keeps = isOrderly && this.signalBytes + stream.queuedBytes <= Math.min(4 * packetBytes, 16 * this.pieceBytes);
    if (keeps) this.signalBytes += stream.queuedBytes;
    else this.bytes -= stream.queuedBytes;
    for (const [i, queue] of stream.queues.entries()) {
      this.turns[i]?.delete(stream);
      stream.queues[i] = undefined;
      if (keeps && queue?.head !== undefined) link(this.signals, queue.head, queue.tail);
    }
  }

  /** Sends packets until the queues are empty or about `budgetBytes` are spent. With empty queues it sends an empty packet. */
  send(budgetBytes: number): void {
    let left = budgetBytes - this.take(this.signals, budgetBytes);
    if (this.signals.head === undefined) this.signalBytes = 0;
    while (left > 0 && this.bytes > 0) for (let i = 0; i < laneShares.length; i++) left -= this.takeLane(i);
    this.emit();
  }

  private append(queue: Queue, kind: number, stream: Item['stream'], chunks: readonly Uint8Array[]): void {
    let length = 0;
    for (let i = 0; i < chunks.length; i++) length += (chunks[i] as Uint8Array).length;
    const item = { kind, stream, chunks, length, sentBytes: 0, next: undefined };
    link(queue, item, item);
    stream.queuedBytes += recordBytes + length;
    this.bytes += recordBytes + length;
  }

  private takeLane(i: number): number {
    const turns = this.turns[i] as Set<Stream>;
    if (turns.size === 0) return 0;
    const shareBytes = Math.min(laneShares[i] as number, (lanePieces[i] as number) * this.pieceBytes);
    let taken = 0;
    for (const stream of turns) {
      const queue = stream.queues[i] as Queue;
      turns.delete(stream);
      taken += this.take(queue, Math.min(quantumBytes, this.pieceBytes));
      if (queue.head === undefined) stream.queues[i] = undefined;
      else turns.add(stream);
      if (taken >= shareBytes) break;
    }
    return taken;
  }

  /** Moves records from a queue into packets until they add up to `shareBytes`, and returns their size. */
  private take(queue: Queue, shareBytes: number): number {
    let taken = 0;
    for (let item = queue.head; item !== undefined && taken < shareBytes; item = queue.head) {
      const length = Math.min(item.length - item.sentBytes, item.kind < recordKinds.open ? this.pieceBytes : packetBytes);
      if (this.packed > 0 && this.packed + recordBytes + length > this.pieceBytes) this.emit();
      if (this.packed === 0) this.chunks.push(placeholder);
      if (length === item.length) for (const chunk of item.chunks) this.chunks.push(chunk);
      else slice(item.chunks, item.sentBytes, length, this.chunks);
      item.sentBytes += length;
      const isLast = item.sentBytes === item.length;
      this.rows.push(isLast ? item.kind : item.kind + recordKinds.piece, length, item.stream.number);
      this.packed += recordBytes + length;
      taken += recordBytes + length;
      if (!isLast) continue;
      queue.head = item.next;
      if (item.next === undefined) queue.tail = undefined;
      item.stream.queuedBytes -= recordBytes + item.length;
      this.bytes -= recordBytes + item.length;
    }
    return taken;
  }

  private emit(): void {
    const { chunks } = this;
    chunks[0] = packetHead(this.output.sequence(), this.rows);
    this.chunks = [];
    this.rows = [];
    this.packed = 0;
    this.output.send(chunks);
  }
}

const placeholder = new Uint8Array(0);

function link(queue: Queue, first: Item, last: Item | undefined): void {
  if (queue.tail === undefined) queue.head = first;
  else queue.tail.next = first;
  queue.tail = last;
}

/** Appends views of `length` bytes of the concatenated chunks, beginning at `from`, to `target`. */
function slice(chunks: readonly Uint8Array[], from: number, length: number, target: Uint8Array[]): void {
  let start = from;
  for (const chunk of chunks) {
    if (start + length <= 0) return;
    if (start < chunk.length) target.push(chunk.subarray(Math.max(start, 0), start + length));
    start -= chunk.length;
  }
}
