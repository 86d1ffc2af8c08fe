// A verdict between two systems must not depend on the others, on their order or on their names. These tests draw results, and compare
// what the report says of each pair alone with what it says of that pair among all.
import { describe, expect, test } from 'vitest';
import { shuffled } from '../../src/measure/shuffle.ts';
import { buildGroup } from '../../src/measure/build-group.ts';
import { seededRandom } from '../../src/measure/statistics/random.ts';
import { faultCases } from '../../src/report/answer/cases.ts';
import { choicesOf } from '../../src/report/answer/choices.ts';
import { headline } from '../../src/report/answer/headline.ts';
import { speedSentence } from '../../src/report/answer/speed.ts';
import { faultMaps } from '../../src/report/answer/under-faults.ts';
import type { BenchResult } from '../../src/report/result/bench-result.ts';
import type { FaultStudy } from '../../src/report/result/fault-study.ts';
import { withJointVerdicts } from '../../src/report/result/joint-verdicts.ts';
import { rankSystems } from '../../src/report/studies/advice-ranking.ts';
import type { Needs, Simulated } from '../../src/report/studies/advice-result.ts';
import { resampledResult } from '../fixtures/resampled-result.ts';

type Random = () => number;

const range = (length: number) => Array.from({ length }, (_, i) => i);
const pick = <T>(random: Random, all: readonly T[]) => all[Math.floor(random() * all.length)] as T;
const pairsOf = (names: readonly string[]) => names.flatMap((a, i) => names.slice(i + 1).map((b) => [a, b] as const));
const names = ['a', 'b', 'c', 'd', 'e'];

/** Draws a study. With a `noise` of a few percent, every difference that matters is clear. */
function drawStudy(random: Random, noise: number, isAlike = false): FaultStudy {
  const levels = () => [pick(random, [1, 1, 0.9, 0.03]), pick(random, [7, 7, 900]), pick(random, [6, 6, 6, 700])] as const;
  const around = (value: number) => value * (1 + noise * (2 * random() - 1));
  const faults = ['leader-killed', 'leader-silent', 'packet-loss', 'star', 'stale-star'].map((name) => {
    const shared = levels();
    const cells = names.map((system) => {
      const [share, pauseMs, p99Ms] = isAlike ? shared : levels();
      const runs = range(10).map((seed) => ({
        seed,
        availability: Math.min(1, around(share)),
        pauseMs: around(pauseMs),
        p99Ms: around(p99Ms),
        elections: pick(random, [0, 1]),
        bytes: 1,
      }));
      return { system, link: '', traceHash: '', runs };
    });
    return { name, label: name, text: '', cells };
  });
  const systems = names.map((name) => ({
    name,
    outOfOrderChoice: false,
    reconfigure: true,
    protocol: pick(random, ['raft', 'zab', 'multi-paxos', 'own']),
    terms: [{ members: 5, electionTimeoutMs: 1000, toleranceMs: pick(random, [1000, 1000, 1500]) }],
  }));
  const timers = { electionTimeoutMs: 1000, heartbeatMs: 100, delayMs: 1 };
  return { settings: { ...timers, members: 5, seed: 1, seeds: 10, playground: '', config: 'bench.mjs' }, systems, faults };
}

/** Keeps some systems, in the given order and under new names. */
function among(study: FaultStudy, kept: readonly string[], rename = (name: string) => name): FaultStudy {
  const systems = kept.flatMap((one) => study.systems.filter(({ name }) => name === one));
  return {
    ...study,
    systems: systems.map((system) => ({ ...system, name: rename(system.name) })),
    faults: study.faults.map((row) => ({
      ...row,
      cells: kept.flatMap((one) =>
        row.cells.filter(({ system }) => system === one).map((cell) => ({ ...cell, system: rename(one) })),
      ),
    })),
  };
}

/** Lists every defeat with its cause. */
const defeatsIn = (study: FaultStudy): string[] =>
  faultCases(study)
    .flatMap(({ need, judgment, causes = [] }) =>
      (judgment?.defeats ?? []).map(({ winner, loser }) => {
        const cause = causes.find((one) => one.winner === winner && one.loser === loser);
        return `${winner}>${loser} ${need}: ${cause?.text}`;
      }),
    )
    .toSorted();
