import type { Failure } from '@quorate/interface';
import { callEngine } from './call-engine.ts';

/** {@link callEngine} as a promise, which never rejects. */
export function engineResult<T = Failure | undefined>(
  run: (done: (result: T) => void) => unknown,
): Promise<NoInfer<T> | Failure> {
  return new Promise((resolve) => callEngine(run, resolve));
}
