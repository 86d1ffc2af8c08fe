import { median } from '../../measure/statistics/median.ts';
import { judge, shorter } from '../answer/judge.ts';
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
  const latency = ({ clientMs }: Simulated): number => meanOf(needs, clientMs);
  const fastest = usable.filter((one) => !usable.some((other) => isClearlyBelow(latency(other), latency(one))));
  const names = [...new Set(usable.map(({ system }) => system))];
  const chosen = names.flatMap((name) => bestTimeout(fastest.filter(({ system }) => system === name)) ?? []);
  const contenders = chosen.map(({ system, pausesMs }, slot) => ({ name: system, slot, values: pausesMs }));
  const behind = judge([{ need: 'A loss', figures: [{ measure: pause, contenders }] }])[0]?.judgment?.behind ?? [];
  const pausingLonger = chosen.filter(({ system }) => behind.some(({ name }) => name === system));
  const slow = names.filter((name) => !chosen.some(({ system }) => system === name));
  const slower = slow.flatMap((name) => usable.find(({ system }) => system === name) ?? []);
  const best = chosen.filter((one) => !pausingLonger.includes(one));
  // The user's first system yields to the system that beats it, and not to another that is merely unbeaten.
  if (best[0] !== chosen[0]) best.sort((a, b) => median(a.pausesMs) - median(b.pausesMs));
  return { best, slower, pausingLonger };
}

const pause = shorter('The pause is', 1);

/** Of the timeouts of a system with about the same pause, the longest has the most margin. */
function bestTimeout(own: readonly Simulated[]): Simulated | undefined {
  return own.findLast((one) => !own.some((other) => pause.isBetter(median(other.pausesMs), median(one.pausesMs))));
}
