import { beforeAll, expect, test } from 'vitest';
import { answerSection } from '../../src/report/answer/answer-section.ts';
import { faultCases } from '../../src/report/answer/cases.ts';
import { notes } from '../../src/report/answer/causes.ts';
import { medianOf } from '../../src/report/answer/under-faults.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { faultStudyFormat } from '../../src/report/result/fault-study.ts';
import type { FaultStudy } from '../../src/report/result/fault-study.ts';
import { terminalReport } from '../../src/report/terminal.ts';
import { isRounded, publishedRow } from '../fixtures/published-figures.ts';
import { smallFailovers } from '../fixtures/small-comparison.ts';
import { studyInProcess } from '../fixtures/shared-trials.ts';
import { storedComparison } from '../fixtures/stored-comparison.ts';

let all: FaultStudy;
let study: FaultStudy;
let text: string;

// A verdict needs nearly all seeds of one system to be worse, so two seeds find the rows that are worth the default ten.
beforeAll(async () => {
  all = await studyInProcess('--seeds 2');
  const suspects = faultCases(all).flatMap(({ row, isOpen }) => (isOpen ? row : []));
  const withSize = (size: number, ...published: string[]) => {
    const noted = notes.flatMap(({ fault, members }) => (members.includes(size) ? fault : []));
    const open = suspects.flatMap(({ name, members }) => (members === size ? name : []));
    return studyInProcess(`--members ${size} --faults ${[...new Set([...published, ...noted, ...open])].join(',')}`);
  };
  const [five, three] = [await withSize(5, 'leader-killed', 'leader-silent'), await withSize(3)];
  study = { ...five, systems: all.systems, faults: [...five.faults, ...three.faults] };
  const result = { ...study, format: faultStudyFormat, version: '0.0.0', commandLine: ['faults'], leftOut: [] };
  text = terminalReport(reportDocument({ study: result }), 120).replaceAll(/\s+/gu, ' ');
}, 1_200_000);

const rowOf = (from: FaultStudy, fault: string, size: number) =>
  from.faults.find(({ name, members }) => name === fault && members === size) ?? expect.unreachable();
const pausesOf = (from: FaultStudy, fault: string) => rowOf(from, fault, 5).cells.map((cell) => medianOf(cell, 'pauseMs'));

test('every difference between the built-in cores has a note, and every note a difference', () => {
  const differing = faultCases(study).filter(({ judgment }) => judgment !== undefined);
  const found = [...new Set(differing.map(({ row }) => row.name))].map((fault) => {
    const own = differing.filter(({ row }) => row.name === fault);
    const behind = own.flatMap(({ judgment }) => judgment?.behind.map(({ name }) => name.toLowerCase()));
    return { fault, members: new Set(own.map(({ row }) => row.members)), behind: new Set(behind) };
  });
  expect(found).toEqual(
    notes.map(({ fault, members, behind }) => ({ fault, members: new Set(members), behind: new Set(behind) })),
  );
  for (const note of notes) expect(text).toContain(`The cause is ${note.kind}. ${note.text}`);
  expect(text).not.toContain('not known');
});

test('the headline names no winner for a rare partition', () => {
  expect(text).toContain('Take Raft: no other system does better outside partial network partitions, and it is the default.');
  expect(text).toContain('Take Multi-Paxos instead if links between your members can fail one by one');
  expect(text).toContain(
    'In the scenario “Only a stale follower reaches a quorum (5 members)”, writes stop with Raft and ZAB, because of the protocol.',
  );
});

test('all cores tolerate a silent leader equally long, with different timeouts that the report names', () => {
  const terms = study.systems.flatMap((system) => system.terms ?? []);
  expect(terms).toHaveLength(6);
  for (const { members, toleranceMs = 0, electionTimeoutMs } of terms) {
    expect(Math.abs(toleranceMs - 1000)).toBeLessThan(50);
    expect(text.replaceAll(/(?<=\d) (?=\d)/gu, '')).toContain(`${electionTimeoutMs} ms with ${members} members`);
  }
});

test('every run of a killed leader differs from a run without a fault', () => {
  const healthyMs = Math.max(...pausesOf(all, 'none'));
  for (const { runs } of rowOf(study, 'leader-killed', 5).cells)
    for (const run of runs) expect(run.pauseMs).toBeGreaterThan(2 * healthyMs);
});

test('the cost of a slow disk at the leader is ascribed to the replica', () => {
  for (const ms of pausesOf(all, 'slow-leader-disk')) expect(ms).toBeGreaterThan(250);
  expect(rowOf(all, 'slow-leader-disk', 5).text).toContain('this implementation');
});

test.each(['slow-leader-disk', 'throttled-leader', 'late-leader'])('%s is healed under every protocol', (fault) => {
  for (const { runs } of [3, 5].flatMap((size) => rowOf(all, fault, size).cells))
    for (const { medianMs, healMs } of runs) {
      expect(medianMs).toBeGreaterThan(30);
      expect(healMs ?? Infinity).toBeLessThan(9000);
    }
});

const failovers = smallFailovers(1);

test.each([
  ['leader-killed', 'killed', 'process is killed'],
  ['leader-silent', 'power lost', 'machine falls silent'],
])('%s has one figure: in faults, in compare --simulated and in the documents', (fault, loss, what) => {
  const gaps = failovers.filter((row) => row.loss === loss && row.option === '').map(({ gapsMs }) => gapsMs);
  expect(rowOf(all, fault, 3).cells.map(({ runs }) => runs.map(({ pauseMs }) => pauseMs).toSorted((a, b) => a - b))).toEqual(
    gaps,
  );
  const figures = publishedRow('docs/reference/performance.md', what);
  for (const [i, ms] of pausesOf(study, fault).entries())
    expect(isRounded(figures[i] ?? '', ms / 1000), `the manual gives ${figures[i]} for ${ms} ms`).toBe(true);
});

test('a summary with heat maps does not give the pauses a second time', () => {
  const summary = (faults?: FaultStudy) =>
    JSON.stringify(answerSection({ measured: undefined, exact: storedComparison, faults }));
  expect(summary()).toContain('Its machine falls silent');
  expect(summary(study)).not.toContain('Its machine falls silent');
});
