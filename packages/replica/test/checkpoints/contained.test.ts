import { expect, test } from 'vitest';
import { contained } from '../../src/checkpoints/contained.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';

const member = {
  machine: { faultOf: (method: string, error: Error) => `${method}: ${error.message}` },
} as unknown as ReplicaContext<unknown>;

function fail(): never {
  throw new Error('broken');
}

test.each<[string, (finish: (result: string) => void) => unknown, string]>([
  ['calls back twice', (finish) => [finish('first'), finish('second')], 'first'],
  ['throws', fail, 'durable.open: broken'],
  ['rejects', async () => fail(), 'durable.open: broken'],
])('an engine that %s gives one result', async (_title, run, expected) => {
  const results: unknown[] = [];
  await new Promise((resolve) => contained(member, 'open', run, (result) => resolve(results.push(result))));
  expect(results).toEqual([expected]);
});

test("an exception of the replica's own callback is not blamed on the engine", () => {
  expect(() => contained(member, 'open', (finish) => finish('done'), fail)).toThrow('broken');
});
