import { invariant } from '@quorate/interface';
import type { Lane, LinkId, WriteNumber } from '@quorate/interface';

/** One frame that waits until its write is durable. */
interface Gated {
  readonly gate: WriteNumber;
  readonly chunks: readonly Uint8Array[];
  readonly bytes: number;
}

/** The waiting frames of one lane of one link, oldest first. */
interface Queue {
  readonly link: LinkId;
  readonly lane: Lane;
  // A sent frame leaves an empty slot until the array is compacted.
  readonly items: (Gated | undefined)[];
  head: number;
  bytes: number;
}

/** The operations on links that the outbox needs. */
export interface OutboxLinks {
  send(link: LinkId, lane: Lane, chunks: readonly Uint8Array[]): void;
  /** Closes a link whose waiting frames exceed the limit. */
  overflow(link: LinkId): void;
}

/**
 * Holds back each outgoing frame until the journal write that gates it is durable. Within a link and lane, frames leave in order,
 * so a waiting frame holds back all later ones. When a link closes, its frames are dropped.
 */
export class Outbox {
  private readonly links: OutboxLinks;
  private readonly boundBytes: number;
  private durable: WriteNumber = 0;
  /** The queues that hold frames. Empty ones are removed, so that idle links cost nothing. */
  private waiting: Queue[] = [];

  constructor(links: OutboxLinks, boundBytes: number) {
    this.links = links;
    this.boundBytes = boundBytes;
  }

  send(link: LinkId, lane: Lane, gate: WriteNumber, chunks: readonly Uint8Array[]): void {
    let queue = this.waiting.length === 0 ? undefined : this.find(link, lane);
    if (queue === undefined) {
      if (gate <= this.durable) {
        this.links.send(link, lane, chunks);
        return;
      }
      queue = { link, lane, items: [], head: 0, bytes: 0 };
      this.waiting.push(queue);
    }
    let bytes = 0;
    for (const chunk of chunks) bytes += chunk.length;
    // One frame above the bound is not counted. Otherwise an entry that was admitted under higher limits could never be sent.
    if (bytes > this.boundBytes && !queue.items.some((item) => item?.bytes === 0)) bytes = 0;
    queue.items.push({ gate, chunks, bytes });
    queue.bytes += bytes;
    if (this.gatedBytes(link) > this.boundBytes) this.links.overflow(link);
  }

  /** Sends the frames that waited for writes up to `durable`. */
  release(durable: WriteNumber): void {
    invariant(durable >= this.durable, 'the durable write number must not decrease');
    this.durable = durable;
    if (this.waiting.length === 0) return;
    const still: Queue[] = [];
    for (const queue of this.waiting) {
      this.releaseQueue(queue);
      if (queue.head < queue.items.length) still.push(queue);
    }
    this.waiting = still;
  }

  /** Starts the numbering of writes again, for a new core. */
  restart(): void {
    invariant(this.waiting.length === 0, 'no frame may wait for a write of the old core');
    this.durable = 0;
  }

  private releaseQueue(queue: Queue): void {
    while (queue.head < queue.items.length) {
      const item = queue.items[queue.head] as Gated;
      if (item.gate > this.durable) break;
      queue.items[queue.head++] = undefined;
      queue.bytes -= item.bytes;
      this.links.send(queue.link, queue.lane, item.chunks);
    }
    // Compact only when half of the array is empty, which keeps the amortised cost per frame constant.
    if (queue.head < queue.items.length && queue.head * 2 > queue.items.length) {
      queue.items.splice(0, queue.head);
      queue.head = 0;
    }
  }

  /** Drops all frames of a link that ended. */
  drop(link: LinkId): void {
    if (this.waiting.length > 0) this.waiting = this.waiting.filter((queue) => queue.link !== link);
  }

  gatedBytes(link: LinkId): number {
    let bytes = 0;
    for (const queue of this.waiting) if (queue.link === link) bytes += queue.bytes;
    return bytes;
  }

  /** The number of waiting bytes on the link that has the most. */
  get maxGatedBytes(): number {
    let max = 0;
    for (const { link } of this.waiting) max = Math.max(max, this.gatedBytes(link));
    return max;
  }

  private find(link: LinkId, lane: Lane): Queue | undefined {
    for (const queue of this.waiting) if (queue.link === link && queue.lane === lane) return queue;
    return undefined;
  }
}
