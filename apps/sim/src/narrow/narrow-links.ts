import { drawKinds } from '@quorate/simulator/internal';
import type { BandwidthLimit, SimulationContext } from '@quorate/simulator';
import { defaultVariant } from '../partitions/partition-plan.ts';
import type { KvWorkload } from '../workloads/kv/kv-workload.ts';
import { pick } from '../workloads/pick.ts';

/** The narrowest link carries all large values in this time, so the usual time limits of the recovery apply. */
const transferMs = 8000;
/** More would only cost CPU time. */
const maxTotalBytes = 2_400_000;
/** The first election is over by then. */
const firstWriteMs = 4000;

/** Narrows links to between 1 and 10 Mbit/s, in most runs for good, and writes large values in two bursts. */
export function scheduleNarrowLinks(scene: SimulationContext, workload: KvWorkload): void {
  const { world, plan, cluster } = scene;
  const { time, ledger } = world;
  const next = world.chance.stream(drawKinds.plan, 401);
  const burstBytes = Math.min(transferMs * scheduleLimits(scene, next), maxTotalBytes) / 2;
  if (plan.chaosMs <= firstWriteMs) return;
  const isCalm = plan.enabled.length === 0 && plan.variant === defaultVariant && plan.engines === undefined;
  if (isCalm) time.at(firstWriteMs, () => checkLeaderStays(scene));
  const write = (burst: number): void => {
    const { leader } = cluster;
    // Without a leader, the values would be refused and never reach a link.
    if (leader?.replica?.status().settled !== true) return void time.at(time.nowMs + plan.heartbeatMs, () => write(burst));
    const count = pick([1, 1, 3, 40], next());
    const member = next() < 0.6 ? leader : pick(cluster.present, next());
    for (let i = 0; i < count; i++) {
      const key = `large-${burst}-${i}`;
      workload.putAt(member, { op: 'put', key, value: key.padEnd(burstBytes / count, '.') }, (error) => {
        if (isCalm && time.nowMs < plan.chaosMs && error.code !== 'E_OVERLOADED')
          ledger.violate('overload', `narrow links alone made a write at member ${member.id} fail: ${error.message}`);
      });
    }
  };
  for (const burst of [1, 2]) time.at(firstWriteMs + (burst / 2) * next() * (plan.chaosMs - firstWriteMs), () => write(burst));
}

/** Returns the fewest bytes per millisecond that a link between members may get. */
function scheduleLimits({ world, plan, cluster }: SimulationContext, next: () => number): number {
  const { time, network } = world;
  const lowest = pick([125, 125, 250, 500, 1250], next());
  const member = 1 + Math.floor(next() * plan.voters);
  const pair = { from: member, to: (member % plan.voters) + 1 };
  const links = pick<Omit<BandwidthLimit, 'bytesPerMs'>>(
    [{}, {}, {}, { shared: true }, { shared: true }, { from: member, shared: true }, { to: member }, pair],
    next(),
  );
  const limit = (atMs: number, factor: number): void =>
    void time.at(atMs, () => network.throttle('narrow', { ...links, bytesPerMs: factor * lowest }));
  limit(0, 1);
  if (next() < 0.4)
    for (let atMs = 0; atMs < plan.chaosMs; atMs += next() * 4000) limit(atMs, pick([1, 1, 2, 10, Infinity], next()));
  limit(plan.chaosMs, next() < 0.75 ? 1 : Infinity);
  return links.shared === true ? lowest / Math.max(cluster.members.length - 1, 1) : lowest;
}

function checkLeaderStays({ world, plan, cluster }: SimulationContext): void {
  const { leader } = cluster;
  world.ledger.add({
    drained: ({ id }, { role }) => {
      if (id === leader?.id && role !== undefined && role.role !== 'leader' && world.time.nowMs < plan.chaosMs)
        world.ledger.violate('overload', `narrow links alone deposed member ${id}`);
    },
  });
}
