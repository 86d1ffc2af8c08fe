import { elapsedMs } from './format.ts';

/** A frame or a queue that has taken less time than this is not worth a report. */
export const noticeableMs = 50;

/** Joins the fragments of one lane, and measures how long they have waited on the way. */
export class Reassembly {
  /** The size of the incomplete frame. */
  bytes = 0;
  /** When the first fragment of that frame arrived. */
  beganMs = 0;
  private parts: Uint8Array[] = [];
  private lagMs = 0;
  private sentMs: number | undefined;
  private arrivedMs = 0;

  add(part: Uint8Array, nowMs: number): void {
    if (this.bytes === 0) this.beganMs = nowMs;
    this.parts.push(part);
    this.bytes += part.length;
  }

  take(): Uint8Array {
    const frame = new Uint8Array(this.bytes);
    let offset = 0;
    for (const part of this.parts) {
      frame.set(part, offset);
      offset += part.length;
    }
    this.parts = [];
    this.bytes = 0;
    return frame;
  }

  /**
   * Notes a fragment, and returns true if fragments arrive more slowly than they were sent. The gaps between heartbeats are then
   * stretched too. A constant delay stretches nothing, so the lag fades with the sender's time, which also hides any drift of the clocks.
   */
  isDelayed(sentMs: number, nowMs: number): boolean {
    if (this.sentMs !== undefined)
      this.lagMs = Math.max(0, this.lagMs + nowMs - this.arrivedMs - 1.25 * Math.abs(elapsedMs(this.sentMs, sentMs)));
    this.sentMs = sentMs;
    this.arrivedMs = nowMs;
    return this.lagMs > 2 * noticeableMs;
  }
}
