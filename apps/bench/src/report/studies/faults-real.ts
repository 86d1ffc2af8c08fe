import { quantile } from '../../measure/statistics/median.ts';
import { columns, prose } from '../document.ts';
import type { Section } from '../document.ts';
import { duration, percentage, plain } from '../format.ts';
import type { FaultFigures, FaultStudy, RealFigures } from '../result/fault-study.ts';

/** How far a real run may lie outside the range of the seeds: its longest pause in units of T, and its share of time with writes. */
const tolerance = { pauseUnits: 1, availability: 0.15 };

/** True if virtual time has predicted a real run. */
export function agrees(runs: readonly FaultFigures[], real: RealFigures, unitMs: number): boolean {
  const isWithin = (figure: 'pauseMs' | 'availability', margin: number): boolean =>
    runs.some((run) => run[figure] <= real[figure] + margin) && runs.some((run) => run[figure] >= real[figure] - margin);
  return isWithin('pauseMs', tolerance.pauseUnits * unitMs) && isWithin('availability', tolerance.availability);
}

/** Builds the section that puts real runs beside their predictions. Returns undefined if there are none. */
export function realRunsSection({ settings, faults }: FaultStudy): Section | undefined {
  const unitMs = Math.max(1000, settings.electionTimeoutMs);
  const rows = faults.flatMap(({ name, cells, members = settings.members }) =>
    cells.flatMap(({ system, runs, real = [] }) =>
      real.map((one) => {
        const both = (figure: Exclude<keyof RealFigures, 'transport'>, text: (value: number) => string): string =>
          `${text(
            quantile(
              runs.map((run) => run[figure]),
              0.5,
            ),
          )} / ${text(one[figure])}`;
        const figures = [
          both('availability', percentage),
          both('pauseMs', duration),
          both('elections', (count) => plain(count, 1)),
        ];
        return { cells: [name, `${members}`, system, one.transport, ...figures, agrees(runs, one, unitMs) ? 'yes' : 'no'] };
      }),
    ),
  );
  if (rows.length === 0) return undefined;
  const method = `Each row is one run of real processes, whose bytes pass through relays on loopback. It agrees if it lies within the range of the seeds, give or take ${duration(tolerance.pauseUnits * unitMs)} of pause and ${tolerance.availability * 100} percentage points.`;
  const heads = columns('fault', '>members', 'system', 'transport', '>writes succeed', '>longest pause', '>elections', 'agrees');
  return {
    id: 'real-runs',
    heading: 'Virtual time beside real processes',
    brief: true,
    blocks: [prose(method), { kind: 'table', caption: 'Median in virtual time / real run', columns: heads, keys: 4, rows }],
  };
}

/** Returns the CSV columns of a cell's real runs, such as `tcpPauseMs`. */
export function realColumns(real: readonly RealFigures[] = []): Record<string, number> {
  return Object.fromEntries(
    real.flatMap(({ transport, availability, pauseMs, elections }) => [
      [`${transport}Availability`, availability],
      [`${transport}PauseMs`, pauseMs],
      [`${transport}Elections`, elections],
    ]),
  );
}
