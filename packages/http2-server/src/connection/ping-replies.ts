import type { FrameWriter } from '../frames/frame-writer.ts';
import { Flag, FrameType } from '../frames/frames.ts';
import type { SendQueue } from './send-queue.ts';

const ack = (FrameType.ping << 8) | Flag.ack;

/** The payload of the ping with which grpc-go estimates bandwidth. That ping has no timeout. */
const probePayload = [0x02_04_10_10, 0x09_0e_07_07] as const;
/** How many times as long as other pings a probe may wait. */
const probeDelayFactor = 20;
/** A probe waits for this many bytes of responses. They are too few to make grpc-go enlarge its window of 64 KiB. */
const probeBytes = 16_384;

/**
 * Acknowledges PING frames. To estimate bandwidth, grpc-go sends a ping after every DATA frame unless one is already in flight,
 * which doubles the system calls of a connection with one call at a time. So the acknowledgement of the first ping after DATA may
 * wait for the next write. If the ping is recognized as grpc-go's probe, it waits for many small writes, during which the client
 * sends no other probe.
 */
export class PingReplies {
  private readonly sendQueue: SendQueue;
  private readonly delayMs: number;
  private followsData = false;
  private held: readonly [number, number] | undefined = undefined;
  /** The bytes that must still be written before the held acknowledgement joins a write. */
  private awaitedBytes = 0;
  private timer: NodeJS.Timeout | undefined = undefined;

  constructor(sendQueue: SendQueue, delayMs: number) {
    this.sendQueue = sendQueue;
    this.delayMs = delayMs;
  }

  /** Acknowledges a ping, now or after a delay. The payload is given as two 32-bit words. */
  reply(payload: readonly [number, number]): void {
    if (this.followsData && this.delayMs > 0 && this.held === undefined) {
      this.held = payload;
      const isProbe = payload[0] === probePayload[0] && payload[1] === probePayload[1];
      this.awaitedBytes = isProbe ? probeBytes : 0;
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.release(), this.delayMs * (isProbe ? probeDelayFactor : 1)).unref();
    } else {
      this.release();
      this.sendQueue.control(ack, 0, payload);
    }
    this.followsData = false;
  }

  /**
   * Appends a delayed acknowledgement to the end of a write. The client then reads this write's DATA while its ping is still in
   * flight, and sends no new one.
   */
  join(writer: FrameWriter, hasData: boolean): void {
    this.followsData ||= hasData;
    if (this.held === undefined) return;
    this.awaitedBytes -= writer.bytes;
    if (this.awaitedBytes > 0) return;
    writer.head(8, ack, 0);
    for (const word of this.held) writer.word(word);
    this.held = undefined;
  }

  stop(): void {
    clearTimeout(this.timer);
  }

  private release(): void {
    if (this.held !== undefined) this.sendQueue.control(ack, 0, this.held);
    this.held = undefined;
  }
}
