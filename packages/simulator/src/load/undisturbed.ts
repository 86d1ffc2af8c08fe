import type { SimMember } from '../cluster/sim-member.ts';
import type { FaultContext } from '../faults/fault-context.ts';
import type { Action } from '../plan/action.ts';

/** The time after which the effects of another fault are over. */
const aftereffectMs = 3000;

/**
 * True if `action` is the only fault during the next `forMs`: all members are up and connected, and no other fault is recent,
 * active or scheduled.
 */
export function isUndisturbed({ world, cluster, plan }: FaultContext, action: Action | undefined, forMs: number): boolean {
  const fromMs = world.time.nowMs - aftereffectMs;
  const toMs = world.time.nowMs + forMs;
  const faults = plan.actions.filter((other) => other !== action && other.atMs < toMs && other.atMs + other.forMs > fromMs);
  if (faults.length > 0 || toMs >= plan.chaosMs || plan.delivery !== 'fifo') return false;
  const others = cluster.present.length - 1;
  const isHealthy = ({ replica, crashIn }: SimMember): boolean =>
    crashIn === Number.POSITIVE_INFINITY && replica?.status().links.filter(({ kind }) => kind === 'member').length === others;
  return cluster.leader?.replica?.status().settled === true && cluster.present.every(isHealthy);
}
