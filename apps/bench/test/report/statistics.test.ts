import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { csvRows } from '../../src/report/csv/csv-rows.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { answersOnly, reportDocument } from '../../src/report/report-document.ts';
import type { ReportSource } from '../../src/report/report-source.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { Provenance } from '../../src/report/result/provenance.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { resampledResult } from '../fixtures/resampled-result.ts';
import { sampleResult } from '../fixtures/sample-result.ts';
import { storedComparison } from '../fixtures/stored-comparison.ts';
import { sampleGroups } from '../fixtures/sample-groups.ts';

function run(speeds: Readonly<Record<string, number>>, rounds: number, seed = 1): BenchResult {
  const random = seededRandom(seed);
  return resampledResult({ speeds, rounds, random, measure: () => 1000 + 50 * random() });
}
const textOf = (source: ReportSource): string => markdownReport(reportDocument(source)).replaceAll('\u00A0', ' ');
const summaryOf = (source: ReportSource): string => terminalReport(answersOnly(reportDocument(source)), 500);

describe('the summary', () => {
  test('says when there is no difference', () => {
    expect(summaryOf({ measured: run({ a: 1, b: 1 }, 12) })).toContain('the rounds show no difference in speed');
  });

  test('asks for as many rounds as its comparisons need, and then finds the difference', () => {
    const speeds = { a: 1, b: 1, c: 0.5 };
    expect(summaryOf({ measured: run(speeds, 7) })).toMatch(/too few rounds to tell[^]*needs --repeats 8 or more/u);
    expect(textOf({ measured: run(speeds, 7) })).not.toContain('| rank |');
    expect(summaryOf({ measured: run(speeds, 8) })).toMatch(/c completes \d+\s% fewer puts/u);
    expect(textOf({ measured: run(speeds, 8) })).toContain('| 3 | c |');
  });

  test('names disturbed rounds only if there are any', () => {
    expect(summaryOf({ measured: sampleResult() })).toContain('disturbed 6 of 60 measured rounds and 3 of 60 failovers');
    expect(summaryOf({ measured: run({ a: 1 }, 2) })).not.toContain('disturbed');
  });
});

