import { fileURLToPath } from 'node:url';
import { describe, expect, test, vi } from 'vitest';
import { parseCommandLine } from '../../src/cli/command-line.ts';
import { ignoredFlags } from '../../src/cli/ignored-flags.ts';
import { describeSystems } from '../../src/config/describe-config.ts';
import { Fault } from '../../src/measure/faults.ts';
import { choiceSentence, choicesOf } from '../../src/report/answer/choices.ts';
import { loadBlocks } from '../../src/report/answer/under-load.ts';
import { sustainedRate } from '../../src/report/result/load-curve.ts';
import type { SimulatedLoad } from '../../src/report/result/load-curve.ts';
import { measureCurves } from '../../src/studies/load/measure-curves.ts';
import { offerRate } from '../../src/studies/load/offer-rate.ts';
import type { RateOffer } from '../../src/studies/load/offer-rate.ts';
import { quietRun } from '../fixtures/bench-run.ts';
import { pointsOf } from '../fixtures/compare-points.ts';

const configFile = fileURLToPath(new URL('../fixtures/configs/under-load.config.mjs', import.meta.url));
const { default: config } = await import(configFile);
const systems = describeSystems(config.systems, configFile);
const load = { workload: 'put', sizes: { keys: 100, keyBytes: 16, valueBytes: 256 } };
const distanceOf = (flags: string) => pointsOf(flags)[0]?.distance;
const usual = { members: 3, distance: distanceOf('--round-trip 20'), megabitsPerSecond: 10, syncMs: 2, valueBytes: 256 };
const times = { electionTimeoutMs: 1000, heartbeatMs: 100 };

/** Runs the search in this process, where `offer` takes the place of the child. */
function curvesOf(
  names: string[],
  settings: SimulatedLoad['settings'],
  offer: (plan: RateOffer) => Promise<unknown> = offerRate,
) {
  const run = quietRun('');
  const child = { askWithin: (_ms: number, _what: string, plan: RateOffer) => offer(plan) };
  vi.spyOn(run.children, 'using').mockImplementation((_start, use) => use(child as never));
  const cases = systems.filter(({ name }) => names.includes(name)).map((system) => ({ system, load }));
  return measureCurves(run, { cases, settings, times, seed: 1, steps: 4, hangMs: 1 });
}

const latencyOf = async (name: string, settings: SimulatedLoad['settings']) => {
  const system = systems.find((one) => one.name === name) ?? expect.unreachable();
  return (await offerRate({ system, load, settings, times, seed: 1, ratePerSecond: 100, seconds: 2 })).p50Ms;
};
const winnersIn = (found: SimulatedLoad) =>
  choicesOf({ measured: undefined, exact: undefined, load: found })?.items.map(
    ({ need, names }) => `${need}: ${names.map(({ name }) => name).join()}`,
  );

test('pipelining shows in the latency, and the size of batches in the sustained rate', { timeout: 120_000 }, async () => {
  const { load: found } = await curvesOf(['raft', 'one batch', 'small batch'], usual);
  const [raft = 0, , small = 0] = found.curves.map((curve) => sustainedRate(curve).perSecond);
  // The leader's 1.25 MB/s carry each put of about 300 bytes twice, with the headers of its messages.
  expect(raft).toBeGreaterThan(1_250_000 / 900);
  expect(raft).toBeLessThan(1_250_000 / 600);
  // A batch of 2 KiB holds six puts, and takes a round trip, a sync and its time on the wire.
  expect(small / (6 / 0.025)).toBeCloseTo(1, 0.7);
  expect(found.curves.map(({ points }) => Math.round((points[0]?.p50Ms ?? 0) / 10))).toEqual([2, 3, 3]);
  expect(winnersIn(found)).toEqual([
    expect.stringMatching(/^Highest rate of put: raft(,one batch)?$/u),
    'Latency of put under load: raft',
  ]);
  expect(choiceSentence({ measured: undefined, exact: undefined, load: found })).toBe(
    'In virtual time the systems differ in 2 of 2 cases, and no other system beats raft in any.',
  );
  const [bars, figures] = loadBlocks(found);
  expect(bars).toMatchObject({
    note: expect.stringMatching(/^3 members with a round trip of 20\sms\. .*10 Mbit.*CPU time is not modelled/u),
  });
  const served = found.curves[0]?.points
    .filter(({ isSustained }) => isSustained)
    .map((one) => ({ x: one.servedPerSecond, y: one.p50Ms }));
  expect(figures).toMatchObject({ charts: [{ series: [{ label: 'raft', points: served }, {}, {}] }] });
});

