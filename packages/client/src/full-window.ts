import type { Operation, Reason } from './operation.ts';

export const staleReason: Reason = {
  code: 'E_TIMEOUT',
  text: 'the call waited too long behind others of this client, and was not sent. Send fewer or cheaper ones.',
  leader: undefined,
};

/**
 * Keeps a window that is always full from sending only calls whose time is nearly over. A burst is sent in full. But once calls have had
 * to wait for longer than a whole timeout, a call is sent only in the first quarter of its time.
 */
export class FullWindow {
  #sinceMs = Infinity;

  /** Notes whether calls are left after the window was filled. */
  observe(hasQueue: boolean, nowMs: number): void {
    this.#sinceMs = hasQueue ? Math.min(this.#sinceMs, nowMs) : Infinity;
  }

  /** True if a call that has not been sent should fail instead. */
  isStale({ startMs, deadlineMs, maybeApplied }: Operation, nowMs: number): boolean {
    const timeoutMs = deadlineMs - startMs;
    return startMs - this.#sinceMs > timeoutMs && nowMs - startMs > timeoutMs / 4 && !maybeApplied;
  }
}
