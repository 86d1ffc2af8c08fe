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
  const unbeaten = withShortestPause(fastest);
  const ranking: Record<keyof SystemRanking, Simulated[]> = { best: [], slower: [], pausingLonger: [] };
  for (const name of new Set(usable.map(({ system }) => system))) {
    const isOwn = ({ system }: Simulated): boolean => system === name;
    // Of timeouts with the same pause, the longest has the most margin.
    const best = unbeaten.findLast(isOwn);
    const [briefest] = fastest.filter(isOwn).sort((a, b) => median(a.pausesMs) - median(b.pausesMs));
    if (best !== undefined) ranking.best.push(best);
    else if (briefest === undefined) ranking.slower.push(usable.find(isOwn) as Simulated);
    else ranking.pausingLonger.push(briefest);
  }
  return ranking;
}

function withShortestPause(all: readonly Simulated[]): readonly Simulated[] {
  const contenders = all.map(({ system, pausesMs }, slot) => ({ name: system, slot, values: pausesMs }));
  const best = judge(shorter('The pause is', 1), contenders)?.best ?? contenders;
  return all.filter((_, i) => best.some(({ slot }) => slot === i));
}
