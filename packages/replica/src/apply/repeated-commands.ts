import type { ConsensusError } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';
import type { AppliedCommand } from './command-id-table.ts';
import type { Interpreter } from './interpreter.ts';
import type { SessionCheck } from './session-table.ts';

/** Why a command with a session or an id is not applied. */
export type Repeat = 'id-used' | Exclude<SessionCheck, 'fresh'>;

type Reporter = Pick<ReplicaContext<unknown>, 'error'>;

/** Returns the stored reply to the interpreter's current command, or the error in its place. */
export function replyToRepeat(
  member: Reporter,
  interpreter: Interpreter,
  verdict: Repeat,
  hasEarlierAttempt: boolean,
): Uint8Array | ConsensusError {
  if (verdict === 'id-used') return replyToUsedId(member, interpreter);
  const { session, sessionSequence } = interpreter.reader;
  if (verdict === 'duplicate') return interpreter.sessions.result(session, sessionSequence) ?? new Uint8Array(0);
  if (verdict === 'ahead') {
    const text = `session ${session} is missing commands before number ${sessionSequence}. Send the missing commands again.`;
    // This attempt is never applied, but an earlier attempt that is still in flight may be applied after the missing commands.
    return member.error('E_OUT_OF_SEQUENCE', text, hasEarlierAttempt ? 'unknown' : 'not-applied');
  }
  // An earlier attempt may have been applied before the session was evicted. The client knows of those that it has sent to other members.
  const text = `session ${session} has expired or no longer stores the reply to command ${sessionSequence}. Open a new session.`;
  return member.error('E_SESSION_EXPIRED', text, verdict === 'stale' || hasEarlierAttempt ? 'unknown' : 'not-applied');
}

function replyToUsedId(member: Reporter, { reader, commandIds, clusterMs }: Interpreter): Uint8Array | ConsensusError {
  const { text, checksum, fingerprint } = reader.id();
  const first = commandIds.find(text, clusterMs) as AppliedCommand;
  // The entry may be a patch. If the checksums differ, `CallerCommands` therefore takes a closer look at the command itself.
  const isSame = fingerprint === 0 || first.fingerprint === 0 ? checksum === first.checksum : fingerprint === first.fingerprint;
  return isSame ? storedReply(member, text, first) : usedIdError(member, text);
}

/** Returns the answer to a repetition of `first`. */
export function storedReply(member: Reporter, id: string, first: AppliedCommand): Uint8Array | ConsensusError {
  if (first.reply !== undefined) return first.reply.slice();
  const text = `the command with the id ${JSON.stringify(id)} took effect earlier, but its reply is no longer stored. Read the state instead.`;
  return member.error('E_SESSION_EXPIRED', text, 'unknown');
}

/** Returns the error for a command that differs from the first one with its id, or that may differ. */
export function usedIdError(member: Reporter, id: string, isCertain = true): ConsensusError {
  const what = `the first command with the id ${JSON.stringify(id)} was already decided`;
  const text = isCertain
    ? `${what}, and this one differs from it, so it was not applied. Give each command its own id, and repeat a command unchanged.`
    : `${what} while a member ran an older release, and this one may or may not be the same. It was not applied again. Read the state.`;
  return member.error('E_ID_USED', text, isCertain ? 'not-applied' : 'unknown');
}
