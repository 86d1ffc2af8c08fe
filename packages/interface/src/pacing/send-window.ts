import { elapsedMs, minFragmentBytes, type Stamp } from './format.ts';

/** How long the bytes in flight may keep a heartbeat waiting. */
const queueMs = 150;
const minBytes = 4 * minFragmentBytes;
const initialBytes = 262_144;
const maxBytes = 64 * 1_048_576;
const maxFragmentBytes = 32_768;
/** Receipts that arrive within this time of the first form a burst. */
const burstMs = 10;
/** A burst counts without one receipt, which is a quarter of the window. This factor therefore doubles the window. */
const burstFactor = 8 / 3;

/** How many bytes a link may have in flight: what the link carries in a round trip plus `queueMs`. */
export class SendWindow {
  bytes: number = initialBytes;
  fragmentBytes: number = initialBytes / 16;
  private roundTripMs = Number.POSITIVE_INFINITY;
  private burstEndMs = Number.NEGATIVE_INFINITY;
  private burstBytes = 0;

  /** Forgets a high rate, which the link need not have after a pause. */
  restart(): void {
    this.resize(Math.min(this.bytes, initialBytes));
  }

  /** Takes a receipt. `isFull` says whether frames are waiting for the window. */
  measure({ sentMs, bytes, inFlight }: Stamp, nowMs: number, isFull: boolean): void {
    const tookMs = Math.max(1, elapsedMs(sentMs, nowMs));
    // The smallest window builds no queue, so a delay that remains belongs to a route that has become longer.
    if (tookMs < this.roundTripMs || (this.bytes === minBytes && inFlight <= 2 * minBytes)) this.roundTripMs = tookMs;
    if (nowMs > this.burstEndMs) {
      this.burstEndMs = nowMs + burstMs;
      this.burstBytes = 0;
    }
    this.burstBytes += bytes;
    // Light traffic does not show what the link could carry.
    if (!isFull && 2 * inFlight < this.bytes) return;
    const factor = Math.min(2, (this.roundTripMs + queueMs) / tookMs);
    const fitting = factor < 1 ? factor * inFlight : Math.max(this.bytes, factor * inFlight);
    // A narrow link spreads its receipts. A busy process answers late but all at once, and a small window would only slow that process more.
    this.resize(Math.max(fitting, burstFactor * (this.burstBytes - bytes)));
  }

  private resize(bytes: number): void {
    this.bytes = Math.floor(Math.min(maxBytes, Math.max(minBytes, bytes)));
    this.fragmentBytes = Math.min(maxFragmentBytes, Math.max(minFragmentBytes, this.bytes >>> 4));
  }
}
