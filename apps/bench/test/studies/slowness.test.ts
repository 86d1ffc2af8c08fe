import { expect, test } from 'vitest';
import { faultMaps } from '../../src/report/answer/under-faults.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { faultStudyFormat } from '../../src/report/result/fault-study.ts';
import type { FaultFigures, SlownessFigures } from '../../src/report/result/fault-study.ts';
import { agrees } from '../../src/report/studies/faults-real.ts';
import { faultsReport } from '../../src/report/studies/faults-report.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import type { Step } from '../../src/studies/faults/fault-cases.ts';
import { slownessFigures } from '../../src/studies/faults/slowness.ts';

test.each<[string, Step, number[], SlownessFigures]>([
  ['a leader that stays', [0, 'limit-cpu', 'first-leader'], [1], { medianMs: 90, healMs: null }],
  ['a leader that is replaced', [0, 'delay-packets', 'first-leader'], [1, 2, 3], { medianMs: 100, healMs: 2000 }],
  ['a leader that returns', [0, 'slow-disk', 'first-leader'], [1, 2, 1], { medianMs: 90, healMs: null }],
  ['a move after the fault', [0, 'slow-disk', 'first-leader'], [1, 1, 1, 1, 2], { medianMs: 90, healMs: null }],
  ['a later leader', [2500, 'slow-disk', 'leader'], [1, 2, 1], { medianMs: 90, healMs: 1500 }],
  ['a follower', [0, 'slow-disk', 'follower1'], [1], { medianMs: 90 }],
  ['another fault', [0, 'kill', 'first-leader'], [1, 2], {}],
])('the figures of slowness for %s', (_name, step, leaders, expected) => {
  const sent = [1, 100, 90, 10, 1].map((ms, i) => ({ sentMs: 3000 * i - 2000, endedMs: 3000 * i - 2000 + ms }));
  const takeovers = leaders.map((member, i) => ({ atMs: 1000 + 2000 * i, member }));
  expect(slownessFigures([step, [7000, 'heal']], sent, takeovers, { fromMs: 1000, endMs: 12_000 })).toEqual(expected);
});

const usual: FaultFigures = { seed: 1, availability: 1, pauseMs: 95, p99Ms: 99, elections: 1, bytes: 1 };

function studyOf(...slowness: readonly SlownessFigures[]) {
  const cell = { system: 'Raft', link: '', traceHash: '', runs: slowness.map((one) => ({ ...usual, ...one })) };
  const timers = { electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1 };
  return {
    format: faultStudyFormat,
    version: '0.0.0',
    commandLine: ['faults'],
    leftOut: [],
    settings: { ...timers, members: 3, seed: 1, seeds: slowness.length, playground: '' },
    systems: [{ name: 'Raft', outOfOrderChoice: false, reconfigure: true }],
    faults: [{ name: 'late-leader', label: 'Late', text: '', cells: [cell] }],
  };
}

function rendered(...slowness: readonly SlownessFigures[]): string[] {
  const document = reportDocument({ study: studyOf(...slowness) });
  const texts = [terminalReport(document, 120), markdownReport(document), htmlReport(document)];
  return texts.map((text) => text.replaceAll(/(?:[\s|:]|<\/th><td>)+/gu, ' '));
}

test.each([
  [[7000, 7200, 7400], '7200 ms'],
  [[7000, 7200, null], '7200 ms (1 of 3 not)'],
  [[7000, null], 'not healed in 1 of 2'],
  [[null], 'not healed'],
])('every format gives the latency, and the times to heal %j', (times, expected) => {
  for (const text of rendered(...times.map((healMs) => ({ medianMs: 105, healMs })))) {
    expect(text).toContain('median latency 105 ms');
    expect(text).toContain(`time to heal ${expected}`);
    expect(text).toContain('until the runtime replaces it, which works alike for every protocol');
  }
});

test('a slow leader does not score 100 %, but a slow follower does', () => {
  const cellOf = (slowness: SlownessFigures) => faultMaps({ faults: studyOf(slowness) })[0]?.rows[0]?.cells[0];
  expect(cellOf({ medianMs: 360, healMs: 6500 })).toMatchObject({ text: 'slow', level: 2 });
  expect(cellOf({ medianMs: 360, healMs: null })).toMatchObject({ text: 'slow', level: 3 });
  expect(cellOf({ medianMs: 6 })).toMatchObject({ text: '100\u00A0%', level: 0 });
});

test.each([
  [0.8, 2],
  [0.7, 3],
])('a share of %d is painted at level %i', (availability, level) => {
  const faults = studyOf({ availability, pauseMs: 900 } as SlownessFigures);
  expect(faultMaps({ faults })[0]?.rows[0]?.cells[0]?.level).toBe(level);
});

test('a result without the figures of slowness is rendered without them', () => {
  for (const text of rendered({})) expect(text).not.toMatch(/median latency|time to heal|NaN/u);
});

test('the figures of slowness are the last columns of the CSV', () => {
  const rows = faultsReport.rows(studyOf({ medianMs: 105, healMs: 7000 }, { medianMs: 105, healMs: null }));
  expect(Object.keys(rows[0] ?? {}).join()).toMatch(/,bytes,members,medianMs,healMs,healed$/u);
  expect(rows).toMatchObject([
    { healMs: 7000, healed: true },
    { healMs: undefined, healed: false },
  ]);
});

test('a real run agrees only if it has a similar latency and heals as predicted', () => {
  const run = { ...usual, medianMs: 105, healMs: 7000, transport: 'tcp' };
  const changes = [{ healMs: 8500 }, { healMs: 2000 }, { healMs: null }, { medianMs: 5 }];
  expect(changes.map((change) => agrees([run], { ...run, ...change }, 1000))).toEqual([true, false, false, false]);
  expect(agrees([{ ...run, healMs: null }], { ...run, healMs: null }, 1000)).toBe(true);
});
