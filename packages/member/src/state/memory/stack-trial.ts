import { isError } from '@quorate/runtime/internal';

/** An input of this size can come close to the end of the stack by being spread into arguments, or by its nesting. */
const largeInputBytes = 2048;
/** Arguments that occupy an eighth of Node's default stack, and fewer for small inputs, which must stay cheap. */
const padding = { large: Array.from({ length: 16_384 }, () => 0), small: Array.from({ length: 1024 }, () => 0) };

/** Whether the stack overflows depends on the member, so `apply` must not catch such an error: the states would diverge. */
export function isStackOverflow(error: unknown): boolean {
  return isError(error) && error.name === 'RangeError' && error.message.includes('call stack');
}

/**
 * Tries a command before it is proposed, with less stack than `apply` will have. Throws only if the stack overflows, and returns
 * undefined after any other error.
 */
export function tryWithLessStack<Result>(inputBytes: number, run: () => Result): Result | undefined {
  try {
    return Reflect.apply(run, undefined, inputBytes < largeInputBytes ? padding.small : padding.large) as Result;
  } catch (error) {
    if (!isStackOverflow(error)) return undefined;
    throw new RangeError(
      'the command overflows the call stack of apply. Split it, or avoid recursion and spread arguments there',
      { cause: error },
    );
  }
}
