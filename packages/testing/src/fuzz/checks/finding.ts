import { isPromise } from '@quorate/runtime/internal';
import type { InvariantName } from '@quorate/simulator';

/** A failed check. It is thrown inside the checks, and becomes a violation of the run. */
export class Finding extends Error {
  readonly invariant: InvariantName;

  constructor(invariant: InvariantName, text: string) {
    super(text);
    this.invariant = invariant;
  }
}

/** Runs the user's code. If it throws, throws a {@link Finding} that says `what` threw, and where. */
export function attempt<Result>(invariant: InvariantName, what: string, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    throw error instanceof Finding ? error : new Finding(invariant, `${what} threw ${errorText(error)}`);
  }
}

/** Runs one of the user's checks, and throws a {@link Finding} unless it passes. */
export function check(invariant: InvariantName, what: string, run: () => unknown): void {
  const result = attempt(invariant, what, run);
  refusePromise('process', what, result);
  if (result === false) throw new Finding(invariant, `${what} returned false`);
}

/** Throws a {@link Finding} if the user's code returned a promise, because nothing in a run can wait for one. */
export function refusePromise(invariant: InvariantName, what: string, result: unknown): void {
  if (!isPromise(result)) return;
  // The finding already reports this call, so its rejection must not end the process as well.
  result.then(undefined, () => undefined);
  throw new Finding(invariant, `${what} returned a promise, but must be synchronous`);
}

function errorText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const frames = error.stack?.split('\n').filter((line) => /^\s+at .*:\d+:\d+\)?$/u.test(line)) ?? [];
  // Skip the frames of assertion libraries, of the runtime and of this package.
  const own = frames.find((line) => !/node_modules|[( ]node:|\/packages\/\w+\/(?:src|dist)\//u.test(line));
  return `${error.name}: ${error.message}${own === undefined ? '' : `\n${own.trim()}`}`;
}
