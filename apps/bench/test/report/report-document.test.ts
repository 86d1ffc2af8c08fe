import { describe, expect, test } from 'vitest';
import type { Block, Check, Section } from '../../src/report/document.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { checksOf } from '../../src/report/sections/caveats.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { Cell } from '../../src/report/result/cell.ts';
import { sampleAnswers } from '../fixtures/sample-answers.ts';
import { sampleDetectors } from '../fixtures/sample-detectors.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

const sample = sampleResult();
const sections = (result: BenchResult): readonly Section[] => reportDocument({ measured: result }).sections;
const blocksOf = (result: BenchResult, id: string): readonly Block[] =>
  sections(result).find((one) => one.id === id)?.blocks ?? [];

const compared: BenchResult = { ...sample, simulated: sampleAnswers() };

function answerOf(result: BenchResult): readonly Block[] {
  return blocksOf(result, 'answer');
}

/** Returns the result of a run with only two rounds. */
function shortResult(): BenchResult {
  const reasons = [{ kind: 'too-few-repeats' as const, text: '2 rounds; an interval needs at least 6' }];
  return {
    ...compared,
    settings: { ...sample.settings, repeats: 2 },
    cells: sample.cells.map((cell) => ({ ...cell, repeats: cell.repeats.slice(0, 2), verdict: { rankable: false, reasons } })),
    groups: sample.groups.map((group) => ({
      ...group,
      ranking: [],
      ratios: group.ratios.map((ratio) => ({ ...ratio, pairs: 2, verdict: 'not-ranked' as const })),
    })),
  };
}

