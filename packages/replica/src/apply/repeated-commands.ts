import type { ConsensusError } from '@quorate/interface';
import type { Member } from '../member.ts';
import type { AppliedCommand } from './command-id-table.ts';
import type { Interpreter } from './interpreter.ts';
import type { SessionCheck } from './session-table.ts';

/** Why a command with a session or an id is not applied. */
export type Repeat = 'id-used' | Exclude<SessionCheck, 'fresh'>;

type Reporter = Pick<Member<unknown>, 'error' | 'log'>;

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
  // An earlier attempt may have been applied before the session or the stored reply was evicted, so the outcome is unknown.
  const text = `session ${session} has expired or no longer stores the reply to command ${sessionSequence}. Open a new session.`;
  return member.error('E_SESSION_EXPIRED', text, 'unknown');
}

function replyToUsedId(member: Reporter, { reader, commandIds, clusterMs }: Interpreter): Uint8Array | ConsensusError {
  const { text, checksum } = reader.id();
  const first = commandIds.find(text, clusterMs) as AppliedCommand;
  const what = `the id ${JSON.stringify(text)}`;
  if (first.checksum !== checksum)
    member.log('warn', `a command was not applied, because a different one has used ${what}. Give each command its own id.`);
  if (first.reply !== undefined) return first.reply.slice();
  const dropped = `the command with ${what} took effect earlier, but its reply is no longer stored. Read the state instead.`;
  return member.error('E_SESSION_EXPIRED', dropped, 'unknown');
}
