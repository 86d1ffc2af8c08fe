import type { FrameWriter } from './frame-writer.ts';
import { Flag, FrameType } from './frames.ts';
import type { Outbox } from './outbox.ts';

const ack = (FrameType.ping << 8) | Flag.ack;

/**
 * Replies to pings. grpc-go measures the bandwidth with a ping after every DATA frame that finds none under way, which doubles the system
 * calls of a connection with one call at a time. So the reply to the first ping after DATA may wait for the next write.
 */
export class PingReplies {
  private readonly outbox: Outbox;
  private readonly delayMs: number;
  private followsData = false;
  private held: readonly [number, number] | undefined = undefined;
  private timer: NodeJS.Timeout | undefined = undefined;

  constructor(outbox: Outbox, delayMs: number) {
    this.outbox = outbox;
    this.delayMs = delayMs;
  }

  /** Takes the payload of a ping, as two words. */
  reply(payload: readonly [number, number]): void {
    if (this.followsData && this.delayMs > 0 && this.held === undefined) {
      this.held = payload;
      this.timer = this.timer?.refresh() ?? setTimeout(() => this.release(), this.delayMs).unref();
    } else {
      this.release();
      this.outbox.control(ack, 0, payload);
    }
    this.followsData = false;
  }

  /** Adds a waiting reply to the end of a write. There it keeps the client from answering this write's DATA with another ping. */
  join(writer: FrameWriter, hasData: boolean): void {
    this.followsData ||= hasData;
    if (this.held === undefined) return;
    writer.head(8, ack, 0);
    for (const word of this.held) writer.word(word);
    this.held = undefined;
  }

  stop(): void {
    clearTimeout(this.timer);
  }

  private release(): void {
    if (this.held !== undefined) this.outbox.control(ack, 0, this.held);
    this.held = undefined;
  }
}
