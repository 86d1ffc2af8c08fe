import { createInterface } from 'node:readline';
import type { Running } from '../running.ts';
import type { RedisClient } from './sentinel-steps.ts';

/**
 * A client in another language. It reads a line, "increment KEY" or "replica-port", and answers with a number or "failed REASON". Its
 * settings are its argument, as JSON.
 */
export function redisProgram(running: Running): RedisClient {
  const lines: AsyncIterator<string, undefined> = createInterface({ input: running.child.stdout })[Symbol.asyncIterator]();
  const ask = async (line: string): Promise<number> => {
    running.child.stdin.write(`${line}\n`);
    const answer = (await lines.next()).value ?? `the program ended: ${running.stderr()}`;
    if (!/^\d+$/.test(answer)) throw new Error(answer);
    return Number(answer);
  };
  return { increment: (key) => ask(`increment ${key}`), replicaPort: () => ask('replica-port'), close: running.stop };
}
