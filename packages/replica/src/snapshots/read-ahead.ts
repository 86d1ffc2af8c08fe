/** A source sends ahead what the link has carried in this time, so a narrow link gets one chunk at a time. */
const aheadMs = 1000;
/** If chunks follow each other sooner, the round trip costs little, and the memory is saved. */
const longGapMs = 20;

/** Decides how many bytes of a snapshot one source may send without waiting for a request. */
export class ReadAhead {
  /** 0 while each chunk is asked for. */
  bytes = 0;
  private readonly maxBytes: number;
  private lastMs: number;

  /** `nowMs` is the time of the first request. */
  constructor(maxBytes: number, nowMs: number) {
    this.maxBytes = maxBytes;
    this.lastMs = nowMs;
  }

  arrived(chunkBytes: number, nowMs: number): void {
    const gapMs = nowMs - this.lastMs;
    this.lastMs = nowMs;
    if (this.bytes === 0 && gapMs < longGapMs) return;
    // Chunks that were read late arrive together, which says nothing about the link.
    const limit = Math.min(this.maxBytes, 4 * Math.max(this.bytes, chunkBytes));
    this.bytes = Math.min(limit, Math.ceil((chunkBytes * aheadMs) / gapMs));
  }
}
