import { expect, test } from 'vitest';
import { faultNetwork } from '../../src/report/answer/fault-network.ts';
import { memberLetters } from '../../src/report/chart/draw-network.ts';
import { markdownReport } from '../../src/report/markdown.ts';
import { reportDocument } from '../../src/report/report-document.ts';
import { faultStudyFormat } from '../../src/report/result/fault-study.ts';
import type { FaultStudy } from '../../src/report/result/fault-study.ts';
import { faultCases, withTrueNames } from '../../src/studies/faults/fault-cases.ts';
import { sampleAnswers } from '../fixtures/sample-answers.ts';
import { sampleResult } from '../fixtures/sample-result.ts';

interface Links {
  readonly members: readonly string[];
  /** The other members with which a member has a working link. */
  readonly peersOf: (member: string) => readonly string[];
  readonly cuts: number;
  readonly withQuorum: readonly string[];
  readonly stale: string | undefined;
  readonly cut: (from: string, to: string) => boolean;
}

/** What each name claims about the links. A is the leader. */
const claims: Readonly<Record<string, (links: Links) => boolean>> = {
  'One link is cut': ({ cuts }) => cuts === 1,
  'A link flaps': ({ cuts }) => cuts === 1,
  'The leader receives nothing': ({ members, cut }) => members.slice(1).every((one) => cut(one, 'A') && !cut('A', one)),
  'Only one follower reaches a quorum': ({ withQuorum }) => withQuorum.length === 1 && withQuorum[0] !== 'A',
  'Only a stale follower reaches a quorum': ({ withQuorum, stale }) => withQuorum.join() === stale,
  'The members form a chain': ({ members, peersOf }) =>
    members
      .map((one) => peersOf(one).length)
      .toSorted((a, b) => a - b)
      .join() === '1,1,2',
  'The leader is cut off, and a follower is stale': ({ peersOf, stale }) => peersOf('A').length === 0 && stale !== undefined,
  'The leader is behind a bridge': ({ members, peersOf, withQuorum }) =>
    peersOf('A').length === 1 &&
    2 * withQuorum.length > members.length &&
    withQuorum.every((one) => withQuorum.every((other) => other === one || peersOf(one).includes(other))),
};

function linksOf(fault: string, size: number): Links | undefined {
  const network = faultNetwork(fault, size);
  if (network === undefined) return undefined;
  const { cut, behind: stale } = network;
  const members = Array.from(memberLetters.slice(0, size));
  const peersOf = (one: string) => members.filter((other) => other !== one && !cut(one, other) && !cut(other, one));
  const cuts = members.reduce((sum, one) => sum + size - 1 - peersOf(one).length, 0) / 2;
  return { members, peersOf, cuts, cut, stale, withQuorum: members.filter((one) => 2 * (peersOf(one).length + 1) > size) };
}

/** A study as earlier releases saved it, with one name for all sizes. Raft stops under the faults of `stopping`. */
function savedStudy(size: number, faults: readonly string[], stopping: readonly string[] = []): FaultStudy {
  const systems = ['Raft', 'ZAB'].map((name) => ({ name, outOfOrderChoice: false, reconfigure: true }));
  const runsOf = (availability: number) =>
    Array.from({ length: 10 }, (_, seed) => ({ seed, availability, pauseMs: 5, p99Ms: 5, elections: 0, bytes: 1 }));
  return {
    settings: { members: size, electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1, seed: 1, seeds: 10, playground: '' },
    systems,
    faults: faults.map((name) => {
      const { label, text } = faultCases[name] ?? expect.unreachable();
      const runs = (system: string) => runsOf(system === 'Raft' && stopping.includes(name) ? 0.01 : 1);
      return {
        name,
        label,
        text,
        cells: systems.map((one) => ({ system: one.name, link: '', traceHash: '', runs: runs(one.name) })),
      };
    }),
  };
}

test.each([3, 4, 5, 6, 7])('with %i members, the name of each partition follows from its links', (size) => {
  const possible = Object.keys(faultCases).filter((name) => size >= (faultCases[name]?.minMembers ?? 0) && linksOf(name, size));
  expect(possible.length).toBeGreaterThanOrEqual(5);
  const isTrue = ({ name, label }: FaultStudy['faults'][number]) => claims[label]?.(linksOf(name, size) as Links) === true;
  const saved = savedStudy(size, possible);
  expect(withTrueNames(saved).faults.filter((row) => !isTrue(row))).toEqual([]);
  expect(saved.faults.filter((row) => !isTrue(row)).map(({ name }) => name)).toEqual(size === 3 ? ['star', 'stale-star'] : []);
});

test('saved results are shown under the true names', () => {
  const faults = savedStudy(3, ['star']);
  const study = { ...faults, format: faultStudyFormat, version: '', commandLine: [], leftOut: [] };
  for (const source of [{ study }, { measured: { ...sampleResult(), faults } }]) {
    const text = markdownReport(reportDocument(source));
    expect(text).toContain('| The members form a chain |');
    expect(text).not.toContain('Only one follower');
  }
});

test('a first look opens with the faults that differ, folds the others away, and counts both alike', () => {
  const faults = savedStudy(5, ['leader-killed', 'leader-silent', 'star'], ['star']);
  const { sections } = reportDocument({ measured: { ...sampleResult(), simulated: sampleAnswers(), faults } });
  const blocksOf = (id: string) => sections.find((section) => section.id === id)?.blocks ?? [];
  const rowsOf = (id: string) =>
    blocksOf(id).flatMap((block) => (block.kind === 'heat-map' ? block.rows.map(({ label }) => label) : []));
  expect(rowsOf('answer')).toEqual(['Only one follower reaches a quorum']);
  expect(rowsOf('other-faults')).toEqual(['The leader is killed', 'The leader falls silent']);
  const summary = JSON.stringify(blocksOf('answer'));
  expect(summary.match(/\d of \d fault scenarios/gu)).toEqual(['2 of 3 fault scenarios', '2 of 3 fault scenarios']);
  expect([summary, JSON.stringify(blocksOf('further-figures'))].map((text) => text.includes('What does a write cost?'))).toEqual([
    false,
    true,
  ]);
});

test('without the answers from virtual time, the summary keeps all faults', () => {
  const faults = savedStudy(5, ['leader-killed', 'star'], ['star']);
  const { sections } = reportDocument({ measured: { ...sampleResult(), faults } });
  const blocks = sections.find(({ id }) => id === 'answer')?.blocks ?? [];
  const rows = blocks.flatMap((block) => (block.kind === 'heat-map' ? block.rows.map(({ label }) => label) : []));
  expect(rows).toContain('The leader is killed');
  expect(sections.map(({ id }) => id)).not.toContain('other-faults');
});
