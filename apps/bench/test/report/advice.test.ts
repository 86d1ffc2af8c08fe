import { expect, test } from 'vitest';
import { writeReport } from '../../src/cli/write-report.ts';
import { headline } from '../../src/report/answer/headline.ts';
import { slowerSystems } from '../../src/report/answer/speed.ts';
import { htmlReport } from '../../src/report/html/html-report.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { FaultSettings, FaultStudy } from '../../src/report/result/fault-study.ts';
import { sampleAnswers } from '../fixtures/sample-answers.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

/** For each fault, the systems whose writes stop. */
type Stops = Readonly<Record<string, readonly string[]>>;

const protocols = ['Raft', 'Multi-Paxos', 'ZAB'];
const usual: Stops = { 'leader-killed': [], star: ['ZAB'], 'stale-star': ['Raft', 'ZAB'] };

function studyOf(stops: Stops, names = protocols, change: Partial<FaultSettings> = {}): FaultStudy {
  const timers = { electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1 };
  const settings = { ...timers, members: 5, seed: 1, seeds: 10, playground: '', ...change };
  const runsOf = (hasStopped: boolean) =>
    Array.from({ length: settings.seeds }, (_, seed) => {
      const pauseMs = (hasStopped ? 9500 : 1000) + seed;
      return { seed, availability: 1 - pauseMs / 10_000, pauseMs, p99Ms: pauseMs, elections: 1, bytes: 1 };
    });
  return {
    settings,
    systems: names.map((name) => ({ name, outOfOrderChoice: false, reconfigure: true })),
    faults: Object.entries(stops).map(([name, stopped]) => ({
      name,
      label: name,
      text: '',
      cells: names.map((system) => ({ system, link: '', traceHash: '', runs: runsOf(stopped.includes(system)) })),
    })),
  };
}

const adviceOf = (faults: FaultStudy, measured?: BenchResult) => headline({ faults, measured, exact: undefined });

test('the default is advised among equals, and another system for the partition that stops the default', () => {
  expect(adviceOf(studyOf(usual, protocols.toReversed()))).toEqual([
    'Take Raft: no other system does better outside partial network partitions, and it is the default.',
    'Take Multi-Paxos instead if links between your members can fail one by one, as between regions. In the scenario “stale-star”, writes stop with ZAB and Raft.',
    'In virtual time ZAB, Multi-Paxos and Raft behave alike in 1 of 3 fault scenarios. They differ in 2; of those, another system beats ZAB in 2 and Raft in 1.',
  ]);
});

test.each([
  [studyOf({ none: [] }), 'Take Raft: no other system does better under these faults, and it is the default.'],
  [studyOf({ none: ['Raft', 'Multi-Paxos'] }), 'Take ZAB: no other system does better under these faults.'],
  [studyOf({ star: ['Raft', 'ZAB'] }), 'Take Multi-Paxos: no other system does better under these faults.'],
  [
    studyOf({ none: ['Raft'], star: ['Multi-Paxos'] }),
    'Take ZAB: no other system does better under these faults, and it is beaten in the fewest partial partitions.',
  ],
  [
    studyOf({ none: [] }, ['mine', 'Raft'], { config: 'bench.mjs' }),
    'Take mine: no other system does better under these faults, and it is listed first.',
  ],
  [studyOf({ none: ['Raft'] }, protocols, { seeds: 2 }), 'Take Raft: it is the default.'],
  [studyOf(usual, ['ZAB']), 'Only ZAB has figures under faults, so there is nothing to choose.'],
])('the advice follows the figures (%#)', (study, expected) => {
  expect(adviceOf(study)[0]).toBe(expected);
});

test('one system is advised although each is beaten somewhere', () => {
  const study = studyOf({ none: ['Raft', 'Multi-Paxos'], 'leader-killed': ['Raft', 'ZAB'], 'leader-silent': ['Multi-Paxos'] });
  expect(adviceOf(study).slice(0, 2)).toEqual([
    'Take ZAB: no other system is beaten less often under these faults.',
    'Take Multi-Paxos instead if the following case matters most to you. In the scenario “leader-killed”, writes stop with Raft and ZAB.',
  ]);
});

test('a significant difference in speed decides among equals, unless the transports differ', () => {
  const measured = sampleResult();
  expect(slowerSystems(measured)).toEqual(['ZAB']);
  expect(adviceOf(studyOf({ none: [] }, ['ZAB', 'Multi-Paxos']), measured)[0]).toBe(
    'Take Multi-Paxos: no other system does better under these faults, and it loses the fewest comparisons of speed on this machine.',
  );
  const cells = measured.cells.map((cell) =>
    cell.system.protocol === 'zab' ? { ...cell, system: { ...cell.system, transport: 'zeromq' } } : cell,
  );
  expect(slowerSystems({ ...measured, cells })).toEqual([]);
});

const measured = { ...sampleResult(), simulated: sampleAnswers(), faults: studyOf(usual) };

function printed(hasPrintedMaps: boolean): string {
  let text = '';
  const output = { stdout: (more: string) => (text += more), stderr: expect.unreachable, isTerminal: false, columns: () => 200 };
  const rest = { version: '0.0.0', onInterrupt: () => () => undefined, nowMs: () => 0, wallMs: () => 0 };
  writeReport({ measured }, measured, new Map([['summary', true]]), { ...output, ...rest, hasPrintedMaps });
  return text;
}

test('a terminal ends with the answer, which leaves room on one screen for the path of the report', () => {
  const text = printed(true);
  expect(text).toMatch(/\nANSWER\n\n\* Take Raft: .*\n(?:[* ] .{1,78}\n){1,18}$/u);
  expect(text.match(/Take Raft|ZAB completes/gu)).toEqual(['Take Raft', 'ZAB completes']);
});

test('a terminal gets the heat map unless it has been printed already', () => {
  expect([printed(false), printed(true)].map((text) => text.includes('Do writes go on under faults'))).toEqual([true, false]);
});

test('the page and the Markdown open with the answer, and keep the heat map', () => {
  const document = reportDocument({ measured });
  for (const text of [htmlReport(document), markdownReport(document)])
    expect(text.match(/Take Raft|Do writes go on/gu)?.slice(0, 2)).toEqual(['Take Raft', 'Do writes go on']);
});
