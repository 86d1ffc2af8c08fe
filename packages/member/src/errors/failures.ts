import { isFailure } from '@quorate/interface';
import type { Failure, Host } from '@quorate/interface';
import { advised } from '@quorate/runtime/internal';
import type { Audience } from '@quorate/runtime/internal';
import { emitWarning } from './emit-warning.ts';

/** Returns a result, or throws it if it is a failure. */
export function orThrow<T>(result: T | Failure): T {
  if (isFailure(result)) throw errorOf(result);
  return result;
}

const failures = new WeakMap<object, Failure>();

/** Converts a failure into an `Error` with the same `code`. */
export function errorOf(failed: Failure, audience: Audience = 'member'): Error {
  const { code, text } = advised(failed, audience);
  const error = Object.assign(new Error(`${code}: ${text}`), { code });
  failures.set(error, failed);
  return error;
}

/** Returns the failure from which {@link errorOf} has made an error, for a caller that knows more about its audience. */
export function failureIn(error: unknown): Failure | undefined {
  return failures.get(error as object);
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
