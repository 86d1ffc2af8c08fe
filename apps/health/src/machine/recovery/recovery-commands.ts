import type { Step } from '../commands.ts';
import { endSession } from '../sessions/end-sessions.ts';
import { lifetimeMs } from '../sessions/sessions.ts';

/**
 * The first command after a restore from a backup or `--force-new-cluster`. It ends all sessions, because their locks may have changed
 * hands in writes that are lost. A holder may count on its session for its whole lifetime, so the lock delay is at least as long.
 */
export function recover(step: Step, _command: object): undefined {
  const { sessions, timeline } = step.state;
  for (const session of sessions.table.values()) endSession(step, session, Math.max(session.lockDelayMs, lifetimeMs(session)));
  timeline.scheduleJump(step.stamp.ordinal + 1);
}
