import { maxTimerMs } from './timers.ts';

/** Ending this many calls, and beginning their retries, takes about as long as reading the answers of one turn. */
const timeoutsPerTurn = 128;

/**
 * Spreads timeouts that are due together over several turns of the event loop. Thousands of them in one turn would block it for seconds, in
 * which no answer is read and no renewal is sent, so that the retries would time out too.
 */
export class PacedTimeouts {
  private readonly due = new Set<() => void>();
  private ranInTurn = 0;

  /** Calls `run` after `ms` or a little later, and returns a function that cancels the call. */
  set(run: () => void, ms: number): () => void {
    const timer = setTimeout(() => (this.due.add(run), this.runDue()), Math.min(ms, maxTimerMs));
    return () => (clearTimeout(timer), void this.due.delete(run));
  }

  private runDue(): void {
    for (const run of this.due) {
      if (this.ranInTurn === timeoutsPerTurn) return;
      if (this.ranInTurn++ === 0) setTimeout(() => ((this.ranInTurn = 0), this.runDue()), 1);
      this.due.delete(run);
      run();
    }
  }
}
