import { describe, expect, it } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { compareChoices } from '../../src/cli/compare-command.ts';
import { runSettings } from '../../src/cli/run-settings.ts';
import { planCompare, rateFrom } from '../../src/studies/compare/compare-plan.ts';
import { expectedSteps } from '../../src/studies/compare/run-compare.ts';
import { buildGroup } from '../../src/measure/build-group.ts';
import type { Cell } from '../../src/report/result/cell.ts';
import { builtInChoices } from '../fixtures/compare-choices.ts';

const choices = {
  protocols: ['raft', 'multi-paxos', 'zab'],
  transports: ['tcp', 'zeromq'],
  storages: ['file', 'memory'],
  workloads: ['put', 'lock', 'lock-handover'],
  loops: ['closed', 'open'],
  members: 3,
  inFlight: 64,
  rate: 0,
  version: '1.2.3',
};

const planFor = (given: typeof choices) => planCompare(builtInChoices(given));

describe('a comparison', () => {
  it('never compares file storage with memory storage', () => {
    const { contests, systems } = planFor(choices);
    expect(systems).toHaveLength(24);
    for (const { systems: together } of contests) {
      expect(together).toHaveLength(6);
      expect(new Set(together.map(({ system }) => system.storage)).size).toBe(1);
    }
    expect(contests.map(({ id }) => id)).toEqual([
      'synced-put-closed',
      'synced-put-open',
      'synced-lock-closed',
      'synced-lock-open',
      'synced-lock-handover',
      'memory-put-closed',
      'memory-put-open',
      'memory-lock-closed',
      'memory-lock-open',
      'memory-lock-handover',
    ]);
  });

  it('starts each service for its own workloads, and only those that are asked for', () => {
    const services = (workload: string) =>
      planFor(choices)
        .contests.filter((contest) => contest.workload === workload)
        .flatMap(({ systems }) => systems.map(({ system: { service = 'kv', door } }) => `${service} by ${door}`));
    expect(new Set(services('put'))).toEqual(new Set(['kv by native']));
    expect(new Set(services('lock'))).toEqual(new Set(['lock by native']));
    expect(new Set(services('lock-handover'))).toEqual(new Set(['lock by http']));
    const { systems } = planFor({ ...choices, workloads: ['lock-handover'] });
    expect(systems.map(({ system }) => system.service)).toEqual(Array.from({ length: 12 }, () => 'lock'));
  });

  it('plans one lock handover contest, whatever loops are requested', () => {
    const { contests } = planFor({ ...choices, workloads: ['lock-handover'], storages: ['file'], loops: ['open'], rate: 5 });
    expect(contests).toMatchObject([{ text: 'lock-handover, 100 waiters, synced', loop: { kind: 'closed', inFlight: 1 } }]);
  });

  it('runs the closed loop first, in whatever order the loops are given', () => {
    const { contests } = planFor({ ...choices, workloads: ['put'], storages: ['file'], loops: ['open', 'closed'] });
    expect(contests.map(({ id }) => id)).toEqual(['synced-put-closed', 'synced-put-open']);
  });

  it('takes the rate of the open loop from the slowest system, or from the user', () => {
    const rate = (median: number) => ({ operationsPerSecond: { median } });
    expect(rateFrom([rate(1000), rate(301), rate(800)])).toMatchObject({ kind: 'open', ratePerSecond: 151 });
    expect(planFor(choices).contests[1]?.loop).toBeUndefined();
    expect(planFor({ ...choices, rate: 500 }).contests[1]?.loop).toMatchObject({ ratePerSecond: 500, chosen: 'by --rate' });
  });
});

