/** The part of an `AbortSignal` that a replica uses. */
export interface CancelSignal {
  readonly aborted: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

const waiting = new WeakMap<CancelSignal, { readonly calls: Set<() => void>; readonly listener: () => void }>();

/**
 * Calls `aborted` when the signal is aborted, and returns a function that cancels that. All calls share one listener of the signal,
 * because Node warns of a leak at the eleventh, and searches the listeners each time one is added or removed.
 */
export function whenAborted(signal: CancelSignal, aborted: () => void): () => void {
  let shared = waiting.get(signal);
  if (shared === undefined) {
    const calls = new Set<() => void>();
    shared = {
      calls,
      listener() {
        for (const call of calls) call();
      },
    };
    waiting.set(signal, shared);
  }
  const { calls, listener } = shared;
  if (calls.size === 0) signal.addEventListener('abort', listener);
  calls.add(aborted);
  return () => {
    if (calls.delete(aborted) && calls.size === 0) signal.removeEventListener('abort', listener);
  };
}