const adviceOf = (faults: FaultStudy) => headline({ faults, measured: undefined, exact: undefined })[0] ?? '';
const advised = (study: FaultStudy) => /^Take (\w+):/u.exec(adviceOf(study))?.[1];

describe.each(range(12))('under faults, in study %i', (seed) => {
  const random = seededRandom(seed);
  const [clear, noisy] = [drawStudy(random, 0.01), drawStudy(random, 0.9)];

  test('the clear defeats and their causes are those of each pair alone', () => {
    const alone = pairsOf(names).flatMap((pair) => defeatsIn(among(clear, pair)));
    expect(alone.length).toBeGreaterThan(20);
    expect(defeatsIn(clear)).toEqual(alone.toSorted());
  });

  test('other systems can withhold a borderline defeat, but add or reverse none', () => {
    expect(pairsOf(names).flatMap((pair) => defeatsIn(among(noisy, pair)))).toEqual(expect.arrayContaining(defeatsIn(noisy)));
  });

  test('order and names change nothing', () => {
    const renamed = among(noisy, shuffled(names, random), (name) => `${'zyxwv'[names.indexOf(name)]}#${name}`);
    expect(
      defeatsIn(renamed)
        .map((text) => text.replaceAll(/.#/gu, ''))
        .toSorted(),
    ).toEqual(defeatsIn(noisy));
  });

  test('every loser has a mark, and fits no case that it has lost', () => {
    const source = { faults: clear, measured: undefined, exact: undefined };
    const [map] = faultMaps(source);
    for (const [i, { label, cells }] of (map?.rows ?? []).entries()) {
      const losers = names.filter((name) => defeatsIn(clear).some((text) => text.includes(`>${name} ${label}:`)));
      expect(names.filter((_, column) => cells[column]?.behind !== undefined)).toEqual(losers);
      expect(choicesOf(source)?.items[i]?.names.map(({ name }) => name)).toEqual(names.filter((name) => !losers.includes(name)));
    }
    expect(map?.rows).toHaveLength(5);
  });

  test('the advised system loses no direct comparison', () => {
    const ordinary = { ...clear, faults: clear.faults.slice(0, 3) };
    const name = advised(ordinary);
    const losesTo = (one: string, other: string) => advised(among(ordinary, [one, other])) === other;
    expect(name).toBe(names.find((one) => names.every((other) => other === one || !losesTo(one, other))));
  });
});

test('identical systems get no winner under faults', () => {
  const random = seededRandom(1);
  expect(range(30).flatMap(() => defeatsIn(drawStudy(random, 0.9, true)))).toEqual([]);
});

test('a known cause stays when a system without one loses too', () => {
  const drawn = drawStudy(seededRandom(1), 0.01, true);
  const protocols = ['raft', 'multi-paxos', 'zab', 'own'];
  const row = drawn.faults[4] ?? expect.unreachable();
  const cells = row.cells.map((cell) => ({
    ...cell,
    runs: cell.runs.map((run) => ({ ...run, availability: cell.system === 'b' ? 0.9 : 0.03 })),
  }));
  const systems = drawn.systems.map((system, i) => ({ ...system, protocol: protocols[i] ?? '', terms: [] }));
  const faults = among({ ...drawn, systems, faults: [{ ...row, cells }] }, names.slice(0, 4));
  expect(choicesOf({ faults, measured: undefined, exact: undefined })?.items[0]?.cause).toMatch(
    /^For a and c, the cause is the protocol\. Raft and ZAB elect .* For d, the cause is not known\.$/u,
  );
});

describe('with real processes', () => {
  const within = (result: BenchResult, kept: readonly string[]): BenchResult => {
    const cells = kept.flatMap((name) => result.cells.filter(({ system }) => system.name === name));
    return withJointVerdicts({ ...result, cells, groups: [buildGroup({ id: 'put', text: 'put' }, cells)] });
  };
  const placeIn = ({ groups }: BenchResult, name: string) => groups[0]?.ranking.find(({ cell }) => cell === `${name}-put`)?.place;

  /** Some systems are so noisy that they differ from none. */
  function drawResult(random: Random): BenchResult {
    const speeds = Object.fromEntries(names.map((name) => [name, pick(random, [1, 1, 0.8, 0.5])]));
    const result = resampledResult({ speeds, rounds: 20, random, measure: () => 1000 + 20 * random() });
    const cells = result.cells.map((cell) => {
      const swing = pick(random, [1, 1, 4]);
      const repeats = cell.repeats.map((one, i) => ({
        ...one,
        operationsPerSecond: one.operationsPerSecond * swing ** (i % 2 ? 1 : -1),
      }));
      return { ...cell, repeats };
    });
    return { ...result, cells };
  }

  test.each(range(10))('a system ranks behind each that beats it, in any order (%i)', (seed) => {
    const random = seededRandom(seed);
    const result = drawResult(random);
    const [all, reordered] = [within(result, names), within(result, shuffled(names, random))];
    expect(names.map((name) => placeIn(reordered, name))).toEqual(names.map((name) => placeIn(all, name)));
    for (const [a, b] of pairsOf(names)) {
      const alone = within(result, [a, b]);
      const lead = (one: BenchResult) => Math.sign((placeIn(one, a) ?? Number.NaN) - (placeIn(one, b) ?? Number.NaN));
      const { low = 1, high = 1 } = alone.groups[0]?.ratios[0] ?? {};
      if (low > 1.15 || high < 0.85) expect(lead(all)).toBe(lead(alone));
    }
  });

  test('a system with too few rounds leaves the others their ranks', () => {
    const result = resampledResult({ speeds: { a: 1, b: 0.5, c: 1 }, rounds: 20, random: seededRandom(1), measure: () => 1000 });
    const cells = result.cells.map((cell) => (cell.system.name === 'c' ? { ...cell, repeats: cell.repeats.slice(0, 6) } : cell));
    const all = within({ ...result, cells }, ['a', 'b', 'c']);
    expect(['a', 'b', 'c'].map((name) => placeIn(all, name))).toEqual([1, 2, undefined]);
  });

  test('a slower system does not hide one that needs more CPU', () => {
    const result = resampledResult({ speeds: { a: 1, b: 1, c: 0.5 }, rounds: 30, random: seededRandom(1), measure: () => 1000 });
    const costly = (cell: BenchResult['cells'][number]) =>
      cell.repeats.map((one) => ({
        ...one,
        cost: one.cost && { ...one.cost, memberCpuSeconds: 9 * (one.cost.memberCpuSeconds ?? 0) },
      }));
    const cells = result.cells.map((cell) => (cell.system.name === 'b' ? { ...cell, repeats: costly(cell) } : cell));
    const sentence = speedSentence({ measured: within({ ...result, cells }, ['a', 'b', 'c']), exact: undefined });
    expect(sentence).toMatch(/c completes 50\s% fewer puts .* and b needs \d+\s% more CPU/u);
  });
});

test('advise takes no system that another beats, when a third is slightly faster and pauses long', () => {
  const needs = { clients: [{ site: 0, share: 1 }] } as unknown as Needs;
  const run = (system: string, ms: number, pauseMs: number) =>
    ({ system, clientMs: [ms], pausesMs: range(10).map((i) => pauseMs + i) }) as unknown as Simulated;
  const [a, b, c] = [run('a', 100, 900), run('b', 104, 500), run('c', 97, 300)] as const;
  const verdictOn = (...all: Simulated[]) => rankSystems(needs, all);
  expect(verdictOn(a, b)).toEqual({ best: [b], slower: [], pausingLonger: [a] });
  const level = { ...c, pausesMs: a.pausesMs };
  expect(verdictOn(a, b, level)).toEqual({ best: [level], slower: [b], pausingLonger: [a] });
  expect(verdictOn(a, b, c).best).toEqual([c]);
  // In a circle, each is beaten.
  expect(verdictOn(a, b, run('c', 97, 2000)).best.map(({ system }) => system)).toEqual(['c']);
});
