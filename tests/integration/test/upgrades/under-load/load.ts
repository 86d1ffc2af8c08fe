import { setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';

/** Makes one call, and resolves with whether it was acknowledged. It rejects if an answer is wrong. */
export type Caller = () => Promise<boolean>;

/** Limits the rate, so that the test's cost does not depend on the speed of the machine. */
const pauseMs = 10;

/** Repeats each caller until `stop`. */
export function startLoad(callers: readonly Caller[]) {
  const loops = callers.map((call) => ({ call, acknowledged: 0 }));
  const stopping = new AbortController();
  const isRunning = (): boolean => !stopping.signal.aborted;
  const repeat = async (loop: (typeof loops)[number]): Promise<void> => {
    while (isRunning()) {
      if (await loop.call()) loop.acknowledged++;
      await pause(pauseMs);
    }
  };
  const ended = Promise.all(loops.map(repeat));
  // `advance` and `stop` report the failure.
  ended.catch(() => stopping.abort());
  onTestFinished(() => stopping.abort());

  return {
    /** Waits until every caller has ten further acknowledgements. */
    async advance(): Promise<void> {
      const goals = loops.map(({ acknowledged }) => acknowledged + 10);
      const lagging = () => loops.filter(({ acknowledged }, i) => isRunning() && acknowledged < (goals[i] ?? 0)).length;
      await expect.poll(lagging, { timeout: 60_000 }).toBe(0);
      if (!isRunning()) await ended;
    },
    async stop(): Promise<void> {
      stopping.abort();
      await ended;
    },
  };
}
