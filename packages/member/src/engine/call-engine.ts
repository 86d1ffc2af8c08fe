import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { isPromise } from '@quorate/runtime/internal';

/** Makes one call of a `DurableState` that no replica is using. What the call throws or rejects with becomes its result. */
export function callEngine<T>(run: (done: (result: T) => void) => unknown, done: (result: T | Failure) => void): void {
  let isOver = false;
  const finish = (result: T | Failure): void => {
    if (isOver) return;
    isOver = true;
    done(result);
  };
  const failed = (error: unknown): void => {
    // The exception is then the callback's.
    if (isOver) throw error;
    finish(failure('E_STATE_MACHINE', `the state machine's engine threw ${String(error)}. Fix the cause, and try again.`, 70));
  };
  try {
    const result = run(finish);
    if (isPromise(result)) result.then(undefined, failed);
  } catch (error) {
    failed(error);
  }
}
