import type { BenchResult } from './result/bench-result.ts';
import type { EmbeddedComparison } from './result/embedded.ts';
import { scoreOf } from '../studies/versus/scorecard/score.ts';
import { columns, prose } from './document.ts';
import type { Block, ReportDocument, Row, Section } from './document.ts';
import { byteSize, counted, duration, exactMs, listed, percentage, rate, ratioText, whole } from './format.ts';
import { calibrationSection } from './sections/calibration.ts';
import { missingSection } from './sections/machine.ts';
import { boundsColumn } from './sections/bounds.ts';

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
  const { length } = disturbedShares(result, comparison);
  const doubts =
    length === 0
      ? []
      : [prose(`Other load on this machine disturbed ${length} of ${counted(comparison.disturbances.length, 'start')}.`)];
  const sections = [
    comparison.samples.length === 0
      ? undefined
      : { id: 'figures', heading: 'Figures', brief: true, blocks: [...doubts, ...tables, note] },
    missingSection(result.notMeasured),
    caveatsSection(result, comparison),
    methodSection(result, comparison),
    calibrationSection(result),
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
  const absolute = figure === 'rate' ? rate : duration;
  const terms = { cores: machine.cores, lostShare: settings.limits.lostShare };
  const scores = depths.flatMap((depth) =>
    others.flatMap((other) => {
      const rounds = samples.filter(({ inFlight }) => inFlight === depth);
      const slicesOf = (name: string) => rounds.flatMap(({ slices }) => slices[name] ?? []);
      const score = scoreOf({ figure, of: ours, to: [other] }, { [ours]: slicesOf(ours), [other]: slicesOf(other) }, terms);
      return score?.theirs === undefined ? [] : [{ ...score, theirs: score.theirs, depth, other }];
    }),
  );
  const bounds = boundsColumn(scores.map(({ halfWidth }) => halfWidth !== undefined));
  const rows = scores.map((score): Row => {
    const { median, low, high } = score.estimate;
    const ends = bounds.text(ratioText(low), ratioText(high), score.halfWidth !== undefined);
    const range = score.halfWidth === undefined ? { text: ends, flag: 'unranked' as const } : ends;
    const figures = [absolute(score.ours), absolute(score.theirs), ratioText(median), range];
    return { cells: [whole(score.depth), score.other, ...figures, score.hasLosses ? 'commands failed' : ''] };
  });
  const names = columns('in flight', 'other library', `>${ours}`, '>other', '>ratio', `>${bounds.name}`, 'warning');
  return { kind: 'table', caption, columns: names, rows, keys: 2 };
}

/** Returns the share of the CPU that others took in each disturbed start. */
function disturbedShares({ settings: { limits } }: BenchResult, { disturbances }: EmbeddedComparison): readonly number[] {
  return disturbances
    .filter(({ foreignCpuShare, stealShare = 0 }) => foreignCpuShare > limits.foreignCpuShare || stealShare > limits.stealShare)
    .map(({ foreignCpuShare, stealShare = 0 }) => foreignCpuShare + stealShare);
}

function caveatsSection(result: BenchResult, comparison: EmbeddedComparison): Section {
  const shares = disturbedShares(result, comparison);
  const sentences = result.warnings.map(({ text }) => text);
  if (shares.length > 0)
    sentences.push(
      `other processes, the kernel and other guests took ${percentage(Math.max(...shares))} of the CPU in the worst start`,
    );
  return { id: 'doubts', heading: 'Caveats', brief: true, blocks: sentences.length === 0 ? [] : [{ kind: 'lesson', sentences }] };
}

function methodSection({ machine, commandLine, version, startedAt }: BenchResult, comparison: EmbeddedComparison): Section {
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
    {
      name: 'machine',
      value: `${machine.cpuModel}, ${counted(machine.cores, 'core')}, ${byteSize(machine.memoryBytes)}, ${machine.system}, file system ${machine.fileSystem ?? 'unknown'}`,
    },
    { name: 'command', value: `${['quorate-bench', ...commandLine].join(' ')} (version ${version}, started ${startedAt})` },
  ];
  return {
    id: 'method',
    heading: 'Method and configuration',
    brief: true,
    blocks: [...configurations, { kind: 'facts', items }],
  };
}
