import type { Failure } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';

/** Calls a method of a state machine's engine. `done` runs once, and gets what the method throws as a failure. */
export function contained<T, M>(
  member: ReplicaContext<M>,
  method: string,
  run: (finish: (result: T) => void) => unknown,
  done: (result: T | Failure) => void,
): void {
  let isOver = false;
  const finish = (result: T | Failure): void => {
    if (isOver) return;
    isOver = true;
    done(result);
  };
  const failed = (error: unknown): void => {
    // The exception is then the callback's.
    if (isOver) throw error;
    finish(member.machine.faultOf(`durable.${method}`, error));
  };
  try {
    // An engine may use async functions, whose rejections would otherwise end the process.
    const result = run(finish) as { then?(fulfilled: undefined, rejected: typeof failed): unknown } | undefined;
    result?.then?.(undefined, failed);
  } catch (error) {
    failed(error);
  }
}