describe('the summary', () => {
  const disturbed =
    'Other load on this machine disturbed 6 of 60 measured rounds and 3 of 60 failovers; the figures include them.';
  const sentencesOf = (result: BenchResult): readonly string[] =>
    answerOf(result).flatMap((block) => (block.kind === 'lesson' ? block.sentences : []));
  const remarksOf = (result: BenchResult): readonly string[] =>
    answerOf(result)
      .slice(2)
      .flatMap((block) => (block.kind === 'prose' ? [block.text] : []));

  const notesOf = (result: BenchResult): readonly (string | undefined)[] =>
    answerOf(result).flatMap((block) => (block.kind === 'question' ? [block.note] : []));

  test('comes first, and says of each figure whether it is measured or from virtual time', () => {
    expect(sections(compared)[0]?.id).toBe('answer');
    expect(sentencesOf(compared)).toEqual([
      'While the leader is alive, the protocol hardly matters: counted in virtual time, each write takes one round trip to a majority and one sync to disk on every member.',
      'On this machine ZAB completes 14\u00A0% fewer puts per second than Raft.',
      disturbed,
      'On this machine writes paused for 209\u00A0ms to 1420\u00A0ms when the leader’s process was killed.',
      'Across five regions, the leader’s location matters more than the protocol: in virtual time, a write takes 174\u00A0ms with the leader in Virginia and 286\u00A0ms with the leader in Tokyo.',
      'In virtual time the systems differ in 1 of 4 cases, and the best are Multi-Paxos · write quorum of 2 (members in five regions).',
    ]);
  });

  test('has one chart per question, and each figure names its source', () => {
    const questions = answerOf(compared).flatMap((block) => (block.kind === 'question' ? [block] : []));
    expect(questions.map(({ question, groups }) => [question, groups.map(({ label, source }) => `${label}: ${source}`)])).toEqual(
      [
        ['How fast is it while the leader is alive?', ['Puts: this machine']],
        ['What is the median latency under load?', ['Puts: this machine', 'Puts (open loop at 16\u202F500/s): this machine']],
        [
          'What does a write cost?',
          [
            'Messages among 5 members: exact',
            'Bytes sent: exact',
            'Disk syncs, one per member: exact',
            'CPU time of 3 members: this machine',
          ],
        ],
        [
          'How long do writes pause when the leader fails?',
          ['Its process is killed: exact', 'Its machine falls silent: exact', 'Its process is killed, 20 trials: this machine'],
        ],
        [
          'Across five regions, how long does a write take with the leader in…',
          ['Majority quorum (all three): exact', 'Write quorum of 2 out of 5 (Multi-Paxos): exact'],
        ],
      ],
    );
    expect(answerOf(compared).filter(({ kind }) => kind === 'choices')).toHaveLength(1);
  });

  test('gives every measured bar its interval, or the range of few rounds', () => {
    for (const result of [compared, shortResult()]) {
      const groups = answerOf(result).flatMap((block) => (block.kind === 'question' ? block.groups : []));
      const bars = groups.filter(({ source }) => source !== 'exact').flatMap((group) => group.bars);
      expect(bars.length).toBeGreaterThan(3);
      expect(bars.filter(({ middle, spread }) => middle === undefined && spread !== 'measured once')).toEqual([]);
    }
  });

  test('shows what is the same for all protocols once', () => {
    const [, , cost] = answerOf(compared).flatMap((block) => (block.kind === 'question' ? [block] : []));
    expect(cost?.groups[0]?.bars).toEqual([{ label: 'all three', slot: undefined, value: 12, text: '12' }]);
  });

  test('warns once, at the throughput bars, that two rounds rank nothing', () => {
    const result = shortResult();
    expect(remarksOf(result)).toEqual([]);
    expect(notesOf(result)).toEqual([
      '2 rounds cannot show which protocol is faster: these differences may be noise. For a ranking, which takes up to an hour, run: npx quorate-bench compare',
      expect.stringMatching(/^A bar is the median of the rounds/u),
      undefined,
      undefined,
      expect.stringMatching(/^The smaller quorum has a price/u),
    ]);
    const document = reportDocument({ measured: result });
    for (const text of [htmlReport(document), markdownReport(document), terminalReport(document, 200)])
      expect(text).toMatch(/How fast is it[^]*2 rounds cannot show[^]*What does a write cost/u);
    const [speed] = answerOf(result).flatMap((block) => (block.kind === 'question' ? [block] : []));
    expect(speed?.groups[0]?.bars.every(({ spread }) => spread?.startsWith('range'))).toBe(true);
    expect(sentencesOf(result)[1]).toBe(
      'On this machine the clusters completed 33\u202F100 to 38\u202F400 puts per second: too few rounds to tell whether they differ.',
    );
    for (const render of [htmlReport, markdownReport])
      expect(render(reportDocument({ measured: result }))).not.toMatch(/not ranked/iu);
  });

  test('gives an upper bound for a difference that is not significant', () => {
    expect(notesOf(compared).slice(0, 1)).toEqual([
      'Where no significant difference was found, the speeds differ by 6\u00A0% at most.',
    ]);
  });

  test('compares CPU time if throughput shows no difference', () => {
    const groups = sample.groups.map((group) => ({
      ...group,
      ratios: group.ratios.flatMap((ratio) => [
        { ...ratio, verdict: 'no-difference' as const },
        ...(ratio.verdict === 'lower'
          ? [{ ...ratio, metric: 'memberCpuSeconds' as const, median: 1.12, verdict: 'higher' as const }]
          : []),
      ]),
    }));
    expect(sentencesOf({ ...compared, groups })[1]).toBe(
      'On this machine ZAB needs 12\u00A0% more CPU time per put than Raft (round by round; by their medians, 16\u00A0% more).',
    );
  });

  test('says so if the run was interrupted', () => {
    expect(remarksOf({ ...compared, interrupted: true })[0]).toMatch(/^The run was interrupted/);
  });

  test('counts an acquire with its release as one operation', () => {
    const ofLocks = (cell: Cell): Cell => ({ ...cell, workload: { ...cell.workload, name: 'lock' } });
    const [speed] = answerOf({ ...compared, cells: sample.cells.map(ofLocks) }).flatMap((block) =>
      block.kind === 'question' ? [block] : [],
    );
    expect(speed?.groups[0]).toMatchObject({ label: 'Locks acquired and released', bars: [{ text: '38\u202F400/s' }, {}, {}] });
  });

  test('has only measured figures if there is no virtual time', () => {
    expect(sentencesOf(sample)).toEqual([
      'On this machine ZAB completes 14\u00A0% fewer puts per second than Raft.',
      disturbed,
      'On this machine writes paused for 209\u00A0ms to 1420\u00A0ms when the leader’s process was killed.',
    ]);
    const questions = answerOf(sample).flatMap((block) => (block.kind === 'question' ? [block.groups.length] : []));
    expect(questions).toEqual([1, 2, 1, 1]);
  });
});

