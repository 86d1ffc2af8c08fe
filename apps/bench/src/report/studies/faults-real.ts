import { quantile } from '../../measure/statistics/median.ts';
import { healText, latencyText } from '../answer/slow-members.ts';
import { columns, prose } from '../document.ts';
import type { Section } from '../document.ts';
import { duration, exactMs, percentage, plain } from '../format.ts';
import type { FaultFigures, FaultStudy, RealFigures } from '../result/fault-study.ts';

/** How far a real run may lie outside the range of the seeds: its longest pause in units of T, and the other figures in their own. */
const tolerance = { pauseUnits: 1, availability: 0.15, medianMs: 50, healMs: 2000 };

/** True if virtual time has predicted a real run. */
export function agrees(runs: readonly FaultFigures[], real: RealFigures, unitMs: number): boolean {
  const margins = { ...tolerance, pauseMs: tolerance.pauseUnits * unitMs };
  return (['pauseMs', 'availability', 'medianMs', 'healMs'] as const).every((figure) => {
    if (real[figure] === undefined) return true;
    // A run that did not heal agrees only with another such run.
    const [value, predicted] = [real[figure] ?? Infinity, runs.map((run) => run[figure] ?? Infinity)];
    return predicted.some((one) => one <= value + margins[figure]) && predicted.some((one) => one >= value - margins[figure]);
  });
}

/** Builds the section that puts real runs beside their predictions. Returns undefined if there are none. */
export function realRunsSection({ settings, faults }: FaultStudy): Section | undefined {
  const unitMs = Math.max(1000, settings.electionTimeoutMs);
  const hasSlowMember = faults.some(({ cells }) => cells.some(({ real = [] }) => latencyText(real) !== ''));
  const slowness = hasSlowMember ? [latencyText, healText] : [];
  const rows = faults.flatMap(({ name, cells, members = settings.members }) =>
    cells.flatMap(({ system, runs, real = [] }) =>
      real.map((one) => {
        const both = (figure: 'availability' | 'pauseMs' | 'elections', text: (value: number) => string): string =>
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
          ...slowness.map((text) => text(runs) && `${text(runs)} / ${text([one])}`),
        ];
        return { cells: [name, `${members}`, system, one.transport, ...figures, agrees(runs, one, unitMs) ? 'yes' : 'no'] };
      }),
    ),
  );
  if (rows.length === 0) return undefined;
  const method = `Each row is one run of real processes, whose bytes pass through relays on loopback. It agrees if it lies within the range of the seeds, give or take ${duration(tolerance.pauseUnits * unitMs)} of pause and ${tolerance.availability * 100} percentage points.${hasSlowMember ? ` With a slow member, the median latency may differ by ${exactMs(tolerance.medianMs)}, and the time to heal by ${exactMs(tolerance.healMs)}.` : ''}`;
  const heads = columns(
    'fault',
    '>members',
    'system',
    'transport',
    '>writes succeed',
    '>longest pause',
    '>elections',
    ...(hasSlowMember ? ['>median latency', '>time to heal'] : []),
    'agrees',
  );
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
