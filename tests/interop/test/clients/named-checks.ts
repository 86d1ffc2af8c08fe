import { createInterface } from 'node:readline';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Running } from './running.ts';

/** The actions that a check can request, keyed by the first word of the request. The check receives the result as a line. */
export type Callbacks = Readonly<Record<string, (...words: string[]) => Promise<string | number | void> | string>>;

/** Runs a check by its name, and rejects if the check fails. */
export type Check = (name: string, callbacks?: Callbacks) => Promise<void>;

/**
 * A program in another language for the tests of the current suite. It reads the name of a check as a line, and answers "ok" or
 * "failed REASON". In between it may write "ask REQUEST", and then waits for a line.
 */
export function useChecks(launch: () => Running): Check {
  let running: Running;
  let lines: AsyncIterator<string, undefined>;
  beforeAll(() => {
    running = launch();
    lines = createInterface({ input: running.child.stdout })[Symbol.asyncIterator]();
  });
  afterAll(() => running.stop());

  const sendLine = async (line: string | number): Promise<string> => {
    running.child.stdin.write(`${line}\n`);
    return (await lines.next()).value ?? 'the program ended';
  };
  return async (name, callbacks = {}) => {
    let answer = await sendLine(name);
    while (answer.startsWith('ask ')) {
      const [, request = '', ...words] = answer.split(' ');
      const callback = callbacks[request];
      if (callback === undefined) throw new Error(`the check ${name} asks for "${request}", which its test does not offer`);
      answer = await sendLine((await callback(...words)) ?? 'done');
    }
    expect(answer, running.stderr().slice(-3000)).toBe('ok');
  };
}