describe('tables and charts', () => {
  test('a system that missed its rate is marked everywhere, with the reason', () => {
    const reasons = [{ kind: 'rate-missed' as const, text: '9000 of 16500 offered per second were served' }];
    const cells = sample.cells.map((cell) =>
      cell.system.protocol === 'zab' && cell.loop.kind === 'open' ? { ...cell, verdict: { rankable: false, reasons } } : cell,
    );
    const rows = blocksOf({ ...sample, cells }, 'throughput').flatMap((block) =>
      block.kind === 'table' && block.detail !== true ? block.rows : [],
    );
    const flawed = rows.filter((row) => row.unranked === true);
    expect(flawed.map((row) => row.cells.slice(0, 2))).toEqual([['–', 'ZAB, rate missed']]);
    const charts = sections({ ...sample, cells }).flatMap(({ blocks }) =>
      blocks.flatMap((block) => (block.kind === 'figures' ? block.charts : [])),
    );
    for (const chart of charts.filter(({ title }) => title.includes('open loop'))) {
      const marks = chart.kind === 'line' ? chart.series : chart.rows;
      const zab = marks.filter(({ label }) => label.startsWith('ZAB'));
      expect(zab.length, chart.title).toBeGreaterThan(0);
      for (const mark of zab) expect([mark.unranked, mark.label.includes('rate missed')], chart.title).toEqual([true, true]);
    }
  });

  test('only a ratio whose interval includes 1 is marked as not significant', () => {
    const [table] = blocksOf(sample, 'throughput');
    expect(table?.kind === 'table' && table.rows.map(({ cells }) => cells.at(-1))).toEqual([
      '',
      { text: '0.99, 0.94–1.05', flag: 'unranked' },
      '0.86, 0.83–0.89',
    ]);
    const html = htmlReport(reportDocument({ measured: sample }));
    expect(html).toContain('<td class="n"><span class="unranked">0.99, 0.94–1.05</span></td>');
    expect(terminalReport(reportDocument({ measured: sample }), 120)).toMatch(/\(0\.99, 0\.94–1\.05\)\n.* 0\.86, 0\.83–0\.89\n/);
  });

  test('a shared rank is marked', () => {
    const [table] = blocksOf(sample, 'throughput');
    expect(table?.kind === 'table' && table.rows.map(({ cells }) => cells[0])).toEqual(['1 =', '1 =', '3']);
  });

  test('a system looks the same in all charts', () => {
    const slots = new Map<string, Set<number>>();
    for (const { blocks } of sections({ ...sample, detectors: undefined }))
      for (const block of blocks)
        for (const chart of block.kind === 'figures' ? block.charts : []) {
          const marks = chart.kind === 'line' ? chart.series : chart.kind === 'interval' ? chart.rows : [];
          for (const { label, slot } of marks) {
            const name = /^[\w-]+/.exec(label)?.[0] ?? '';
            slots.set(name, (slots.get(name) ?? new Set()).add(slot));
          }
        }
    expect([...slots].map(([name, found]) => [name, [...found]])).toEqual([
      ['Raft', [0]],
      ['Multi-Paxos', [1]],
      ['ZAB', [2]],
    ]);
  });

  test('failure detectors have a section only if there are rows', () => {
    const ids = (result: BenchResult): readonly string[] => sections(result).map(({ id }) => id);
    expect(ids(sample)).not.toContain('detectors');
    expect(ids(sample)).toContain('measured-detectors');
    expect(ids({ ...sample, detectors: undefined })).not.toContain('measured-detectors');
    const { sections: all } = reportDocument({ measured: sample, detectors: sampleDetectors });
    const own = all.find(({ id }) => id === 'detectors');
    expect(own?.blocks.map(({ kind }) => kind)).toEqual(['statements', 'figures', 'table', 'table', 'table', 'table']);
    expect(JSON.stringify(own)).toContain('"never"');
  });
});

