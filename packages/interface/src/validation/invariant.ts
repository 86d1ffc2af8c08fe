import { recognizeCopies } from '../recognize-copies.ts';

/**
 * Thrown when an assertion fails, which always means a bug. It stops the member with exit code 70; no code catches it and
 * continues.
 */
export class InvariantViolation extends Error {
  static {
    recognizeCopies(this, '@quorate/interface.InvariantViolation');
  }

  override readonly name = 'InvariantViolation';
}

/**
 * Throws an {@link InvariantViolation} unless the condition holds. Use it only for bugs, never for errors that the environment or
 * a peer can cause. If the message is expensive to build, pass a function: a template literal is evaluated even when the
 * condition holds.
 */
export function invariant(condition: boolean, text: string | (() => string)): asserts condition {
  if (!condition) throw new InvariantViolation(`assertion failed: ${typeof text === 'string' ? text : text()}`);
}

/**
 * Returns the element at `index`, and throws an {@link InvariantViolation} if there is none. It is a checked replacement for
 * `array[index]!`.
 */
export function at<T>(array: ArrayLike<T>, index: number): T {
  const element = array[index];
  invariant(element !== undefined, 'the array index is out of bounds');
  return element;
}
