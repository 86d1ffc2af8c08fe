import { at, consensusErrorCodes, decodeText } from '@quorate/interface';
import type { ConsensusErrorCode, MemberId, ReadReport } from '@quorate/interface';
import type { ClientResults } from '@quorate/runtime';
import { reportedMethods, splitCode } from '@quorate/runtime/internal';

/** A member's reply to one operation. `code` is undefined on success. */
export interface Answer {
  readonly number: number;
  readonly code: ConsensusErrorCode | undefined;
  /** The error text, if the member sent one. */
  readonly text: string | undefined;
  /** True if the member cannot tell whether the operation took effect. */
  readonly unknown: boolean;
  /**
   * True if the member has given up an operation outside a session because of its deadline. It does so before the caller's time is over
   * only in a backlog, where another attempt would wait in vain.
   */
  readonly isLate: boolean;
  readonly result: Uint8Array;
  readonly leader: MemberId | undefined;
  /** How a read was served, if the member reported it. */
  readonly report: ReadReport | undefined;
}

const unknownBit = 128;

/** Splits a frame of results into replies, whose results are views of `rest`. Returns undefined if the frame is malformed. */
export function answersOf(message: ClientResults, rest: Uint8Array): readonly Answer[] | undefined {
  const { numbers, codes, lengths, leader } = message;
  if (numbers.length !== codes.length || numbers.length !== lengths.length) return undefined;
  const answers: Answer[] = [];
  let offset = 0;
  for (let position = 0; position < numbers.length; position++) {
    const outcome = decodeCode(at(codes, position));
    const end = offset + at(lengths, position);
    if (outcome === undefined || end > rest.length) return undefined;
    const { code, unknown } = outcome;
    const result = rest.subarray(offset, end);
    const parsed = code === undefined ? undefined : parseError(result);
    const report = code === undefined ? reportOf(message, position) : undefined;
    answers.push({
      number: at(numbers, position),
      code: parsed?.code ?? code,
      text: parsed?.text,
      unknown,
      isLate: code === 'E_TIMEOUT' && !unknown && message.session === 0,
      result,
      leader,
      report,
    });
    offset = end;
  }
  return offset === rest.length ? answers : undefined;
}

function reportOf({ served }: ClientResults, position: number): ReadReport | undefined {
  if (served === undefined || position >= served.methods.length) return undefined;
  const method = reportedMethods[at(served.methods, position)];
  return method === undefined ? undefined : { method, index: served.applied };
}

/**
 * Parses the error code and text that the member sent as the result. This code takes precedence, because members send newer codes
 * under the wire number of `E_USAGE`.
 */
function parseError(result: Uint8Array): { readonly code: ConsensusErrorCode; readonly text: string } | undefined {
  if (result.length === 0) return undefined;
  const { code: name, text } = splitCode(decodeText(result) ?? '');
  const code = consensusErrorCodes.find((known) => known === name);
  return code === undefined || text === '' ? undefined : { code, text };
}

/** Decodes an element of `ClientResults.codes` into an error code and an outcome. Returns undefined if it is out of range. */
function decodeCode(wire: number): { readonly code: ConsensusErrorCode | undefined; readonly unknown: boolean } | undefined {
  if (wire === 0) return { code: undefined, unknown: false };
  const unknown = wire >= unknownBit;
  const code = consensusErrorCodes[(unknown ? wire - unknownBit : wire) - 1];
  return code === undefined ? undefined : { code, unknown };
}

// The errors after which a retry may succeed, on this member or another one. All others are reported to the caller.
const retryable: ReadonlySet<ConsensusErrorCode> = new Set<ConsensusErrorCode>([
  'E_NOT_LEADER',
  'E_NOT_READY',
  'E_NO_LEADER',
  'E_OVERLOADED',
  'E_TRANSFERRING',
  'E_TIMEOUT',
  'E_LINK_LOST',
  'E_OUT_OF_SEQUENCE',
  'E_STOPPED',
  'E_ABORTED',
  'E_UNAVAILABLE',
]);

/** True if a retry may succeed after this error. */
export function isRetryable(code: ConsensusErrorCode): boolean {
  return retryable.has(code);
}

/** Returns the text of an error for which the member has sent none. */
export function refusalText(code: string): string {
  if (code === 'E_SESSION_EXPIRED')
    return 'the cluster dropped the session, because it was idle too long or there were too many sessions. Further commands use a new session.';
  if (code === 'E_TIMEOUT')
    return 'the call waited too long behind others on the member, and was dropped. Send fewer or cheaper ones.';
  if (code === 'E_TOO_LARGE') return 'the command or its response is larger than the cluster allows.';
  return 'the cluster refused the request.';
}
