import { detach } from './detach.ts';

/** Implements `Host.endOfTurn`: all callbacks of one turn run in a single task, which `schedule` adds to the event loop. */
export function createTurn(schedule: (run: () => void) => void): (run: () => void) => void {
  let runs: (() => void)[] = [];
  const scheduleEnd = (): void => schedule(end);
  const end = (): void => {
    const now = runs;
    runs = [];
    for (let i = 0; i < now.length; i++) {
      try {
        now[i]?.();
      } catch (error) {
        // The error must reach the process, but the remaining callbacks of this turn still have to run.
        if (i + 1 < now.length) {
          if (runs.length === 0) detach(scheduleEnd);
          runs.unshift(...now.slice(i + 1));
        }
        throw error;
      }
    }
  };
  return (run) => {
    if (runs.length === 0) detach(scheduleEnd);
    runs.push(run);
  };
}
