import { at } from '@quorate/interface';
import type { FrameKind } from './frame-kinds.ts';

/** A frame in a send queue. */
export interface QueuedFrame {
  readonly kind: FrameKind;
  readonly chunks: readonly Uint8Array[];
  /** The size of the payload in bytes. */
  readonly length: number;
}

interface LaneQueue {
  // A dequeued frame leaves an empty element until the array is compacted.
  frames: (QueuedFrame | undefined)[];
  /** The position of the first frame that is still queued. */
  head: number;
}

/**
 * The send queue of a link: one FIFO queue for each lane (0 control, 1 log, 2 bulk). The caller decides which lane to send from
 * next.
 */
export class LaneQueues {
  /** The size of all queued frames in bytes, including their headers. */
  bytes = 0;
  private readonly headBytes: number;
  private readonly lanes: readonly LaneQueue[] = [0, 1, 2].map(() => ({ frames: [], head: 0 }));

  /** `headBytes` is the size of the header that the wire adds to each frame. */
  constructor(headBytes: number) {
    this.headBytes = headBytes;
  }

  push(lane: number, frame: QueuedFrame): void {
    const queue = at(this.lanes, lane);
    // Most queues hold one frame at a time, and the first `push` would make room for seventeen.
    if (queue.frames.length === 0) queue.frames = [frame];
    else queue.frames.push(frame);
    this.bytes += this.headBytes + frame.length;
  }

  isWaiting(lane: number): boolean {
    const { frames, head } = at(this.lanes, lane);
    return head < frames.length;
  }

  /**
   * Dequeues frames of one lane and appends them to `taken`, until their total size reaches `shareBytes` or the lane is empty.
   */
  take(lane: number, shareBytes: number, taken: QueuedFrame[]): void {
    const queue = at(this.lanes, lane);
    let bytes = 0;
    while (queue.head < queue.frames.length && bytes < shareBytes) {
      const frame = queue.frames[queue.head] as QueuedFrame;
      // Clear the element, or thousands of sent frames would stay in memory until the array is compacted.
      queue.frames[queue.head++] = undefined;
      taken.push(frame);
      bytes += this.headBytes + frame.length;
    }
    this.bytes -= bytes;
    if (queue.head === queue.frames.length) forget(queue);
    // Compact only when more than half of the array is dequeued, which keeps the amortised cost per frame constant.
    else if (queue.head > 1_024 && queue.head * 2 > queue.frames.length) {
      queue.frames = queue.frames.slice(queue.head);
      queue.head = 0;
    }
  }

  clear(): void {
    for (const queue of this.lanes) forget(queue);
    this.bytes = 0;
  }
}

function forget(queue: LaneQueue): void {
  if (queue.frames.length > 0) queue.frames = [];
  queue.head = 0;
}
