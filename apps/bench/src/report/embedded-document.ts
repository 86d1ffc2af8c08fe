import type { BenchResult } from './result/bench-result.ts';
import type { EmbeddedComparison } from './result/embedded.ts';
import { scoreOf } from '../studies/versus/scorecard/score.ts';
import { columns, prose } from './document.ts';
import type { Block, ReportDocument, Section } from './document.ts';
import { counted, exactMs, listed, percentage, whole } from './format.ts';
import { missingSection } from './sections/machine.ts';
import { boundsColumn } from './sections/bounds.ts';
import { closingSections } from './sections/closing.ts';
import { isDisturbed } from '../measure/statistics/verdict.ts';
import { scoreCells } from './scorecard/score-sections.ts';

/** Builds the report of `versus --embedded`. */
export function embeddedDocument(result: BenchResult, comparison: EmbeddedComparison): ReportDocument {
  const tables = [
    table(result, comparison, { figure: 'rate', caption: 'Commands per second: a ratio above 1 favors Quorate' }),
    table(result, comparison, {
      figure: 'cpu',
      caption: 'CPU time per command, of all three processes: a ratio below 1 favors Quorate',
    }),
  ];
  if (comparison.cold !== undefined) {
    const cold = { ...comparison, samples: comparison.cold };
    tables.push(
      table(result, cold, { figure: 'rate', caption: 'Cold: commands per second in the first fifth of the warm-up' }),
      table(result, cold, { figure: 'cpu', caption: 'Cold: CPU time per command' }),
    );
  }
  const note = prose(
    'Figures are medians of the rounds, and the ratio is the typical one of a round. With too few rounds for an interval, the parentheses show their range.',
  );
  const disturbed = comparison.disturbances.filter((start) => isDisturbed(start, result.settings.limits));
  const worst = percentage(Math.max(...disturbed.map(({ foreignCpuShare, stealShare = 0 }) => foreignCpuShare + stealShare)));
  const doubt = `Other load on this machine disturbed ${disturbed.length} of ${counted(comparison.disturbances.length, 'start')}, and took ${worst} of the CPU in the worst.`;
  const doubts = disturbed.length === 0 ? [] : [prose(doubt)];
  const sections = [
    comparison.samples.length === 0
      ? undefined
      : { id: 'figures', heading: 'Figures', brief: true, blocks: [...doubts, ...tables, note] },
    missingSection(result.notMeasured),
    ...closingSections(result, [], [methodSection(comparison)]),
  ];
  return {
    title: 'An embedded member beside other libraries',
    subtitle: `${listed(comparison.libraries.map(({ name }) => name))}, three processes each with synced files, measured in alternation on ${counted(result.machine.cores, 'core')}.`,
    sections: sections.flatMap((section) => section ?? []),
  };
}

function table(
  { machine, settings }: BenchResult,
  { depths, libraries, samples }: EmbeddedComparison,
  { figure, caption }: { readonly figure: 'rate' | 'cpu'; readonly caption: string },
): Block {
  const [ours = '', ...others] = libraries.map(({ name }) => name);
  const terms = { cores: machine.cores, lostShare: settings.limits.lostShare };
  const scores = depths.flatMap((depth) =>
    others.flatMap((other) => {
      const rounds = samples.filter(({ inFlight }) => inFlight === depth);
      const slicesOf = (name: string) => rounds.flatMap(({ slices }) => slices[name] ?? []);
      const score = scoreOf({ figure, of: ours, to: [other] }, { [ours]: slicesOf(ours), [other]: slicesOf(other) }, terms);
      return score?.theirs === undefined ? [] : [{ ...score, depth, other }];
    }),
  );
  const bounds = boundsColumn(scores.map(({ halfWidth }) => halfWidth !== undefined));
  const rows = scores.map((score) => ({ cells: [whole(score.depth), score.other, ...scoreCells(score, bounds, 'commands')] }));
  const names = columns('in flight', 'other library', `>${ours}`, '>other', '>ratio', `>${bounds.name}`, 'warning');
  return { kind: 'table', caption, columns: names, rows, keys: 2 };
}

function methodSection(comparison: EmbeddedComparison): Section {
  const { libraries, commandBytes, snapshotEntries, rounds, starts, sliceMs, warmUpMs, warmUpCommands: count } = comparison;
  const warmUp =
    count === undefined
      ? `is first loaded for ${exactMs(warmUpMs)} at each depth`
      : `first gets ${whole(count)} commands if one is in flight, and ${whole(10 * count)} at each other depth`;
  const configurations = libraries.map((library) => prose(`${library.name} (${library.version}): ${library.configuration}`));
  const items = [
    {
      name: 'all libraries',
      value: `The state counts commands of ${whole(commandBytes)} bytes. Election timeout of 1 s, no TLS, no client sessions, a snapshot about every ${whole(snapshotEntries)} entries.`,
    },
    {
      name: 'load',
      value: 'Callers run in the leader’s process, and each sends its next command when the leader has applied the last.',
    },
    {
      name: 'rounds',
      value: `${counted(rounds, 'round')} over ${counted(starts, 'start')}, each with ${exactMs(sliceMs)} for every library and depth, libraries in random order. A new cluster ${warmUp}.`,
    },
    {
      name: 'after each load',
      value:
        'Work that is left, such as compaction, counts towards CPU time and rate. Every member must then have applied each acknowledged command, and none that was not sent.',
    },
  ];
  return {
    id: 'method',
    heading: 'Method and configuration',
    brief: true,
    blocks: [...configurations, { kind: 'facts', items }],
  };
}