describe('compare --short', () => {
  const chosen = (argv: readonly string[]) => {
    const line = parseCommandLine(['compare', ...argv], '1.2.3');
    if (line.kind !== 'compare') throw new Error('refused');
    return { settings: runSettings(line.values), plan: planCompare(compareChoices(line.values, '1.2.3')) };
  };
  const seconds = ({ plan, settings }: ReturnType<typeof chosen>): number =>
    expectedSteps(plan, settings).reduce((sum, { steps, secondsEach }) => sum + steps * secondsEach, 0);

  it('covers three protocols and both services, with files, one round in slices and one failover', () => {
    const { plan, settings } = chosen(['--short']);
    expect(plan.contests.map(({ workload, systems }) => `${workload} ${systems.length}`)).toEqual([
      'put 3',
      'lock 3',
      'lock-handover 3',
    ]);
    const names = plan.systems.map(({ system }) => `${system.protocol} ${system.service ?? 'kv'} ${system.storage}`);
    expect(names).toEqual(
      ['kv', 'lock'].flatMap((service) => ['raft', 'multi-paxos', 'zab'].map((protocol) => `${protocol} ${service} file`)),
    );
    expect(settings).toMatchObject({ repeats: 1, slices: 16, failoverTrials: 1, members: 3, quick: true });
    // The warm-up must have time for all its windows, or no measurement could count as steady.
    expect(settings.warmUp.mostSeconds).toBeGreaterThanOrEqual(settings.warmUp.windowSeconds * settings.warmUp.windows);
  });

  it('fits into two minutes, and the long one into an hour; both with 15 seconds for the calibration and virtual time', () => {
    expect(seconds(chosen(['--short']))).toBeLessThan(105);
    expect(seconds(chosen([]))).toBeLessThan(3585);
  });

  it('is shorter with only one protocol', () => {
    const { plan, settings } = chosen(['--short', '--protocols', 'zab']);
    expect(plan.systems.map(({ key }) => key)).toEqual(['zab-tcp-file', 'zab-tcp-file-lock']);
    expect(seconds({ plan, settings })).toBeLessThan(60);
  });
});

describe('a group', () => {
  const estimate = { median: 1, low: 1, high: 1 };
  const cell = (id: string, durability: 'synced' | 'memory', rates: readonly number[], rankable = true): Cell =>
    ({
      id,
      system: { durability },
      loop: { kind: 'closed', inFlight: 1 },
      repeats: rates.map((operationsPerSecond, round) => ({ round, operationsPerSecond, p50Ms: 1, p99Ms: 1 })),
      operationsPerSecond: { ...estimate, median: rates[0] ?? 0 },
      verdict: { rankable, reasons: [] },
    }) as unknown as Cell;
  const head = { id: 'g', text: 'g' };
  const throughput = (cells: readonly Cell[]) =>
    buildGroup(head, cells).ratios.find(({ metric }) => metric === 'operationsPerSecond');

  it('refuses cells of different durability', () => {
    expect(() => buildGroup(head, [cell('a', 'synced', [1]), cell('b', 'memory', [1])])).toThrow('durability');
  });

  it('pairs by round, even if one cell lacks a round', () => {
    const ratio = throughput([cell('a', 'synced', [80, 50, 50, 60, 80, 90, 10]), cell('b', 'synced', [40, 25, 25, 30, 40, 45])]);
    expect(ratio).toMatchObject({ of: 'b', to: 'a', pairs: 6, verdict: 'lower' });
    expect(ratio?.median).toBeCloseTo(0.5, 10);
  });

  it("orders by the ratios of rounds, not by each cell's median", () => {
    const slow = cell('a', 'synced', [100, 100, 100, 100, 100, 100]);
    const quick = { ...cell('b', 'synced', [110, 110, 110, 110, 110, 110]), operationsPerSecond: { ...estimate, median: 90 } };
    expect(buildGroup(head, [slow, quick]).ranking).toEqual([
      { cell: 'b', place: 1 },
      { cell: 'a', place: 2 },
    ]);
  });

  it('draws no conclusion from two rounds, nor from a cell that may not be ranked', () => {
    expect(throughput([cell('a', 'synced', [100, 100]), cell('b', 'synced', [50, 50])])?.verdict).toBe('not-ranked');
    const ranked = cell('a', 'synced', [100, 100, 100, 100, 100, 100]);
    const unranked = cell('b', 'synced', [50, 50, 50, 50, 50, 50], false);
    expect(throughput([ranked, unranked])?.verdict).toBe('not-ranked');
    const group = buildGroup(head, [ranked, unranked]);
    expect(group.ranking).toEqual([{ cell: 'a', place: 1 }]);
  });
});
