import { invariant } from '@quorate/interface';
import { MemberRuntime } from './member-runtime.ts';
import type { Replica } from './replica.ts';

/**
 * Makes a replica run the phases of its control plane that it would skip, and fail if one of them does anything. That is a missed wake-up,
 * which in production would delay the work until an unrelated timer.
 */
export function checkWakeUps(replica: Replica): void {
  invariant(replica instanceof MemberRuntime, 'only a replica from createReplica has a control plane');
  const { control, member, catchUp, membership } = replica.parts;
  const { joining, leadership } = membership;
  control.onSkipped = (phase, now) => {
    const { needsDrain, state, counters } = member;
    const { framesOut } = counters;
    const { deadlineMs } = control;
    const { isDone } = catchUp;
    const { isActive } = joining;
    const { cutOffAtMs } = leadership.cutLink;
    member.needsDrain = false;
    phase(now);
    const hasActed = member.needsDrain || member.isControlDue || counters.framesOut !== framesOut;
    const isSame = member.state === state && catchUp.isDone === isDone && joining.isActive === isActive;
    const hasSameTimes = leadership.cutLink.cutOffAtMs === cutOffAtMs && control.deadlineMs === deadlineMs;
    invariant(!hasActed && isSame && hasSameTimes, 'a component that has work must have been woken');
    member.needsDrain = needsDrain;
  };
}
