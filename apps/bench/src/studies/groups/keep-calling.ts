import type { Calls } from '../../report/result/shard-study.ts';

/** Real or virtual time. */
export interface Clock {
  readonly nowMs: number;
  pause(ms: number): Promise<unknown>;
}

const retryMs = 10;

/** Lets each caller make one call after the other for `ms`, and waits for the last ones. A caller pauses after a failure. */
export async function keepCalling(
  clock: Clock,
  { callers, ms }: { readonly callers: number; readonly ms: number },
  call: (caller: number) => Promise<unknown>,
): Promise<Calls> {
  const calls = { succeeded: 0, failed: 0, longestMs: 0 };
  const endMs = clock.nowMs + ms;
  const run = async (caller: number): Promise<void> => {
    for (let nowMs = clock.nowMs, sinceMs = nowMs; nowMs < endMs;) {
      let hasSucceeded = true;
      try {
        await call(caller);
      } catch {
        hasSucceeded = false;
        await clock.pause(retryMs);
      }
      ({ nowMs } = clock);
      calls[hasSucceeded ? 'succeeded' : 'failed'] += 1;
      calls.longestMs = Math.max(calls.longestMs, nowMs - sinceMs);
      if (hasSucceeded) sinceMs = nowMs;
    }
  };
  await Promise.all(Array.from({ length: callers }, (_, caller) => run(caller)));
  return calls;
}
