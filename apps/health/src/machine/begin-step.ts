import type { Stamp } from '@quorate/interface';
import type { Sliced } from './slices.ts';
import type { Step } from './step.ts';
import type { HealthState } from './health-state.ts';
import { endSession } from './sessions/end-sessions.ts';
import { lifetimeMs } from './sessions/sessions.ts';

/** Does what is due before any command. Returns the command's step, whose `stamp.ordinal` is the index that clients see. */
export function* beginStep(state: HealthState, logged: Stamp, emit: Step['emit']): Sliced<Step> {
  const isFirstAfterRestore = state.timeline.jumpIfScheduled(logged);
  const ordinal = state.timeline.indexOf(logged.ordinal);
  const step = { state, stamp: ordinal === logged.ordinal ? logged : { ...logged, ordinal }, emit };
  yield* state.keys.dropEndedDelays(logged.clusterMs);
  // Locks may have changed hands in writes that are lost. A holder may count on its session for a whole lifetime without a renewal.
  if (isFirstAfterRestore)
    for (const session of state.sessions.table.values())
      yield* endSession(step, session, Math.max(session.lockDelayMs, lifetimeMs(session)));
  return step;
}
