import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import { type Thrown, withCause } from '@quorate/runtime/internal';
import type { Refusal } from './mutations/refusals.ts';
import { plainProblem } from './plain-data.ts';
import { advice, textOf } from './plain-values.ts';

export interface Answer {
  readonly reply?: unknown;
  readonly error?: string;
  readonly refusal?: Refusal;
  /** What `apply` threw. Older releases neither write nor read this field. */
  readonly thrown?: Thrown;
}

/** The third byte of an answer that begins with `{"error"`. */
const errorInitial = 0x65;

/** A reply can exceed the longest string, which must fail only its caller. */
export function encodeAnswer(answer: Answer): Uint8Array {
  try {
    return encodeText(JSON.stringify(answer));
  } catch (error) {
    return encodeText(JSON.stringify({ error: `The command took effect, but its reply cannot be encoded: ${textOf(error)}` }));
  }
}

/**
 * Removes the copy of what `apply` threw. The sizes of the stored replies decide which sessions are evicted, so those sizes must be the same as
 * on members of older releases.
 */
export function storedReply(bytes: Uint8Array): Uint8Array {
  if (bytes[2] !== errorInitial) return bytes;
  const { thrown, ...others } = JSON.parse(decodeText(bytes) ?? '') as Answer;
  return thrown === undefined ? bytes : encodeAnswer(others);
}

/** Wraps the reply to a command, or returns an error if the reply or the given state is not plain data. */
export function answerOf(reply: unknown, state: object | undefined): Answer {
  const problem = plainProblem(reply, 'answer');
  if (problem !== undefined) return { error: `The command took effect, but its ${problem}. ${advice('answer')}` };
  const unfit = state && plainProblem(state, 'state');
  return unfit === undefined ? { reply } : { error: `After this command ${unfit}. ${advice('state')}` };
}

/** Decodes the reply to a command. Throws `E_STATE_MACHINE` if `apply` threw. */
export function decodeReply(bytes: Uint8Array): unknown {
  const { reply, error, refusal, thrown } = JSON.parse(decodeText(bytes) ?? '') as Answer;
  if (error === undefined) return reply;
  if (refusal !== undefined) throw withCause(new ConsensusError(refusal.code, error, 'not-applied'), refusal.thrown);
  throw withCause(new ConsensusError('E_STATE_MACHINE', error, 'unknown'), thrown);
}