test('a write waits for the quorum that its protocol needs, and for a sync', { timeout: 60_000 }, async () => {
  const settings = {
    ...usual,
    members: 5,
    distance: distanceOf('--round-trips FILE --leader Tokyo'),
    syncMs: 0,
    megabitsPerSecond: 1000,
  };
  // The other sites are 89, 145, 212 and 257 ms from Tokyo.
  const latencies = [
    await latencyOf('quorum of 2', settings),
    await latencyOf('raft', settings),
    await latencyOf('quorum of 4', settings),
  ];
  expect(latencies.map((ms) => Math.round(ms))).toEqual([89, 145, 212]);
  expect(await latencyOf('raft', { ...settings, syncMs: 30 })).toBeGreaterThan(145 + 25);
});

describe('the search', () => {
  const servingUpTo = (limit: (plan: RateOffer) => number) => async (plan: RateOffer) => ({
    offeredPerSecond: plan.ratePerSecond,
    servedPerSecond: Math.min(limit(plan), plan.ratePerSecond),
    p50Ms: 1,
    p99Ms: 1,
    isSustained: plan.ratePerSecond <= limit(plan),
  });

  test.each([0, 3, 70, 1234, 30_000])('finds a limit of %i per second within a sixteenth', async (limit) => {
    const { load: found } = await curvesOf(
      ['raft'],
      usual,
      servingUpTo(() => limit),
    );
    const { perSecond, isLimit } = sustainedRate(found.curves[0] ?? expect.unreachable());
    expect([isLimit, perSecond <= limit, perSecond >= limit - Math.max(0.5, limit / 16)]).toEqual([true, true, true]);
  });

  test('ends at a rate that it can afford, and such a bound beats a limit but is not beaten', async () => {
    const limits = { raft: Infinity, 'one batch': 1000 };
    const { load: found } = await curvesOf(
      Object.keys(limits),
      usual,
      servingUpTo(({ system }) => limits[system.name as 'raft']),
    );
    expect(loadBlocks(found)[0]).toMatchObject({
      groups: [{ bars: [{ text: expect.stringMatching(/^≥ 51\s200/u) }, { text: '1000/s' }] }],
    });
    expect(winnersIn(found)?.[0]).toBe('Highest rate of put: raft');
    const [bound, limited] = found.curves as [SimulatedLoad['curves'][number], SimulatedLoad['curves'][number]];
    expect(winnersIn({ ...found, curves: [{ ...bound, points: bound.points.slice(0, 2) }, limited] })?.[0]).toMatch(
      /^2 of 2 cases/u,
    );
  });

  test('a system that cannot sustain the first rate loses on latency too', async () => {
    const serving = servingUpTo(({ system }) => (system.name === 'raft' ? 1000 : 40));
    const offer = (plan: RateOffer) => serving(plan).then((point) => ({ ...point, p50Ms: point.isSustained ? 1 : 5000 }));
    const { load: found } = await curvesOf(['raft', 'one batch'], usual, offer);
    expect(winnersIn(found)).toEqual(['Highest rate of put: raft', 'Latency of put under load: raft']);
  });

  test.each([
    ['hung', 1, undefined],
    ['violated-invariant', 0, { of: 'system', name: 'raft', kind: 'violated-invariant' }],
  ] as const)('calls only a wrong system faulty, and not a slow one (%s)', async (kind, curves, fault) => {
    const offer = (plan: RateOffer) =>
      plan.ratePerSecond > 400 ? Promise.reject(new Fault(kind, 'no')) : servingUpTo(() => 1e9)(plan);
    const { load: found, leftOut } = await curvesOf(['raft'], usual, offer);
    expect([found.curves.length, leftOut.map((one) => one.fault)]).toEqual([curves, [fault]]);
  });
});

test.each([
  ['--bandwidth 10', /^E_FLAG_MISSING: --bandwidth .*Add --simulated/u],
  ['--sync-time 1ms', /^E_FLAG_MISSING: --sync-time .*Add --simulated/u],
  ['--simulated --sync-time 1s', /^E_FLAG_VALUE: --sync-time/u],
  ['--simulated --sync-delay 1ms', /Give --sync-time instead/u],
  ['--simulated --load-steps 0 --bandwidth 5', /^ignored: --bandwidth, because --load-steps is 0/u],
])('compare %s is not taken silently', (flags, expected) => {
  const line = parseCommandLine(['compare', ...flags.split(' ')], '');
  expect('values' in line ? ignoredFlags(line) : line).toMatchObject(
    'values' in line ? [expect.stringMatching(expected)] : { problems: [expect.stringMatching(expected)] },
  );
});
