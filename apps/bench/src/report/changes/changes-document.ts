import { answerId } from '../answer/answer-section.ts';
import { disturbedSentence } from '../answer/inconclusive.ts';
import { columns, prose } from '../document.ts';
import type { Block, ReportDocument, Section, Table } from '../document.ts';
import { counted, figure, listed, ratioText } from '../format.ts';
import type { ReportSource, SavedResult } from '../report-source.ts';
import { isMeasured } from '../result/bench-result.ts';
import type { BenchResult } from '../result/bench-result.ts';
import { codeText, commandText } from '../sections/provenance.ts';
import { differingPaths, fieldsOf } from './fields.ts';
import type { Fields } from './fields.ts';
import { matchCells, measuredChanges } from './measured-changes.ts';
import type { Match } from './measured-changes.ts';
import { faultStudyFormat } from '../result/fault-study.ts';
import type { FaultStudy } from '../result/fault-study.ts';

/** What one kind of comparison adds to the report. */
interface Part {
  readonly sentences: readonly string[];
  readonly blocks: readonly Block[];
}

/** Builds the report that compares a result with an earlier one of the same format. */
export function changesDocument(
  { measured, simulated, simulatedSystems, study }: ReportSource,
  baseline: SavedResult,
): ReportDocument {
  const result = [measured, simulated, simulatedSystems, study].find((one) => one?.format === baseline.format);
  if (result === undefined) throw new RangeError(`no result has the format of the baseline, ${baseline.format}`);
  const real = isMeasured(baseline) && isMeasured(result) ? realPart(baseline, result) : undefined;
  const parts = [...(real === undefined ? [] : [real]), virtualPart(baseline, result)];
  const setup = setupPart(baseline, result, real?.matches ?? []);
  const found = parts.flatMap(({ sentences }) => sentences);
  const sentences = [...(found.length > 0 ? found : ['The results have no cells to compare.']), ...setup.sentences];
  const sections: Section[] = [
    {
      id: answerId,
      heading: 'Summary',
      brief: true,
      blocks: [{ kind: 'lesson', sentences }, ...parts.flatMap(({ blocks }) => blocks)],
    },
    { id: 'setup', heading: 'What differs between the runs', brief: true, blocks: setup.blocks },
  ];
  const subtitle = isMeasured(baseline) && isMeasured(result) ? `Started ${result.startedAt} and ${baseline.startedAt}` : '';
  return { title: 'A result beside its baseline', subtitle, sections };
}

function realPart(baseline: BenchResult, result: BenchResult): Part & { readonly matches: readonly Match[] } {
  const { matches, unmatched } = matchCells(baseline, result);
  const { sentences, table } = measuredChanges(matches);
  const doubts = Object.entries({ 'The new result': result, 'The baseline': baseline }).flatMap(([name, measured]) =>
    [measured.interrupted ? 'It was interrupted.' : undefined, disturbedSentence({ measured })].flatMap((text) =>
      text === undefined ? [] : `${name}: ${text}`,
    ),
  );
  const [before, after] = [fieldsOf(baseline.calibration), fieldsOf(result.calibration)];
  const calibration = figureTable('The calibration, measured once in each run', before, after);
  const method = prose(
    'The runs did not alternate, so a change in the machine’s speed between them looks like a change of the systems. A ratio is the median over all pairs of rounds, so it need not be the quotient of the two medians. The verdicts allow for the number of figures; each interval holds for its figure alone.',
  );
  const alone =
    unmatched.length === 0 ? [] : [`${counted(unmatched.length, 'cell is', 'cells are')} in only one of the results.`];
  const blocks: Block[] = [
    ...(table.rows.length === 0 ? [] : [table, method]),
    { kind: 'table', caption: 'Not compared', columns: columns('cell', 'only in'), rows: unmatched.map((cells) => ({ cells })) },
    { ...calibration, detail: result.command !== 'calibrate' },
  ];
  return { matches, sentences: [...sentences, ...alone, ...(matches.length === 0 ? [] : doubts)], blocks };
}

/** The fields of a result in virtual time that hold no figures. */
const setupFields = new Set(['seed', 'settings', 'members', 'delayMs', 'needs', 'searched', 'conditions']);
/** A change of a protocol can move thousands of figures. */
const maxRows = 100;

function virtualPart(baseline: SavedResult, result: SavedResult): Part {
  const [before, after] = [virtualFigures(baseline), virtualFigures(result)];
  const shared = [...after.keys()].filter((path) => before.has(path)).length;
  const table = figureTable('Figures in virtual time that differ', before, after);
  const changed = table.rows.length;
  const alone = differingPaths(before, after).length - changed;
  const sentences = [
    ...(shared > 0 && changed === 0
      ? [
          `In virtual time there is no difference in ${counted(shared, 'figure')}${alone > 0 ? ', but the others could not be compared' : ''}.`,
        ]
      : []),
    ...(changed > 0
      ? [`In virtual time ${changed} of ${counted(shared, 'figure')} ${changed === 1 ? 'differs' : 'differ'}.`]
      : []),
    ...(changed > maxRows ? [`The table shows the ${maxRows} largest changes.`] : []),
    ...(alone > 0 ? [`In virtual time ${counted(alone, 'figure is', 'figures are')} in only one of the results.`] : []),
  ];
  return { sentences, blocks: [{ ...table, rows: table.rows.slice(0, maxRows) }] };
}

