import type { Block } from '../document.ts';
import { byteSize, counted, duration, exactMs, plain, rate } from '../format.ts';
import { firstRate, sustainedRate } from '../result/load-curve.ts';
import type { SimulatedCurve, SimulatedLoad } from '../result/load-curve.ts';
import { latencyChart } from '../sections/load-curves.ts';
import { shorter } from './judge.ts';
import type { Measure, Situation } from './judge.ts';

const highestRate: Measure = {
  subject: 'The highest sustained rate is',
  text: rate,
  isBetter: (a, b) => b < 0.9 * a,
  isExact: true,
};

/** Returns the curves of each workload. A system has the same style slot in all of them. */
function byWorkload({ curves }: SimulatedLoad): readonly (readonly [string, readonly (SimulatedCurve & { slot: number })[]])[] {
  const names = [...new Set(curves.map(({ system }) => system))];
  const styled = curves.map((curve) => ({ ...curve, slot: names.indexOf(curve.system) }));
  return [...new Set(curves.map(({ workload }) => workload))].map((name) => [
    name,
    styled.filter(({ workload }) => workload === name),
  ]);
}

/**
 * Close to a system's limit, chance decides how long its queues are. The first rate counts all the same, or a system that cannot even
 * sustain that rate would be compared with nobody, and pass for unbeaten.
 */
function highestComparedRate(curve: SimulatedCurve): number {
  return Math.max(firstRate, 0.75 * sustainedRate(curve).perSecond);
}

/** Returns the situations in which systems are compared under load: the highest rate, and the latency at equal rates. */
export function loadCases(load: SimulatedLoad): readonly Situation[] {
  return byWorkload(load).flatMap(([workload, curves]) => {
    if (curves.length < 2) return [];
    // A rate that is only a lower bound can beat another, but cannot be beaten.
    const bounds = curves.map(sustainedRate).flatMap(({ perSecond, isLimit }) => (isLimit ? [] : perSecond));
    const measure = { ...highestRate, isBetter: (a: number, b: number) => highestRate.isBetter(a, b) && !bounds.includes(b) };
    const limits = curves.map((curve) => ({ name: curve.system, slot: curve.slot, values: [sustainedRate(curve).perSecond] }));
    const rates = [...new Set(curves.flatMap(({ points }) => points.map(({ offeredPerSecond }) => offeredPerSecond)))];
    const latencies = rates
      .toSorted((a, b) => a - b)
      .map((offered) => ({
        measure: { ...shorter(`At ${rate(offered)} the median latency is`, 0), isExact: true },
        contenders: curves.flatMap((curve) =>
          curve.points
            .filter(({ offeredPerSecond }) => offeredPerSecond === offered && offered <= highestComparedRate(curve))
            .map(({ p50Ms }) => ({ name: curve.system, slot: curve.slot, values: [p50Ms] })),
        ),
      }));
    const hasLatencies = latencies.some(({ contenders }) => contenders.length > 1);
    return [
      ...(bounds.length < curves.length
        ? [{ need: `Highest rate of ${workload}`, figures: [{ measure, contenders: limits }] }]
        : []),
      ...(hasLatencies ? [{ need: `Latency of ${workload} under load`, figures: latencies }] : []),
    ];
  });
}

/** Builds the bars of the highest sustained rates, the charts of latency against throughput, and the conditions of both. */
export function loadBlocks(load: SimulatedLoad | undefined): readonly Block[] {
  if (load === undefined || load.curves.length === 0) return [];
  const groups = byWorkload(load).map(([label, curves]) => ({
    label,
    source: 'exact' as const,
    unit: 'per second',
    bars: curves.map((curve) => {
      const { perSecond, isLimit } = sustainedRate(curve);
      const text = `${isLimit ? '' : '≥ '}${rate(perSecond)}`;
      return {
        label: curve.system,
        slot: curve.slot,
        value: perSecond,
        text,
        ...(!isLimit && { spread: 'no higher rate was tried' }),
      };
    }),
  }));
  const charts = byWorkload(load).map(([workload, curves]) => {
    const sustained = curves.map(({ system, slot, points }) => ({
      label: system,
      slot,
      points: points.filter((one) => one.isSustained),
    }));
    return latencyChart(sustained, 'p50Ms', workload, 'servedPerSecond');
  });
  return [
    { kind: 'question', question: 'What is the highest rate that each system sustains?', groups, note: conditionsText(load) },
    { kind: 'figures', charts: charts.filter(({ series }) => series.some(({ points }) => points.length > 0)) },
  ];
}

function conditionsText({ settings: { members, distance, megabitsPerSecond, syncMs, valueBytes } }: SimulatedLoad): string {
  const roundTripMs = distance === undefined ? 2 : distance.roundTripMs;
  const network =
    distance !== undefined && roundTripMs === undefined
      ? `in ${distance.placement.join(', ')}, led from ${distance.leader}`
      : `with a round trip of ${exactMs(roundTripMs ?? 0)}`;
  return `${counted(members, 'member')} ${network}. Each sends at most ${plain(megabitsPerSecond)} Mbit/s, a sync takes ${duration(syncMs)}, and a value of the store has ${byteSize(valueBytes)}. CPU time is not modelled, so real processes may reach less. Rates that differ by less than a tenth count as alike.`;
}
