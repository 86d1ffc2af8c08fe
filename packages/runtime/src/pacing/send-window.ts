import { elapsedMs, minFragmentBytes, type Stamp } from './format.ts';

/** How long the bytes in flight may keep a heartbeat waiting. */
const queueMs = 150;
const minBytes = 4 * minFragmentBytes;
const initialBytes = 262_144;
/** After a pause, a link keeps as much of its window as this rate needs in a round trip: about 100 Mbit/s. */
const keptBytesPerMs = 12_500;
const maxBytes = 64 * 1_048_576;
const maxFragmentBytes = 32_768;
/** Fragments that arrive within this time of the first form a burst. */
const burstMs = 10;
/** A burst counts without one receipt, which is a quarter of the window. This factor therefore doubles the window. */
const burstFactor = 8 / 3;

/** How many bytes a link may have in flight: what the link carries in a round trip plus `queueMs`. */
export class SendWindow {
  bytes: number = initialBytes;
  fragmentBytes: number = initialBytes / 16;
  private roundTripMs = Number.POSITIVE_INFINITY;
  /** The one-way delay of the empty link, plus the offset between the two clocks. */
  private baseMs: number | undefined;
  private correctedMs = 0;
  private burstBeganMs = 0;
  private burstBytes = 0;

  /** Forgets a high rate, which the link need not have after a pause. A long link keeps more, because each doubling costs a round trip. */
  restart(): void {
    this.resize(Math.min(this.bytes, Math.max(initialBytes, keptBytesPerMs * this.roundTripMs)));
  }

  /** Takes a receipt. `isFull` says whether frames are waiting for the window. */
  measure(stamp: Stamp, nowMs: number, isFull: boolean): void {
    const { sentMs, arrivedMs, bytes, inFlight } = stamp;
    const tookMs = Math.max(1, elapsedMs(sentMs, nowMs));
    const queuedMs = this.queuedMs(stamp, tookMs, nowMs);
    if (Math.abs(elapsedMs(this.burstBeganMs, arrivedMs)) > burstMs) {
      this.burstBeganMs = arrivedMs;
      this.burstBytes = 0;
    }
    this.burstBytes += bytes;
    // Light traffic does not show what the link could carry.
    if (!isFull && 2 * inFlight < this.bytes) return;
    const factor = Math.min(2, (tookMs - queuedMs + queueMs) / tookMs);
    const fitting = factor < 1 ? factor * inFlight : Math.max(this.bytes, factor * inFlight);
    // A narrow link spreads its fragments. A busy process reads late but all at once, and a small window would only slow that process more.
    this.resize(Math.max(fitting, burstFactor * (this.burstBytes - bytes)));
  }

  /** Returns how long a fragment has waited on its way. The round trip would also count the queue of the opposite direction. */
  private queuedMs({ sentMs, arrivedMs, inFlight }: Stamp, tookMs: number, nowMs: number): number {
    const oneWayMs = elapsedMs(sentMs, arrivedMs);
    // The smallest window builds no queue, so a delay that remains belongs to a route that has become longer.
    const isEmpty = inFlight === 0 || (this.bytes === minBytes && inFlight <= 2 * minBytes);
    let queuedMs = isEmpty ? 0 : Math.max(0, elapsedMs(this.baseMs ?? oneWayMs, oneWayMs));
    this.roundTripMs = isEmpty ? tookMs : Math.min(this.roundTripMs, tookMs);
    // The clocks drift apart by less than a millisecond per second, so the estimate follows the round trip at that pace.
    if (nowMs - this.correctedMs >= 1000) {
      queuedMs += Math.sign(tookMs - this.roundTripMs - queuedMs);
      this.correctedMs = nowMs;
    }
    queuedMs = Math.min(queuedMs, tookMs);
    this.baseMs = oneWayMs - queuedMs;
    return queuedMs;
  }

  private resize(bytes: number): void {
    this.bytes = Math.floor(Math.min(maxBytes, Math.max(minBytes, bytes)));
    this.fragmentBytes = Math.min(maxFragmentBytes, Math.max(minFragmentBytes, this.bytes >>> 4));
  }
}
