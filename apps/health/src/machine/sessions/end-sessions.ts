import type { Step } from '../step.ts';
import type { Session } from './sessions.ts';

const maxLockDelayMs = 60_000;

/** Ends the sessions of a node, or only those that depend on one of its checks. */
export function endSessionsOf(step: Step, node: string, checkId?: string): void {
  for (const session of step.state.sessions.of(node, checkId)) endSession(step, session);
}

/** Ends a session, and releases or deletes its keys. Nobody can acquire them for `delayMs`, but at most for a minute. */
export function endSession({ state, stamp, emit }: Step, session: Session, delayMs: number = session.lockDelayMs): void {
  const { keys, sessions } = state;
  for (const entry of keys.heldBy(session.id)) {
    if (session.behavior === 'delete') {
      keys.delete(entry.key);
      keys.table.index = stamp.ordinal;
    } else keys.table.set({ ...entry, session: undefined, modifyIndex: stamp.ordinal });
    if (delayMs > 0) keys.delay(entry.key, stamp.clusterMs + Math.min(delayMs, maxLockDelayMs));
    emit({ kind: 'key-changed', key: entry.key });
  }
  sessions.table.delete(session.id);
  sessions.table.index = stamp.ordinal;
  emit({ kind: 'session-changed', id: session.id });
}
