import type { BenchResult } from '../result/bench-result.ts';
import type { Block, Section } from '../document.ts';
import { columns, prose } from '../document.ts';
import { duration, plain, ratioText } from '../format.ts';
import { cellNamed, flaggedName, isFlawed, systemNames } from '../systems.ts';
import { whyNoQuotient } from '../quotients.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import { boundsColumn } from './bounds.ts';

/** Builds the section on lock handover time, relative to a commit. Returns undefined if that workload did not run. */
export function lockHandoverSection(result: BenchResult): Section | undefined {
  const tables = result.groups.flatMap(({ cells: ids, text }): Block[] => {
    const cells = ids.flatMap((id) => cellNamed(result, id) ?? []);
    const bounds = boundsColumn(cells.map(({ repeats }) => repeats.length >= minRounds));
    const rows = cells.flatMap((cell) => {
      if (cell.handOver === undefined) return [];
      const { system, latency, handOver, verdict } = cell;
      const { ratio, commitP50Ms, commitP99Ms, wakeUpsPerRelease } = handOver;
      const texts = [
        flaggedName(systemNames(result)(system), verdict.reasons),
        duration(latency.p50Ms),
        duration(commitP50Ms),
        `${ratioText(ratio.median)}, ${bounds.text(ratioText(ratio.low), ratioText(ratio.high), cell.repeats.length >= minRounds)}`,
        plain(wakeUpsPerRelease, 3),
        duration(latency.p99Ms),
        duration(commitP99Ms),
      ];
      return [{ cells: texts, unranked: isFlawed(verdict.reasons) }];
    });
    if (rows.length === 0) return [];
    const names = columns('system', '>p50', '>of a commit', `>÷ commit, ${bounds.name}`, '>wake-ups', '>p99', '>of a commit');
    return [{ kind: 'table', caption: `Hand-over: ${text}`, columns: names, rows }];
  });
  if (tables.length === 0) return undefined;
  return {
    id: 'hand-over',
    heading: 'Locks under contention',
    brief: true,
    blocks: [prose(`${explanation} ${whyNoQuotient}`), ...tables],
  };
}

const explanation =
  'A hand-over lasts from when the holder sends its release until the next holder receives its grant. The reference commit is an uncontended release, sent to the same port of the leader between hand-overs. Wake-ups are the responses to waiting clients per release.';
