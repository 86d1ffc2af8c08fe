import { isFailure } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import { emitWarning } from './emit-warning.ts';
import { inOptionTerms } from './option-terms.ts';

/** Returns a result, or throws it if it is a failure. */
export function orThrow<T>(result: T | Failure): T {
  if (isFailure(result)) throw errorOf(result);
  return result;
}

/** Converts a failure into an `Error` with the same `code`. */
export function errorOf({ code, text }: Failure): Error {
  return Object.assign(new Error(`${code}: ${inOptionTerms(text)}`), { code });
}

/** The default `onFailure`: throws the failure as an uncaught exception. */
export function throwLater(host: Host, failed: Failure): void {
  // The removal of a member was requested, so it must not crash the program that embeds the member.
  if (failed.code === 'E_REMOVED') {
    emitWarning(errorOf(failed));
    return;
  }
  host.endOfTurn(() => {
    throw errorOf(failed);
  });
}
