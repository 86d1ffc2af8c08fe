import { argumentError, ConsensusError, decodeText, describeValue, encodeText } from '@quorate/interface';
import { type Thrown, withCause } from '@quorate/runtime/internal';
import { plainProblem } from '../state/plain-data.ts';

// A query travels as its JSON, so that a `clientGuard` reads it as it reads a command.

/** The result of a query, or why there is none. */
export interface QueryAnswer {
  readonly result?: unknown;
  readonly error?: readonly [code: 'E_STATE_MACHINE' | 'E_TOO_LARGE' | 'E_VERSION', text: string];
  /** What the query threw. Older releases neither write nor read this field. */
  readonly thrown?: Thrown;
}

/** It tells an answer from whatever an older release or another state machine makes of the request. */
const answerPrefix = 'answer ';
const openingBrace = 0x7b;

/** Encodes the argument of `read` or `watch` that is no function. Throws `E_USAGE` unless it is a query. */
export function encodeQuery(query: unknown, name: string): Uint8Array {
  if (typeof (query as { readonly type?: unknown } | undefined)?.type !== 'string')
    throw argumentError(
      `${name} must be a function, got ${describeValue(query)}. To run a query, pass an object with its "type".`,
    );
  const problem = plainProblem(query, 'command', 'query');
  if (problem !== undefined) throw argumentError(`${problem}. A query may contain only JSON values.`);
  return encodeText(JSON.stringify(query));
}

export function isQuery(request: Uint8Array): boolean {
  return request[0] === openingBrace;
}

export function encodeQueryAnswer(answer: QueryAnswer): Uint8Array {
  return encodeText(answerPrefix + JSON.stringify(answer));
}

/** Returns the result of a query, or throws its error. */
export function decodeResult(bytes: Uint8Array): unknown {
  const text = decodeText(bytes) ?? '';
  if (!text.startsWith(answerPrefix)) {
    const causes = 'it runs an older release, has a "stateMachine" instead of a "state", or its clientGuard replaced the query';
    throw new ConsensusError(
      'E_VERSION',
      `the member did not run the query: ${causes}. Upgrade the members, or read with a function.`,
      'not-applied',
    );
  }
  const { result, error, thrown } = JSON.parse(text.slice(answerPrefix.length)) as QueryAnswer;
  if (error !== undefined) throw withCause(new ConsensusError(...error, 'not-applied'), thrown);
  return result;
}

/** Throws the error of a remote read again, with advice for a plain state if the response was too large. */
export function rethrowWithAdvice(error: unknown, request: Uint8Array): never {
  if ((error as Partial<ConsensusError> | undefined)?.code !== 'E_TOO_LARGE') throw error;
  const text = isQuery(request)
    ? 'the query or its result is too large to be sent. Ask for less at a time.'
    : 'the state is too large to be fetched for a function. Add the function to the "queries" of the state, and pass { type } in its place.';
  throw Object.assign(new ConsensusError('E_TOO_LARGE', text, 'not-applied'), { cause: error });
}
