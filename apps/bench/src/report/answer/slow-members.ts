import { median } from '../../measure/statistics/median.ts';
import type { CsvRow } from '../csv/csv-text.ts';
import { duration } from '../format.ts';
import type { SlownessFigures } from '../result/fault-study.ts';

/** The note of a heat map that has a slow leader. */
export const healingNote =
  'A slow leader delays every write until the runtime replaces it, which works alike for every protocol.';

/** Returns the times to heal in ascending order. It is infinite for a run that did not heal. */
export function healTimes(runs: readonly SlownessFigures[]): readonly number[] {
  return runs.flatMap(({ healMs }) => (healMs === undefined ? [] : (healMs ?? Infinity))).toSorted((a, b) => a - b);
}

/** Formats the median time to heal, and counts the runs that did not heal. It is empty without a slow leader. */
export function healText(runs: readonly SlownessFigures[]): string {
  const times = healTimes(runs);
  const missed = times.filter((ms) => ms === Infinity).length;
  if (times.length === 0) return '';
  if (2 * missed >= times.length) return missed === times.length ? 'not healed' : `not healed in ${missed} of ${times.length}`;
  // The median lies among the runs that healed, but an infinite neighbour would spoil its interpolation.
  const medianMs = median(times.map((ms) => Math.min(ms, Number.MAX_SAFE_INTEGER)));
  return `${duration(medianMs)}${missed === 0 ? '' : ` (${missed} of ${times.length} not)`}`;
}

/** Formats the median of the runs' median latencies. It is empty without a slow member. */
export function latencyText(runs: readonly SlownessFigures[]): string {
  const latenciesMs = runs.flatMap(({ medianMs }) => medianMs ?? []);
  return latenciesMs.length === 0 ? '' : duration(median(latenciesMs));
}

/** Returns the CSV columns of a run with a slow member. Those of a real run begin with its transport, as in `tcpHealMs`. */
export function slownessColumns({ medianMs, healMs, transport }: SlownessFigures & { readonly transport?: string }): CsvRow {
  if (medianMs === undefined) return {};
  const healed = healMs === undefined ? undefined : healMs !== null;
  return transport === undefined
    ? { medianMs, healMs: healMs ?? undefined, healed }
    : { [`${transport}MedianMs`]: medianMs, [`${transport}HealMs`]: healMs ?? undefined, [`${transport}Healed`]: healed };
}
