import { sleep } from './waiting.ts';
import type { Clock } from './waiting.ts';

/** What `Freshness` needs of a member, a client or a group. */
interface FreshnessParts {
  readonly clock: Clock;
  /** The pause between two probes. Each may take twice as long. */
  readonly intervalMs: number;
  /** A linearizable read, on the path of the subscriptions. */
  readonly probe: (timeoutMs: number) => Promise<unknown>;
  readonly isClosed: () => boolean;
}

/**
 * Tells subscribers whether they may be missing changes. Silence cannot tell them, and neither can the presence of a leader, which a member
 * also has while it lags. So one read is repeated for all of them, as long as any listens.
 */
export class Freshness {
  readonly #parts: FreshnessParts;
  readonly #listeners = new Set<(isStale: boolean) => void>();
  #isStale = false;
  #loop: AbortController | undefined;

  constructor(parts: FreshnessParts) {
    this.#parts = parts;
  }

  get isIdle(): boolean {
    return this.#listeners.size === 0;
  }

  listen(onStale: (isStale: boolean) => void, stop: AbortSignal): void {
    // An exception of one listener is uncaught, and must not end the loop of the others.
    const tell = (isStale: boolean): void => void Promise.resolve().then(() => (stop.aborted ? undefined : onStale(isStale)));
    this.#listeners.add(tell);
    if (this.#isStale) tell(true);
    stop.addEventListener('abort', () => {
      this.#listeners.delete(tell);
      if (!this.isIdle) return;
      this.#loop?.abort();
      [this.#loop, this.#isStale] = [undefined, false];
    });
    if (this.#loop === undefined) void this.#probeUntil((this.#loop = new AbortController()).signal);
  }

  async #probeUntil(stop: AbortSignal): Promise<void> {
    const { clock, intervalMs, probe, isClosed } = this.#parts;
    const isOver = (): boolean => stop.aborted || isClosed();
    while (!isOver()) {
      const [{ status }] = await Promise.allSettled([probe(2 * intervalMs)]);
      if (isOver()) return;
      const isStale = status === 'rejected';
      if (isStale !== this.#isStale) for (const tell of this.#listeners) tell(isStale);
      this.#isStale = isStale;
      await sleep(clock, intervalMs, stop);
    }
  }
}
