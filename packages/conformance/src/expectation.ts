import { ConformanceFailure } from './conformance-failure.ts';
import { differenceOf } from './difference.ts';

/**
 * Fails the case unless the condition holds. `text` states the rule that should hold; pass a function if the text is expensive to
 * build.
 */
export function expectThat(condition: boolean, text: string | (() => string)): asserts condition {
  if (!condition) throw unmet(typeof text === 'string' ? text : text());
}

/** Fails the case unless both values are deeply equal. Bytes are compared by content, and an undefined field counts as absent. */
export function expectEqual(actual: unknown, expected: unknown, what: string): void {
  const difference = differenceOf(actual, expected);
  if (difference !== undefined) throw unmet(`${what}: ${difference}`);
}

/** Returns the value, or fails the case if it is undefined. `what` states the rule that should hold. */
export function expectPresent<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw unmet(what);
  return value;
}

/** Creates the error for a rule that does not hold. Its prefix keeps the rule from reading like a report of what happened. */
export function unmet(rule: string): ConformanceFailure {
  return new ConformanceFailure(`expectation failed: ${rule}`);
}

/** Returns true if the call throws an error with the code `E_USAGE`, and false if it returns. Any other error is passed on. */
export function throwsUsage(call: () => unknown): boolean {
  try {
    call();
    return false;
  } catch (error) {
    if ((error as { code?: unknown } | undefined)?.code === 'E_USAGE') return true;
    throw error;
  }
}
