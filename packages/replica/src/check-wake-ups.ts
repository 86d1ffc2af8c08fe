import { invariant } from '@quorate/interface';
import { MemberRuntime } from './member-runtime.ts';
import type { Replica } from './replica.ts';

/**
 * Makes a replica run the phases of its control plane that it would skip, and fail if one of them does anything. That is a missed wake-up,
 * which in production would delay the work until an unrelated timer.
 */
export function checkWakeUps(replica: Replica): void {
  invariant(replica instanceof MemberRuntime, 'only a replica from createReplica has a control plane');
  const { control } = replica;
  const { member } = control.parts;
  control.onSkipped = (phase, now) => {
    const { needsDrain, state, caughtUp, joining, cutOffAtMs, counters } = member;
    const { framesOut } = counters;
    const { deadlineMs } = control;
    member.needsDrain = false;
    phase(now);
    const hasActed = member.needsDrain || member.isControlDue || counters.framesOut !== framesOut;
    const isSame = member.state === state && member.caughtUp === caughtUp && member.joining === joining;
    const hasSameTimes = member.cutOffAtMs === cutOffAtMs && control.deadlineMs === deadlineMs;
    invariant(!hasActed && isSame && hasSameTimes, 'a component that has work must have been woken');
    member.needsDrain = needsDrain;
  };
}
