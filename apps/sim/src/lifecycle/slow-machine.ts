import { throttlePeriodMs } from '@quorate/simulator/internal';
import { pick } from '../workloads/pick.ts';
import type { Cluster, Machine } from './cluster.ts';
import type { Strike } from './faults.ts';

/** Slows a machine down by `ms` for one period, and returns what ends that, unless it ends by itself. */
type SlowDown = (machine: Machine, ms: number, cluster: Cluster) => (() => void) | void;

export const slowProcess: SlowDown = ({ boot }, ms) => boot?.pause(ms);

export const slowLinks: SlowDown = ({ number }, ms, { scene }) => {
  scene.world.delayFrom(number, ms);
  return () => scene.world.delayFrom(number, 0);
};

export const slowDisk: SlowDown = ({ mounted }, ms) => {
  const { sync } = mounted.data.medium.faults;
  sync.ms += ms;
  return () => void (sync.ms -= ms);
};

/** Keeps a machine slow, also across its restarts. It is the one of the strike, the leader, or whoever leads. */
export async function keepSlow(cluster: Cluster, { machine, forMs, next }: Strike, slowDown: SlowDown): Promise<void> {
  const { scene, copies } = cluster;
  const who = pick(['leader', 'leader', 'machine', 'role'], next());
  // Most of these are too short for an election, so that only the comparison between members can move the leader.
  const ms = Math.round(scene.timeouts(pick([0.1, 0.2, 0.2, 0.4, 0.4, 1.5], next())));
  let target = who === 'machine' ? machine : (copies.leader ?? machine);
  scene.trace('world', 'fault', `${target.name}${who === 'role' ? ', and each later leader,' : ''} is slow by ${ms} ms`);
  for (const untilMs = scene.nowMs + forMs; scene.nowMs < untilMs;) {
    if (who === 'role') target = copies.leader ?? target;
    const undo = slowDown(target, ms, cluster);
    await scene.sleep(throttlePeriodMs(ms));
    undo?.();
  }
}
