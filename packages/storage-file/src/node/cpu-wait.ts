import fs from 'node:fs';

const space = 0x20;
const zero = 0x30;
/** A reading takes about 10 µs, so one serves as the mark for this long. A wait may be overestimated by as much. */
const markLastsMs = 5;

/**
 * Tells how long the event loop's thread has been ready to run without getting a CPU. Only Linux reports that, as the second number in
 * `/proc/thread-self/schedstat`.
 */
export class CpuWait {
  readonly #text = new Uint8Array(64);
  #fd: number | undefined;
  #markedAtMs = Number.NEGATIVE_INFINITY;
  /** The total wait of the thread at the mark, if it is known. */
  #markMs: number | undefined;

  begin(): void {
    try {
      this.#fd ??= fs.openSync('/proc/thread-self/schedstat', 'r');
    } catch {
      // Syncs are then judged by their whole duration.
    }
  }

  end(): void {
    if (this.#fd !== undefined) fs.closeSync(this.#fd);
    this.#fd = undefined;
  }

  /** Called when a sync begins. */
  mark(nowMs: number): void {
    if (nowMs >= this.#markedAtMs + markLastsMs) this.sinceMarkMs(nowMs);
  }

  /** Returns the wait since the last mark, or 0 if it is unknown, and sets a new mark. */
  sinceMarkMs(nowMs: number): number {
    const before = this.#markMs;
    this.#markedAtMs = nowMs;
    this.#markMs = this.#totalMs();
    return before === undefined || this.#markMs === undefined ? 0 : this.#markMs - before;
  }

  #totalMs(): number | undefined {
    if (this.#fd === undefined) return undefined;
    const text = this.#text;
    let length: number;
    try {
      length = fs.readSync(this.#fd, text, 0, text.length, 0);
    } catch {
      return undefined;
    }
    let nanoseconds = 0;
    for (let i = text.indexOf(space) + 1; i < length && text[i] !== space; i++)
      nanoseconds = 10 * nanoseconds + ((text[i] as number) - zero);
    return nanoseconds / 1e6;
  }
}
