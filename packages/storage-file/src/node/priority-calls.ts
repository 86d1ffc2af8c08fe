import { performance } from 'node:perf_hooks';
import type { SyncGauge } from '../io/sync-mode.ts';
import { inLoop, inPool, WatchedPool } from './file-calls.ts';
import type { FileCall, FileCalls, Finished } from './file-calls.ts';
import { JournalThread } from './journal-thread.ts';

/**
 * Keeps one queue of calls on which a member's writes depend out of the thread pool, where they would wait for the application's
 * jobs. A thread costs about 10 MB, so short calls run in the event loop until syncs leave it, or until a call is long.
 */
export class PriorityCalls implements FileCalls {
  readonly #pool = new WatchedPool();
  readonly #thread: JournalThread;
  readonly #gauge: SyncGauge;
  readonly #stallMs: number;
  /** Where each descriptor was opened. A worker keeps a list of its descriptors, so the same thread must close it. */
  readonly #openers = new Map<unknown, FileCalls>();
  #usesThread = false;

  constructor(gauge: SyncGauge, stallMs: number, report: (text: string) => void) {
    this.#gauge = gauge;
    this.#stallMs = stallMs;
    this.#thread = new JournalThread(this.#pool, report);
  }

  /** True while a call waits for the thread pool, which stands in for a thread that cannot start. */
  get isQueued(): boolean {
    return this.#pool.queued > 0;
  }

  run<Result>(call: FileCall, done: Finished<Result>): void {
    if (call.name === 'close') return this.#close(call, done);
    this.#usesThread ||= this.#gauge.mode === 'pool' || call.isLong === true;
    const place = this.#usesThread ? this.#thread : inLoop;
    place.run<Result>(call, (error, result, report) => {
      if (call.name === 'open' && !error) this.#openers.set(result, place);
      if (report !== undefined && report.diskMs >= this.#stallMs) {
        this.#usesThread = true;
        // The journal is on the same disk, so its next sync would block the event loop again.
        if (place === inLoop && call.name === 'fdatasync') this.#gauge.record(report.diskMs, performance.now());
      }
      done(error, result, report);
    });
  }

  end(done: () => void): void {
    this.#thread.end(done);
  }

  #close<Result>(call: FileCall, done: Finished<Result>): void {
    const [descriptor] = call.args;
    const opener = this.#openers.get(descriptor) ?? inPool;
    this.#openers.delete(descriptor);
    opener.run(call, done);
  }
}
