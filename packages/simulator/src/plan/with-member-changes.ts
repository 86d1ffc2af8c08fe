import { drawKinds } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import { diskDamagingKinds } from './action.ts';
import type { Action } from './action.ts';
import type { Plan } from './plan.ts';

const share = 0.4;
const spares = 4;

/** Adds membership changes to two plans in five. Half of the changes start just before another fault, which then hits them. */
export function withMemberChanges(chance: RandomSource, plan: Plan): Plan {
  const { chaosMs, actions } = plan;
  const next = chance.stream(drawKinds.members);
  if (next() >= share) return plan;
  const machine = (): number => 1 + Math.floor(next() * (plan.voters + plan.learners + spares));
  const changes = Array.from({ length: Math.ceil((chaosMs / 1500) * (0.3 + next())) }, (): Action => {
    const fault = next() < 0.5 ? actions[Math.floor(next() * actions.length)] : undefined;
    const atMs = fault === undefined ? next() * chaosMs : Math.max(0, fault.atMs - (next() * plan.electionTimeoutMs) / 3);
    return { atMs, kind: 'reconfigure', member: 0, peer: machine(), forMs: 500 + next() * 3500, amount: next() };
  });
  // Redirect some faults to random machines, so that new members are hit too.
  const spread = actions.map((action) =>
    action.member > 0 && !diskDamagingKinds.has(action.kind) && next() < 0.3 ? { ...action, member: machine() } : action,
  );
  return { ...plan, spares, enabled: [...plan.enabled, 'reconfigure'], actions: [...spread, ...changes] };
}
