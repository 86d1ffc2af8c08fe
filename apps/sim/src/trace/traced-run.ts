import type { SeedReport, SeedRun } from '../run-seed.ts';
import type { UnknownCall } from '../workloads/workload.ts';
import type { TraceLine } from './trace-format.ts';
import { tracer } from './tracer.ts';

/** The report of a run and its trace. */
export interface TracedRun {
  readonly report: SeedReport;
  readonly lines: readonly TraceLine[];
}

/** Records the events of the run that `start` makes with the given hooks. */
export function traced<Report extends SeedReport>(
  start: (hooks: Pick<SeedRun, 'watch' | 'told'>) => Report,
): TracedRun & { readonly report: Report } {
  const lines: TraceLine[] = [];
  const write = (line: TraceLine): void => void lines.push(line);
  let unknown: readonly UnknownCall[] = [];
  const report = start({ watch: (scene) => [tracer(scene, write)], told: (calls) => (unknown = calls) });
  for (const call of unknown) write(unknownCall(call));
  for (const { atMs, invariant, text } of report.violations)
    write({ atMs, who: 'world', what: 'VIOLATION', text: `${invariant}: ${text}` });
  // `toSorted` is stable, so that events of the same instant keep their order.
  return { report, lines: lines.toSorted((a, b) => a.atMs - b.atMs) };
}

function unknownCall({ process, text, calledMs }: UnknownCall): TraceLine {
  return { atMs: calledMs, who: `call ${process}`, what: 'unknown', text: `the client never learned the outcome of ${text}` };
}
