import { expect } from 'vitest';

type MethodOf<T> = {
  [Key in keyof T & string]-?: NonNullable<T[Key]> extends (...given: never[]) => unknown ? Key : never;
}[keyof T & string];

/** One step for each method of `T`, which calls it and checks the result. */
export type Steps<T> = Record<MethodOf<T>, () => unknown>;

/** Runs the steps in their order. It fails if the subject has a method without a step, so that a new call cannot go untested. */
export async function walk<T extends object>(subject: T, steps: NoInfer<Steps<T>>): Promise<void> {
  const methods = Object.keys(subject).filter((key) => typeof subject[key as keyof T] === 'function');
  expect(Object.keys(steps).toSorted(), 'each method needs a step').toEqual(methods.toSorted());
  for (const step of Object.values<() => unknown>(steps)) await step();
}

/** Makes a call that takes a callback, and settles as that is called. */
export function calledBack<T>(
  call: (done: (error: Error | undefined, result: T | undefined) => void) => void,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => call((error, result) => (error === undefined ? resolve(result) : reject(error))));
}

export async function allOf<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

/** Runs a leader task once, and resolves with its result. */
export async function inTenure<Leadership, T>(
  leader: { whileLeader(task: (leadership: Leadership) => unknown, options: { signal: AbortSignal }): Promise<void> },
  task: (leadership: Leadership) => T,
): Promise<Awaited<T> | undefined> {
  const stop = new AbortController();
  let result: Awaited<T> | undefined;
  const once = async (leadership: Leadership): Promise<void> => {
    result = await task(leadership);
    stop.abort();
  };
  await leader.whileLeader(once, { signal: stop.signal });
  return result;
}
