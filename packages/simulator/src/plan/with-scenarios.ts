import { drawKinds } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import type { Action } from './action.ts';
import { cutOffBoundMs, disturbsCutOff } from '../faults/cut-off-leader.ts';
import type { Plan } from './plan.ts';
import { healingBoundMs } from '../faults/self-healing.ts';

const share = 0.2;

/**
 * Adds each of three scenarios to one plan in five: a member that is absent during bootstrap, a leader that is cut off, and a
 * dead voter that self-healing must replace.
 */
export function withScenarios(chance: RandomSource, plan: Plan): Plan {
  // A cluster needs three voters to survive the loss of one. Plans with a load are skipped, because its checks assume no other
  // faults nearby.
  const isLoaded = plan.enabled.includes('overload') || plan.enabled.includes('large-reads');
  if (plan.voters < 3 || isLoaded) return plan;
  return [withLateMember, withCutOffLeader, withDeadVoter].reduce((current, add, i) => {
    const next = chance.stream(drawKinds.plan, 100 + i);
    return next() < share ? add(current, next) : current;
  }, plan);
}

function withLateMember(plan: Plan, next: () => number): Plan {
  const member = 1 + Math.floor(next() * plan.voters);
  return added(plan, { atMs: 0, kind: 'late-member', member, peer: 1, forMs: (0.3 + next()) * plan.chaosMs, amount: 0 });
}

function withCutOffLeader(plan: Plan, next: () => number): Plan {
  const boundMs = cutOffBoundMs(plan);
  const atMs = (0.4 + 0.6 * next()) * Math.max(plan.chaosMs - boundMs, 0);
  const cut: Action = { atMs, kind: 'cut-off-leader', member: 0, peer: 1, forMs: boundMs * (1.1 + next()), amount: next() };
  return added({ ...plan, actions: plan.actions.filter((other) => !disturbsCutOff(other, cut, plan)) }, cut);
}

// In half of the plans no other fault starts before the replacement is due, so that its timing can be checked.
function withDeadVoter(plan: Plan, next: () => number): Plan {
  const atMs = (0.15 + 0.25 * next()) * plan.chaosMs;
  const member = next() < 0.25 ? 0 : 1 + Math.floor(next() * plan.voters);
  const isAlone = next() < 0.5;
  const forMs = healingBoundMs(plan) * (isAlone ? 1 + next() : next());
  const actions = plan.actions.filter((other) => !isAlone || other.atMs > atMs + healingBoundMs(plan));
  // The protocols choose options that allow membership changes only if the plan has a spare machine.
  const members = { learners: Math.max(plan.learners, 1), spares: plan.spares ?? 1 };
  return added({ ...plan, ...members, actions }, { atMs, kind: 'dead-voter', member, peer: 1, forMs, amount: next() });
}

function added(plan: Plan, action: Action): Plan {
  return { ...plan, enabled: [...plan.enabled, action.kind], actions: [...plan.actions, action] };
}
