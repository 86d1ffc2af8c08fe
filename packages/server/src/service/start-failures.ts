import { failure, isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { listenProblem } from '../http/listen-problem.ts';

/** What {@link must} throws. */
export class StartError extends Error {
  readonly failure: Failure;

  constructor(cause: Failure) {
    super(cause.text);
    this.failure = cause;
  }
}

/** Returns a result, or ends the start with its failure. */
export function must<T>(result: T | Failure): T {
  if (isFailure(result)) throw new StartError(result);
  return result;
}

/**
 * Converts an error during startup into a failure with an exit code. A system error comes from a listener, most often because its
 * address is in use.
 */
export function failureOf(error: unknown): Failure {
  if (isFailure(error)) return error;
  if (error instanceof StartError) return error.failure;
  const { syscall, stack, message } = error as Partial<NodeJS.ErrnoException>;
  if (syscall === undefined) return failure('E_INTERNAL', stack ?? String(error), 70);
  const [name, advice] = listenProblem(error as Error);
  return failure(name, `cannot listen for clients (${message}). ${advice}.`, 78);
}
