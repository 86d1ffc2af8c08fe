import type { Failure } from '@quorate/interface';

/** A sequence of calls with callbacks, written as a generator. Unlike promises, it runs in the simulator's virtual time. */
export type Coroutine<Result> = Generator<(resume: () => void) => void, Result, void>;

/** Makes a call, and evaluates to what that passes to its callback. */
export function* waitFor<Result>(start: (done: (result: Result) => void) => void): Coroutine<Result> {
  let result: Result | undefined;
  yield (resume) =>
    start((value) => {
      result = value;
      resume();
    });
  return result as Result;
}

/** Runs a coroutine, and passes on its result or what it throws. Callbacks that run within their calls do not deepen the stack. */
export function runCoroutine<Result>(coroutine: Coroutine<Result>, done: (error: unknown, result?: Result) => void): void {
  let [isRunning, isDue] = [false, false];
  const resume = (): void => {
    isDue = true;
    if (isRunning) return undefined;
    let step: ReturnType<typeof coroutine.next> | undefined;
    try {
      for (isRunning = true; isDue;) {
        isDue = false;
        step = coroutine.next();
        if (step.done !== true) step.value(resume);
      }
    } catch (error) {
      return done(error);
    }
    isRunning = false;
    return step?.done === true ? done(undefined, step.value) : undefined;
  };
  resume();
}

/** Returns an error that is also the failure, so that a command can take its exit code from it. */
export function thrown(failed: Failure): Error & Failure {
  return Object.assign(new Error(`${failed.code}: ${failed.text}`), failed);
}
