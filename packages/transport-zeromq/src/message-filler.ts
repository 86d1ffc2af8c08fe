import type { LaneQueues, QueuedFrame } from '@quorate/links';
import { frameHeadBytes, headBytes } from './frame-format.ts';

// The byte budget of each lane in one message. A lane stops after the first frame that reaches its budget. The budget is small, because
// the receiver sees nothing of a message before its last byte, and would take a narrow link for silent.
const shareBytes = 16_384;
// Earlier releases send messages with this budget.
const maxShareBytes = 131_072;
const bulkLane = 2;

/** The size of the largest message that a peer builds: every lane may exceed its share by one frame. */
export function maxMessageBytes(maxFrameBytes: number): number {
  return headBytes + bulkLane * (maxShareBytes + frameHeadBytes + maxFrameBytes);
}

/** Chooses the frames of a queue that go into the next message. */
export class MessageFiller {
  private isBulkNext = false;

  /**
   * Dequeues the frames of the next message: either control and log frames, or bulk frames alone. If both sorts are waiting, they
   * alternate, so that no lane starves. Bulk frames are never mixed in, because a heartbeat would then arrive only with the last
   * byte of a large message, and a received log entry would keep a whole snapshot chunk in memory.
   */
  take(queue: LaneQueues): readonly QueuedFrame[] {
    const taken: QueuedFrame[] = [];
    const isBulkWaiting = queue.isWaiting(bulkLane);
    if (!isBulkWaiting || !this.isBulkNext) {
      for (let lane = 0; lane < bulkLane; lane++) queue.take(lane, shareBytes, taken);
    }
    this.isBulkNext = isBulkWaiting && taken.length > 0;
    if (taken.length === 0) queue.take(bulkLane, shareBytes, taken);
    return taken;
  }
}