describe('bounds', () => {
  const withTrials = (...counts: readonly number[]): BenchResult['failovers'] =>
    sampleResult().failovers.map((cell, i) => ({ ...cell, trials: cell.trials.slice(0, counts[i]) }));

  test.each([1, 5])('of %i rounds are called a range in every format', (rounds) => {
    const document = reportDocument({
      measured: { ...run({ a: 1, b: 1 }, rounds), failovers: withTrials(rounds, rounds, rounds) },
    });
    for (const text of [htmlReport(document), markdownReport(document), terminalReport(document, 200)]) {
      expect(text).not.toMatch(/95\s% interval/u);
      expect(text).toMatch(/range \d\.\d\d–[^]*gap, range/u);
    }
  });

  test('are marked as a range beside intervals', () => {
    const text = textOf({ measured: { ...run({ a: 1 }, 6), failovers: withTrials(6, 5, 6) } });
    expect(text).toContain('gap, 95 % interval');
    expect(text.match(/^.*\(range .*$/gmu)).toEqual([
      expect.stringContaining('Multi-Paxos'),
      expect.stringMatching(/^\| Multi-Paxos \| 5 \|/u),
    ]);
  });
});

const provenance: Provenance = {
  packages: { '@quorate/bench': '1.2.3', '@quorate/raft': '4.5.6' },
  node: '22.1.0',
  commandLine: ['compare', '--config', 'my bench.mjs'],
  config: 'const size = `<b>`; // ```\nexport default {};\n',
};

test('a report shows the code, the command and the config as it was written', () => {
  const text = textOf({ simulated: { ...storedComparison, provenance } });
  expect(text).toContain(
    "@quorate/bench 1.2.3 and @quorate/raft 4.5.6 on Node 22.1.0: quorate-bench compare --config 'my bench.mjs'",
  );
  expect(text).toContain(`\`\`\`\`js\n${provenance.config}\`\`\`\`\n`);
  const measured = { ...run({ a: 1 }, 1), provenance: { ...provenance, commit: 'abcdef0123456789', dirty: true } };
  expect(htmlReport(reportDocument({ measured }))).toMatch(/commit abcdef012345 \(dirty\)[^]*&#96;&#60;b&#62;&#96;/u);
});

test('the rounds of groups have a row for each side', () => {
  const rows = csvRows({ measured: { ...sampleGroups(), cells: [] } });
  expect(rows).toHaveLength(18);
  expect(rows[4]).toMatchObject({
    system: 'Raft',
    load: 'busy',
    side: 'nodes',
    round: 1,
    operationsPerSecond: 2000,
    cpuMsPerOperation: 0.25,
  });
});

describe('a result beside its baseline', () => {
  test('names what changed, what did not, and the cells that only one has', () => {
    const text = textOf({ measured: run({ a: 1, b: 0.8, c: 1 }, 10), baseline: run({ a: 1, b: 1, d: 1 }, 12, 2) });
    expect(text).toMatch(/^- b, put, closed loop: throughput is (?:19|20|21) % lower than in the baseline\.$/mu);
    expect(text).toMatch(/^\| a, put, closed loop \| throughput .* 12, 10 \| no difference \|$/mu);
    expect(text).toContain('| c, put, closed loop | the new result |\n| d, put, closed loop | the baseline |');
  });

  test('finds the point of a sweep that the baseline measured', () => {
    const baseline = run({ a: 1 }, 1);
    const distance = {
      roundTripMs: 20,
      sites: ['1', '2'],
      roundTripsMs: [
        [0, 20],
        [20, 0],
      ],
      placement: ['1', '2'],
      leader: '1',
      clients: ['1'],
    };
    const withMembers = (members: number) =>
      baseline.cells.map((cell) => ({ ...cell, id: `${cell.id}-${members}`, system: { ...cell.system, members, distance } }));
    const measured = { ...baseline, cells: [...withMembers(5), ...withMembers(3)] };
    const text = textOf({ measured, baseline: { ...baseline, cells: withMembers(3).map((cell) => ({ ...cell, id: 'a' })) } });
    expect(text).toMatch(/closed loop, members 3 \| throughput[^]*closed loop, members 5 \| the new result/u);
    expect(csvRows({ measured })[0]).toMatchObject({ members: 5, longestRoundTripMs: 20 });
  });

  test('gives only a range with too few rounds', () => {
    const text = textOf({ measured: run({ a: 0.5 }, 3), baseline: run({ a: 1 }, 3) });
    expect(text).toMatch(/too few rounds to judge 4 of 4 figures[^]*\| range \|/u);
  });

  test('lists what differs in machine, settings, code and config', () => {
    const baseline = { ...run({ a: 1 }, 2), provenance: { ...provenance, commit: 'aaa' } };
    const measured = {
      ...baseline,
      machine: { ...baseline.machine, cores: 8, loadAverage: 3 },
      settings: { ...baseline.settings, seed: 2 },
      cells: baseline.cells.map((cell) => ({ ...cell, workload: { ...cell.workload, valueBytes: 9 } })),
      provenance: { ...provenance, commit: 'bbb', config: `${provenance.config}tune();` },
    };
    const text = textOf({ measured, baseline });
    expect(text).toContain('The runs differ in code, machine, settings, cell settings and config.');
    expect(text).toContain(
      '| code | commit aaa | commit bbb |\n| machine › cores | 2 | 8 |\n| settings › seed | 1 | 2 |\n| cell › valueBytes | 256 | 9 |\n| config | no line of its own | tune(); |',
    );
  });

  test('compares virtual time exactly, whatever the order of its rows', () => {
    const commits = storedComparison.commits.map((row, i) => (i === 0 ? { ...row, bytes: 2 * row.bytes } : row)).toReversed();
    expect(textOf({ simulated: storedComparison, baseline: storedComparison })).toContain(
      'In virtual time there is no difference',
    );
    expect(textOf({ simulated: { ...storedComparison, commits }, baseline: storedComparison })).toMatch(
      /In virtual time 1 of \d+ figures differs[^]*\| commits › raft, .* › bytes .* 2\.00 \|/u,
    );
  });

  test('counts the rounds on one cluster as one sample', () => {
    const withRate = (operations: number): BenchResult => {
      const slice = { operations, lost: 0, seconds: 1, memberCpuSeconds: 1, lateCpuSeconds: 0, loadCpuSeconds: 0 };
      const slices = { side: Array.from({ length: 30 }, (_, round) => ({ ...slice, start: round % 2 })) };
      const scorecard = { parts: [], protocol: 'raft', rounds: 30, sliceMs: 1, versions: {}, slices, stages: [] };
      return { ...sampleResult(), cells: [], groups: [], failovers: [], scorecard };
    };
    expect(textOf({ measured: withRate(100), baseline: withRate(110) })).toContain('| 2, 2 | too few rounds |');
    expect(csvRows({ measured: withRate(100) })[29]).toMatchObject({
      side: 'side',
      round: 30,
      start: 2,
      operationsPerSecond: 100,
    });
  });
});
