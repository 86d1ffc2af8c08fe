import type { SyncGauge } from '../../io/sync-mode.ts';
import { PriorityCalls } from '../priority-calls.ts';

/**
 * The two queues for the calls of one data directory. A thread makes one call at a time, so the journal's batches have a queue of their
 * own, in which they never wait behind the syncs of the next segment or of the identity file. Those calls cannot use Node's pool either:
 * the journal may begin to wait for them at any moment, and a job that is queued in the pool cannot be taken back.
 */
export class DirectoryCalls {
  /** The folders whose files these calls serve. */
  readonly folders: Set<string> = new Set();
  /** For the journal's batches, which are the only writes that are synced in the same job. */
  readonly batches: PriorityCalls;
  readonly others: PriorityCalls;

  constructor(gauge: SyncGauge, stallMs: number, report: (text: string) => void) {
    let lastText = '';
    // Whatever keeps one thread from starting also hits the other.
    const reportOnce = (text: string): void => {
      if (text !== lastText) report((lastText = text));
    };
    this.batches = new PriorityCalls(gauge, stallMs, reportOnce);
    this.others = new PriorityCalls(gauge, stallMs, reportOnce);
  }

  get isQueued(): boolean {
    return this.batches.isQueued || this.others.isQueued;
  }

  end(done: () => void): void {
    this.batches.end(() => this.others.end(done));
  }
}
