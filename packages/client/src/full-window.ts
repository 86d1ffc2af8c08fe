import { ShortTimeout } from '@quorate/runtime/internal';
import type { Operation, Reason } from './operation.ts';

/** The fractions of this number's multiples are spread evenly. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

export const staleReason: Reason = {
  code: 'E_TIMEOUT',
  text: 'the call waited too long behind others of this client, and was not sent. Send fewer or cheaper ones.',
  leader: undefined,
};

/**
 * Keeps a window that is always full from sending only calls whose time is nearly over. A burst is sent in full. But once calls have had
 * to wait for longer than a whole timeout, a call is sent only in the first quarter of its time, or of the others' if that is shorter.
 */
export class FullWindow {
  #sinceMs = Infinity;
  #checks = 0;
  readonly #short = new ShortTimeout();

  arrived({ startMs, deadlineMs }: Operation): void {
    if (this.#sinceMs !== Infinity) this.#short.note(deadlineMs - startMs, startMs);
  }

  /** Notes whether calls are left after the window was filled. */
  observe(hasQueue: boolean, nowMs: number): void {
    this.#sinceMs = hasQueue ? Math.min(this.#sinceMs, nowMs) : Infinity;
  }

  /** True if a call that has not been sent should fail instead. */
  isStale({ startMs, deadlineMs, maybeApplied }: Operation, nowMs: number): boolean {
    const timeoutMs = deadlineMs - startMs;
    // With one cutoff for all, calls that began together would fail and return together, and only the first would ever be sent.
    const share = (2 - ((++this.#checks * goldenRatio) % 1)) / 8;
    return startMs - this.#sinceMs > timeoutMs && nowMs - startMs > Math.min(timeoutMs, this.#short.ms) * share && !maybeApplied;
  }
}