function virtualFigures(result: SavedResult): Fields {
  const withoutSetup = (part: object | undefined): object =>
    Object.fromEntries(Object.entries(part ?? {}).filter(([name]) => !setupFields.has(name)));
  const parts = isMeasured(result)
    ? [
        result.simulated,
        result.simulatedSystems,
        result.faults && withSizes(result.faults),
        { regions: (result.manyGroups ?? result.shards)?.regions },
      ]
    : [result.format === faultStudyFormat ? withSizes(result as SavedResult & FaultStudy) : result];
  return new Map(parts.flatMap((part) => [...fieldsOf(withoutSetup(part))]).filter(([, value]) => typeof value === 'number'));
}

/** Earlier releases record the number of members, which is a key of each fault, only in the settings. */
function withSizes(study: FaultStudy): FaultStudy {
  return { ...study, faults: study.faults.map((row) => ({ members: study.settings.members, ...row })) };
}

/** Lists the figures that differ, the largest change first. */
function figureTable(caption: string, before: Fields, after: Fields): Table {
  const rows = differingPaths(before, after)
    .map((path) => ({ path, from: Number(before.get(path)), to: Number(after.get(path)) }))
    .filter(({ from, to }) => !Number.isNaN(from + to))
    .map((one) => ({ ...one, size: Math.abs(one.to - one.from) / (Math.abs(one.to) + Math.abs(one.from)) }))
    .toSorted((a, b) => b.size - a.size)
    .map(({ path, from, to }) => ({ cells: [path, figure(from, 4), figure(to, 4), ratioText(to / from)] }));
  return { kind: 'table', caption, columns: columns('figure', '>baseline', '>new', '>ratio'), rows };
}

function setupPart(baseline: SavedResult, result: SavedResult, matches: readonly Match[]): Part {
  const hasCode = baseline.provenance !== undefined && result.provenance !== undefined;
  const [before, after] = [setupOf(baseline, hasCode), setupOf(result, hasCode)];
  const differences = (one: Fields, other: Fields): string[][] =>
    differingPaths(one, other).map((path) => [path, ...[one, other].map((fields) => String(fields.get(path) ?? 'not recorded'))]);
  const ofCells = matches.flatMap((match) =>
    differences(fieldsOf({ cell: match.before.setup }), fieldsOf({ cell: match.after.setup })),
  );
  const all = [...differences(before, after), ...ofCells, ...(hasCode ? configDifferences(baseline, result) : [])];
  const rows = [...new Map(all.map((cells) => [cells.join('\n'), { cells }])).values()];
  const subjects = [...new Set(all.map(([path = '']) => path.replace(/ › .*/su, '').replace('cell', 'cell settings')))];
  return {
    sentences: [
      all.length === 0 ? 'The runs record the same setup.' : `The runs differ in ${listed(subjects)}.`,
      ...(hasCode ? [] : ['Commit and config may differ, because results of older versions do not record them.']),
    ],
    blocks: all.length === 0 ? [] : [{ kind: 'table', caption: 'Setup', columns: columns('what', 'baseline', 'new'), rows }],
  };
}

function setupOf(result: SavedResult, hasCode: boolean): Fields {
  const { version } = result;
  const provenance = hasCode ? result.provenance : undefined;
  const own = Object.entries(result).filter(([name]) => setupFields.has(name));
  const real = isMeasured(result) && {
    // The load average is never the same twice.
    machine: { ...result.machine, loadAverage: undefined },
    hosts: result.hosts?.map(({ name, machine }) => ({ name, ...machine, loadAverage: undefined })),
    plan: (result.manyGroups ?? result.shards)?.plan,
    programs: result.scorecard?.versions,
  };
  const commandLine = provenance?.commandLine ?? ('commandLine' in result ? result.commandLine : undefined);
  const code = provenance && (provenance.commit === undefined ? provenance.packages : codeText(provenance));
  const node = isMeasured(result) ? undefined : provenance?.node;
  return fieldsOf({
    code,
    version,
    Node: node,
    ...real,
    ...Object.fromEntries(own),
    command: commandLine && commandText(commandLine),
  });
}

/** Lists the lines that only one of the configs has. The report also shows both in full. */
function configDifferences(...results: readonly [SavedResult, SavedResult]): string[][] {
  const [before, after] = results.map(({ provenance }) => provenance?.config?.split(/\r?\n/u));
  if (before?.join('\n') === after?.join('\n')) return [];
  const only = (lines?: readonly string[], others?: readonly string[]): string => {
    if (lines === undefined || others === undefined) return lines === undefined ? 'none' : 'given';
    return (
      lines
        .filter((line) => !others.includes(line))
        .map((line) => line.trim())
        .join(' ') || 'no line of its own'
    );
  };
  return [['config', only(before, after), only(after, before)]];
}
