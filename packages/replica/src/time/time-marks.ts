const spacingMs = 30_000;
const maxMarks = 128;

interface Mark {
  readonly value: number;
  readonly atMs: number;
}

/**
 * Remembers roughly by which cluster time a counter had reached each value. Old marks are thinned out, so an answer is late by up to
 * 30 s or a quarter of the age, and never early.
 *
 * Older releases drop the marks from a snapshot, so members may have different ones. They may decide what to propose, but never what a
 * command does.
 */
export class TimeMarks {
  private marks: Mark[] = [];
  /** The time of the last entry, or Infinity if it is unknown. */
  private lastMs = Number.POSITIVE_INFINITY;

  /** Must be called before each entry, with the value so far and the time of that entry. */
  advance(value: number, nowMs: number): void {
    if (Math.floor(nowMs / spacingMs) > Math.floor(this.lastMs / spacingMs) && value !== this.marks.at(-1)?.value) {
      if (this.marks.push({ value, atMs: this.lastMs }) > maxMarks) this.thin(nowMs);
    }
    this.lastMs = nowMs;
  }

  /** Returns for how long the counter has been at `value` or above. It must have reached that value. */
  ageMs(value: number, nowMs: number): number {
    return Math.max(0, nowMs - (this.marks.find((mark) => mark.value >= value)?.atMs ?? this.lastMs));
  }

  /** Returns a value that the counter had reached by `atMs`, or 0. */
  valueAt(atMs: number, current: number): number {
    return atMs >= this.lastMs ? current : (this.marks.findLast((mark) => mark.atMs <= atMs)?.value ?? 0);
  }

  /** Returns the time of the last entry, and then each mark (little-endian f64 each). Undefined if there is no mark yet. */
  encode(): Uint8Array | undefined {
    if (this.marks.length === 0) return undefined;
    const numbers = [this.lastMs, ...this.marks.flatMap(({ value, atMs }) => [value, atMs])];
    const view = new DataView(new ArrayBuffer(8 * numbers.length));
    numbers.forEach((number, i) => view.setFloat64(8 * i, number, true));
    return new Uint8Array(view.buffer);
  }

  /** `lastMs` replaces the stored time of the last entry, which an older release may have copied without updating it. */
  restore(bytes: Uint8Array | undefined, lastMs?: number): void {
    const view = new DataView(Uint8Array.from(bytes ?? []).buffer);
    this.marks = [];
    for (let at = 8; at + 16 <= view.byteLength; at += 16)
      this.marks.push({ value: view.getFloat64(at, true), atMs: view.getFloat64(at + 8, true) });
    this.lastMs = lastMs ?? (this.marks.length > 0 ? view.getFloat64(0, true) : Number.POSITIVE_INFINITY);
  }

  /** Drops the mark that leaves the smallest gap in proportion to its age. */
  private thin(nowMs: number): void {
    const { marks } = this;
    const gaps = marks.slice(2).map(({ atMs }, i) => (atMs - (marks[i] as Mark).atMs) / (nowMs - atMs));
    marks.splice(gaps.indexOf(Math.min(...gaps)) + 1, 1);
  }
}
