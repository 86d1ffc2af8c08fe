import { drawKinds, pick } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import type { Action, FaultKind } from './action.ts';
import { scheduledKinds } from './draw-actions.ts';
import type { Plan } from './plan.ts';

const share = 0.25;
/** The members get to know their healthy round trips before this time. */
const earliestMs = 2500;
/** Members replace a slow leader after about eight seconds. */
const shortestMs = 10_500;
const frequentKinds: ReadonlySet<FaultKind> = new Set([...scheduledKinds, 'reconfigure']);

/** The shortest fault phase that has room for a slow member. */
export const slowMemberRoomMs: number = earliestMs + shortestMs;

/** Adds a slow member to one plan in four that has at least three voters. It is the leader, any voter, or whoever leads. */
export function withSlowMember(chance: RandomSource, plan: Plan): Plan {
  const next = chance.stream(drawKinds.plan, 700);
  const spareMs = plan.chaosMs - slowMemberRoomMs;
  if (next() >= share || plan.voters < 3 || spareMs < 0) return plan;
  const kind = pick(['stall', 'delay', 'disk-slow'] as const, next());
  const who = pick(['leader', 'leader', 'voter', 'role'], next());
  const atMs = earliestMs + next() * spareMs;
  const slow: Action = {
    atMs,
    kind,
    member: who === 'voter' ? 1 + Math.floor(next() * plan.voters) : 0,
    peer: 1,
    forMs: Math.min(shortestMs * (1 + next()), plan.chaosMs - atMs),
    // Most of these are too short for an election, so that only the comparison between members can move the leader.
    amount: pick([30, 40, 50, 60, 80, 250], next()),
    slows: who === 'role' ? 'role' : 'member',
  };
  // At their full rate, the other faults would mostly depose a slow leader before its peers have judged it.
  const keptShare = pick([0.1, 0.3, 1], next());
  const isKept = (other: Action): boolean =>
    other.atMs < atMs || other.atMs > atMs + shortestMs || !frequentKinds.has(other.kind) || next() < keptShare;
  return { ...plan, enabled: [...new Set([...plan.enabled, kind])], actions: [...plan.actions.filter(isKept), slow] };
}
