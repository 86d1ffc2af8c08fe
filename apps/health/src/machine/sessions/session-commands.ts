import type { Sliced } from '../slices.ts';
import type { Step } from '../step.ts';
import { endSession } from './end-sessions.ts';
import type { Session, SessionSettings } from './sessions.ts';

/** Why a session was not created. */
export type SessionRefusal =
  | { readonly refused: 'full' | 'unknown-node' }
  | { readonly refused: 'unknown-check' | 'critical-check'; readonly checkId: string };

/** Creates a session, unless one with this id exists. Returns why it was refused, or undefined. */
export function createSession(
  { state, stamp, emit }: Step,
  command: { readonly session: SessionSettings },
): SessionRefusal | undefined {
  const { table } = state.sessions;
  const session = { ...command.session, createIndex: stamp.ordinal, renewIndex: stamp.ordinal };
  if (table.get(session.id) !== undefined) return undefined;
  if (state.catalog.node(session.node) === undefined) return { refused: 'unknown-node' };
  for (const checkId of [...session.nodeChecks, ...session.serviceChecks]) {
    const check = state.catalog.check(session.node, checkId);
    if (check === undefined) return { refused: 'unknown-check', checkId };
    if (check.status === 'critical') return { refused: 'critical-check', checkId };
  }
  if (!table.fits(session)) return { refused: 'full' };
  table.set(session);
  table.index = stamp.ordinal;
  emit({ kind: 'session-changed', id: session.id });
  return undefined;
}

/** Gives a session its full time again. Returns the session, or undefined if it has ended. */
export function renewSession({ state, stamp, emit }: Step, command: { readonly id: string }): Session | undefined {
  const session = state.sessions.table.get(command.id);
  if (session === undefined) return undefined;
  state.sessions.table.set({ ...session, renewIndex: stamp.ordinal });
  emit({ kind: 'session-renewed', id: session.id });
  return session;
}

/** Ends a session, if it exists. */
export function* destroySession(step: Step, command: { readonly id: string }): Sliced<undefined> {
  const session = step.state.sessions.table.get(command.id);
  if (session !== undefined) yield* endSession(step, session);
}

/** Ends a session, unless it has been renewed since the leader proposed this. */
export function* expireSession(step: Step, command: { readonly id: string; readonly renewIndex: number }): Sliced<undefined> {
  const session = step.state.sessions.table.get(command.id);
  if (session?.renewIndex === command.renewIndex) yield* endSession(step, session);
}
