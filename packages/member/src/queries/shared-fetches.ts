import type { ReadOptions } from '@quorate/client';
import { checkCallOptions } from '@quorate/runtime/internal';

type Fetch = (options: ReadOptions | undefined) => Promise<Uint8Array>;

/** Lets the reads that a client begins together share one transfer of the state, unless one has a signal or a callback of its own. */
export function sharedFetches(fetch: Fetch): Fetch {
  const unsent = new Map<string, Promise<Uint8Array>>();
  return (options) => {
    if (Object.keys(options ?? {}).some((name) => name !== 'consistency' && name !== 'timeoutMs')) return fetch(options);
    checkCallOptions(options, Number.MIN_VALUE);
    const key = `${options?.consistency} ${options?.timeoutMs}`;
    const shared =
      unsent.get(key) ??
      Promise.resolve().then(() => {
        // No read may join one that has been sent, because it must see what was acknowledged since.
        unsent.delete(key);
        return fetch(options);
      });
    unsent.set(key, shared);
    return shared;
  };
}
