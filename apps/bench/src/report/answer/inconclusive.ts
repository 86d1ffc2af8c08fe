import type { BenchResult } from '../result/bench-result.ts';
import type { Ratio } from '../result/group.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import { counted, listed, percentage } from '../format.ts';
import { contestsOf } from './contests.ts';
import type { Contest } from './contests.ts';

/** Says in one line which comparisons were inconclusive. Returns undefined if none was. */
export function inconclusiveText(result: BenchResult): string | undefined {
  const { repeats } = result.settings;
  const contests = contestsOf(result).filter(({ cells }) => cells.length > 1);
  if (contests.length === 0) return undefined;
  if (repeats < minRounds && result.cells.some(({ system }) => system.name !== undefined))
    return `${counted(repeats, 'round')} cannot show which system is faster: these differences may be noise. A ranking needs --repeats ${minRounds} or more.`;
  if (repeats < minRounds)
    return `${counted(repeats, 'round')} cannot show which protocol is faster: these differences may be noise. For a ranking, which takes up to an hour, run: npx quorate-bench compare`;
  const parts = contests.flatMap(equalsIn);
  return parts.length === 0 ? undefined : `No significant difference was found on this machine between ${listed(parts)}.`;
}

/** Describes the pairs without a significant difference, each with the largest difference that its interval allows. */
function equalsIn({ group, cells, operations, nameOf }: Contest): readonly string[] {
  const name = (id: string): string =>
    cells
      .filter((cell) => cell.id === id)
      .map(nameOf)
      .join('');
  return group.ratios
    .filter(({ metric, verdict }) => metric === 'operationsPerSecond' && verdict === 'no-difference')
    .map(
      (ratio) =>
        `${name(ratio.to)} and ${name(ratio.of)} in ${operations} per second (${percentage(largestDifference(ratio))} at most)`,
    );
}

function largestDifference({ low, high }: Ratio): number {
  return Math.max(1 - low, high - 1);
}
