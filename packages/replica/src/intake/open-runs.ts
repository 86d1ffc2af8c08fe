import { invariant } from '@quorate/interface';
import type { BatchPart } from '../commands/forwarding.ts';
import type { BatchSequences } from '../commands/run-builder.ts';

/** A batch of commands that the core has received, and not yet reported as appended or rejected. */
export interface OpenRun {
  readonly firstId: number;
  readonly count: number;
  readonly bytes: number;
  reported: number;
  /**
   * The sequence numbers of the commands, if they come from this member's callers. Undefined if the batch was forwarded or
   * activates a version.
   */
  readonly own: BatchSequences | undefined;
  readonly forwarded: BatchPart | undefined;
  /** Set only for a version activation or a seal, which have no caller. */
  readonly onRejected?: (() => void) | undefined;
}

/** The batches that await the core's report, oldest first. */
export class OpenRuns {
  list: OpenRun[] = [];

  /** Notes the core's report on `count` proposals. `each` gets the range of ids that it covers in each batch. */
  report(first: number, count: number, each?: (run: OpenRun, from: number, to: number) => void): void {
    let finished = false;
    for (const run of this.list) {
      const from = Math.max(first, run.firstId);
      const to = Math.min(first + count, run.firstId + run.count);
      if (from >= to) continue;
      run.reported += to - from;
      invariant(run.reported <= run.count, 'the core must report each proposal only once');
      finished ||= run.reported === run.count;
      each?.(run, from, to);
    }
    if (finished) this.list = this.list.filter((run) => run.reported < run.count);
  }
}
