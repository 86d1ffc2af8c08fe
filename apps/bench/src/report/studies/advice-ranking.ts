import { median } from '../../measure/statistics/median.ts';
import { judge, shorter } from '../answer/judge.ts';
import type { Measure, Situation } from '../answer/judge.ts';
import { isClearlyBelow, meanOf } from './advice-result.ts';
import type { Needs, Simulated } from './advice-result.ts';

/** How the systems compare on one setup, each with its best timeout. */
export interface SystemRanking {
  /** Those that no other beats. The first is advised. */
  readonly best: readonly Simulated[];
  readonly slower: readonly Simulated[];
  readonly pausingLonger: readonly Simulated[];
}

/** Ranks by latency, and then by the pause after a loss. `all` has the timeouts of each system in ascending order. */
export function rankSystems(needs: Needs, all: readonly Simulated[]): SystemRanking {
  const usable = all.filter(({ failure }) => failure === undefined);
  const latencyOf = ({ clientMs }: Simulated): number => meanOf(needs, clientMs);
  // Each system gets its timeout by its own figures, so that the others cannot change it.
  const chosen = [...new Set(usable.map(({ system }) => system))].flatMap((name) => {
    const own = usable.filter(({ system }) => system === name);
    return bestTimeout(own.filter((one) => !own.some((other) => isClearlyBelow(latencyOf(other), latencyOf(one))))) ?? [];
  });
  const figure = (measure: Measure, valuesOf: (one: Simulated) => readonly number[]): Situation['figures'][number] => ({
    measure,
    contenders: chosen.map((one, slot) => ({ name: one.system, slot, values: valuesOf(one) })),
  });
  const figures = [figure(latency, (one) => [latencyOf(one)]), figure(pause, ({ pausesMs }) => pausesMs)];
  const defeats = judge([{ need: 'A loss', figures }])[0]?.judgment?.defeats ?? [];
  const beatenIn = (measure: Measure): Simulated[] =>
    chosen.filter(({ system }) => defeats.some((one) => one.loser === system && one.measure === measure));
  const slower = beatenIn(latency);
  const fast = chosen.filter((one) => !slower.includes(one));
  const unbeaten = fast.filter((one) => !beatenIn(pause).includes(one));
  // If the systems beat each other in a circle, latency counts first.
  const best = unbeaten.length > 0 ? unbeaten : fast.toSorted((a, b) => latencyOf(a) - latencyOf(b)).slice(0, 1);
  // The user's first system yields to the system that beats it, and not to another that is merely unbeaten.
  if (best[0] !== fast[0]) best.sort((a, b) => median(a.pausesMs) - median(b.pausesMs));
  return { best, slower, pausingLonger: fast.filter((one) => !best.includes(one)) };
}

const latency: Measure = { ...shorter('The latency is', 1), isBetter: isClearlyBelow, isExact: true };
const pause = shorter('The pause is', 1);

/** Of the timeouts of a system with about the same pause, the longest has the most margin. */
function bestTimeout(own: readonly Simulated[]): Simulated | undefined {
  return own.findLast((one) => !own.some((other) => pause.isBetter(median(other.pausesMs), median(one.pausesMs))));
}
