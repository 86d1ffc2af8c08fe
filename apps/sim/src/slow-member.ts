import type { Plan } from '@quorate/simulator';
import { slowKinds } from './lifecycle/lifecycle-plan.ts';

/** The coverage point of a run in which a slow member has made a leader hand over. It counts once per run. */
export const slowLeaderMark = 'slow leader handed over';

/** True if a member or node of this plan is slow for long enough to lose its leadership. */
export function hasSlowMember({ actions, nodeActions = [] }: Plan): boolean {
  return (
    actions.some(({ slows }) => slows !== undefined) || nodeActions.some(({ kind }) => slowKinds.some((one) => one === kind))
  );
}

/** True for the log line of a leader that hands over because it is slow, in a plan that has a slow member. */
export function isSlowHandOver(plan: Plan, text: string): boolean {
  return /^transferring leadership, because .* is slow$/u.test(text) && hasSlowMember(plan);
}
