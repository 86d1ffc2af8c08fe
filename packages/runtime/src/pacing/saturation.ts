import { elapsedMs, type Stamp } from './format.ts';

/** A link is saturated once frames have waited for so long, with no break of that length. */
const lastingMs = 1500;
const warnEveryMs = 60_000;
/** On a saturated link, the bytes of one receipt take about 40 ms. Smaller amounts than `bunchBytes` may share a message of the transport. */
const bunchMs = 10;
const bunchBytes = 65_536;

/** Notices that a link carries less than its owner sends, and measures how much the link does carry. */
export class Saturation {
  private sinceMs = 0;
  private lastMs = Number.NEGATIVE_INFINITY;
  private warnedMs = Number.NEGATIVE_INFINITY;
  private bytes = 0;
  private firstInFlight = 0;
  private arrivedMs = 0;

  /** Notes a receipt. Returns true if a warning is due. */
  note({ bytes, inFlight, arrivedMs }: Stamp, nowMs: number, isBacklogged: boolean): boolean {
    this.bytes += bytes;
    // Bytes that arrive in bunches, or a window that keeps doubling, have waited for a busy process and not for the link.
    const isWide = bytes >= bunchBytes && (elapsedMs(this.arrivedMs, arrivedMs) < bunchMs || inFlight > 2 * this.firstInFlight);
    if (bytes >= bunchBytes) this.arrivedMs = arrivedMs;
    if (!isBacklogged) return false;
    if (isWide || nowMs - this.lastMs > lastingMs) {
      this.firstInFlight = inFlight;
      this.sinceMs = nowMs;
      this.bytes = 0;
    } else if (nowMs - this.sinceMs > 4 * lastingMs) {
      // Halving lets the rate follow a link that changes.
      this.sinceMs = (this.sinceMs + nowMs) / 2;
      this.bytes /= 2;
    }
    this.lastMs = nowMs;
    if (this.bytesPerSecond(nowMs) === undefined || nowMs - this.warnedMs < warnEveryMs) return false;
    this.warnedMs = nowMs;
    return true;
  }

  /** Returns the rate of a saturated link, and otherwise undefined. */
  bytesPerSecond(nowMs: number): number | undefined {
    const lastedMs = this.lastMs - this.sinceMs;
    return lastedMs < lastingMs || nowMs - this.lastMs > lastingMs ? undefined : Math.round((1000 * this.bytes) / lastedMs);
  }
}

/** Describes a saturated link for a log line or an error. */
export function saturationText(peer: string, bytesPerSecond: number): string {
  return `link to ${peer} is saturated at ${(bytesPerSecond / 125_000).toFixed(1)} Mbit/s`;
}
