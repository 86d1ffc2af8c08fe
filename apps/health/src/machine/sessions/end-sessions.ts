import { sortInSlices, type Sliced } from '../slices.ts';
import type { Entry } from '../keys/keys.ts';
import type { Step } from '../step.ts';
import type { Session } from './sessions.ts';

const maxLockDelayMs = 60_000;

/** Ends the sessions of a node, or only those that depend on one of its checks. */
export function* endSessionsOf(step: Step, node: string, checkId?: string): Sliced {
  const { sessions } = step.state;
  for (const id of yield* sortInSlices(sessions.idsOf(node, checkId))) yield* endSession(step, sessions.table.get(id) as Session);
}

/** Ends a session, and releases or deletes its keys. Nobody can acquire them for `delayMs`, but at most for a minute. */
export function* endSession({ state, stamp, emit }: Step, session: Session, delayMs: number = session.lockDelayMs): Sliced {
  const { keys, sessions } = state;
  // Sorted, so that the lock delays have the same order on all members.
  for (const key of yield* sortInSlices(keys.heldBy(session.id))) {
    const entry = keys.get(key) as Entry;
    if (session.behavior === 'delete') {
      keys.delete(entry.key);
      keys.table.index = stamp.ordinal;
    } else keys.table.set({ ...entry, session: undefined, modifyIndex: stamp.ordinal });
    if (delayMs > 0) keys.delay(entry.key, stamp.clusterMs + Math.min(delayMs, maxLockDelayMs));
    emit({ kind: 'key-changed', key: entry.key });
    yield 1;
  }
  sessions.table.delete(session.id);
  sessions.table.index = stamp.ordinal;
  emit({ kind: 'session-changed', id: session.id });
  yield 1;
}
