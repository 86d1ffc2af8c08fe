/** A link is saturated once frames have waited for so long, with no break of that length. */
const lastingMs = 1500;
const warnEveryMs = 60_000;

/** Notices that a link carries less than its owner sends, and measures how much the link does carry. */
export class Saturation {
  private sinceMs = 0;
  private lastMs = Number.NEGATIVE_INFINITY;
  private warnedMs = Number.NEGATIVE_INFINITY;
  private bytes = 0;

  /** Notes a receipt. Returns true if a warning is due. */
  note(bytes: number, nowMs: number, isBacklogged: boolean): boolean {
    this.bytes += bytes;
    if (!isBacklogged) return false;
    if (nowMs - this.lastMs > lastingMs) {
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
