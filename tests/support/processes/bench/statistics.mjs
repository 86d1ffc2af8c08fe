// The statistics and the order of measurements that quorate-bench uses. It does not export them, so they come from its build.
import { shuffled } from '../../../../apps/bench/dist/measure/shuffle.js';

export { median, quantile } from '../../../../apps/bench/dist/measure/statistics/median.js';
export { seededRandom } from '../../../../apps/bench/dist/measure/statistics/random.js';

export function* interleave(systems, rounds, random) {
  for (let round = 0; round < rounds; round++) for (const system of shuffled(systems, random)) yield [system, round];
}