describe('the caveats', () => {
  const stateOf = (result: BenchResult, name: string): Check['state'] | undefined =>
    checksOf(result).find((check) => check.name === name)?.state;
  const cellsWith = (change: (cell: Cell) => Cell): BenchResult => ({ ...sample, cells: sample.cells.map(change), warnings: [] });
  const disturbed = (change: object): BenchResult =>
    cellsWith((cell) => ({
      ...cell,
      repeats: cell.repeats.map((repeat) => ({ ...repeat, disturbance: { ...repeat.disturbance, ...change } })),
    }));

  test.each([
    { name: 'Steal time', fine: disturbed({ stealShare: 0.01 }), doubt: disturbed({ stealShare: 0.03 }) },
    { name: 'Other processes', fine: disturbed({ foreignCpuShare: 0.04 }), doubt: disturbed({ foreignCpuShare: 0.06 }) },
    { name: 'Disturbed repeats', fine: disturbed({ reasons: [] }), doubt: disturbed({ reasons: ['probes differ'] }) },
    {
      name: 'Load generator',
      fine: cellsWith((cell) => ({ ...cell, operationsPerSecond: { ...cell.operationsPerSecond, median: 1000 } })),
      doubt: sample,
    },
    {
      name: 'Steady state',
      fine: cellsWith((cell) => ({ ...cell, repeats: cell.repeats.map((repeat) => ({ ...repeat, steady: true })) })),
      doubt: sample,
    },
    { name: 'Few repeats', fine: sample, doubt: cellsWith((cell) => ({ ...cell, repeats: cell.repeats.slice(0, 3) })) },
    {
      name: 'Virtual machine',
      fine: { ...sample, machine: { ...sample.machine, virtual: false } },
      doubt: sample,
    },
    {
      name: 'Shared cores',
      fine: { ...sample, machine: { ...sample.machine, cores: 8 } },
      doubt: sample,
    },
  ])('$name', ({ name, fine, doubt }) => {
    expect(stateOf(fine, name)).toBe('fine');
    expect(stateOf(doubt, name)).toBe('doubt');
  });

  test('a figure that the system does not report is unknown, not fine', () => {
    expect(stateOf(disturbed({ stealShare: undefined }), 'Steal time')).toBe('unknown');
    expect(stateOf(sample, 'CPU frequency')).toBe('unknown');
  });

  test('every warning of a result is shown, with the name of its cell', () => {
    const text = '3 % of the arrivals were late';
    const result: BenchResult = { ...sample, warnings: [{ code: 'rate-missed', cell: sample.cells[0]?.id, text }] };
    expect(checksOf(result).find(({ name }) => name === 'Offered load')).toEqual({
      state: 'doubt',
      name: 'Offered load',
      text: `Raft, put, closed loop: ${text}.`,
    });
  });
});

test('a calibration alone is a report, too', () => {
  const nothing = { cells: [], groups: [], failovers: [], detectors: undefined, notMeasured: [] };
  const result: BenchResult = { ...sample, command: 'calibrate', ...nothing };
  const document = reportDocument({ measured: result });
  expect(document.title).toBe('Calibration of this machine');
  expect(document.sections.map(({ id }) => id)).toEqual(['doubts', 'calibration', 'machine', 'disk']);
});
