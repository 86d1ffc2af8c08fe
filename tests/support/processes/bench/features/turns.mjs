// Lets several clusters run the same features in turns, so that a machine whose speed varies affects them alike.
// A side has a `name`, its members' `pids()`, and `features`: an iterator of `{ name, isFoundation, run }`. A foundation is never skipped.
import { join } from 'node:path';
import { untilIdle } from '@quorate/bench/internal';
import { costOf, cpuUsOf } from '../harness.mjs';
import { profile } from '../write-path/profile.mjs';

/** Returns a sample for each side and chosen feature. Its CPU time includes the work that the feature leaves behind, such as a snapshot. */
export async function takeTurns(sides, { only, start }) {
  const samples = [];
  for (let turn = start; ; turn++) {
    const steps = await Promise.all(sides.map(async (side) => ({ side, feature: (await side.features.next()).value })));
    if (steps[0].feature === undefined) return samples;
    const first = turn % steps.length;
    for (const { side, feature } of [...steps.slice(first), ...steps.slice(0, first)]) {
      if (!feature.isFoundation && !only.test(feature.name)) continue;
      const cost = await measure(side, feature).catch((cause) => {
        throw new Error(`${side.name} has failed at ${feature.name}, in start ${start + 1}`, { cause });
      });
      samples.push({ feature: feature.name, side: side.name, place: sides.indexOf(side), ...cost });
    }
  }
}

async function measure(side, { name, run }) {
  let cost;
  const work = async () => {
    const { seconds, cpuUs } = await costOf(side, run);
    const late = await untilIdle(() => cpuUsOf(side.pids()) / 1e6);
    cost = { seconds, cpuSeconds: cpuUs / 1e6 + late.cpuSeconds };
  };
  if (side.profileFolder === undefined) await work();
  else await profile(name, { pids: side.pids(), file: join(side.profileFolder, `${name}.data`) }, work);
  return cost;
}
