import { median } from '../../measure/statistics/median.ts';
import { judge, shorter } from '../answer/judge.ts';
import { isClearlyBelow, meanOf } from './advice-result.ts';
import type { Needs, Simulated } from './advice-result.ts';

/** How the systems compare on one setup, each with its best timeout. */
export interface SystemRanking {
  /** Those that no other beats, in the order in which the user listed them. The first is advised. */
  readonly best: readonly Simulated[];
  readonly slower: readonly Simulated[];
  readonly pausingLonger: readonly Simulated[];
}

/** Ranks by latency, and then by the pause after a loss. `all` has the timeouts of each system in ascending order. */
export function rankSystems(needs: Needs, all: readonly Simulated[]): SystemRanking {
  const usable = all.filter(({ failure }) => failure === undefined);
  const latency = ({ clientMs }: Simulated): number => meanOf(needs, clientMs);
  const fastest = usable.filter((one) => !usable.some((other) => isClearlyBelow(latency(other), latency(one))));
  const pause = ({ pausesMs }: Simulated): number => median(pausesMs);
  const names = [...new Set(usable.map(({ system }) => system))];
  const of = (name: string, some = fastest): Simulated[] => some.filter(({ system }) => system === name);
  // Only systems are judged. Tests between all timeouts too would need far more seeds to find any difference.
  const briefest = names.flatMap((name) => of(name).sort((a, b) => pause(a) - pause(b))[0] ?? []);
  const unbeaten = withShortestPause(briefest);
  return {
    // Of timeouts with about the same pause, the longest has the most margin.
    best: unbeaten.map((one) => of(one.system).findLast((other) => pause(other) <= 1.1 * pause(one)) ?? one),
    slower: names.flatMap((name) => (of(name).length === 0 ? of(name, usable).slice(0, 1) : [])),
    pausingLonger: briefest.filter((one) => !unbeaten.includes(one)),
  };
}

function withShortestPause(all: readonly Simulated[]): readonly Simulated[] {
  const contenders = all.map(({ system, pausesMs }, slot) => ({ name: system, slot, values: pausesMs }));
  const best = judge(shorter('The pause is', 1), contenders)?.best ?? contenders;
  return all.filter((_, i) => best.some(({ slot }) => slot === i));
}
