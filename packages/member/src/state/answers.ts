import { ConsensusError, decodeText, encodeText } from '@quorate/interface';
import { errorOfRefusal, type Refusal } from './mutations/refusals.ts';
import { plainProblem } from './plain-data.ts';
import { advice, textOf } from './plain-values.ts';

export interface Answer {
  readonly reply?: unknown;
  readonly error?: string;
  readonly refusal?: Refusal;
}

/** A reply can exceed the longest string, which must fail only its caller. */
export function encodeAnswer(answer: Answer): Uint8Array {
  try {
    return encodeText(JSON.stringify(answer));
  } catch (error) {
    return encodeText(JSON.stringify({ error: `The command took effect, but its reply cannot be encoded: ${textOf(error)}` }));
  }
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
  const { reply, error, refusal } = JSON.parse(decodeText(bytes) ?? '') as Answer;
  if (error !== undefined)
    throw refusal ? errorOfRefusal(error, refusal) : new ConsensusError('E_STATE_MACHINE', error, 'unknown');
  return reply;
}
