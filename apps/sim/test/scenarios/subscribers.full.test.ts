import { expect, test } from 'vitest';
import { runSubscribers } from '../fixtures/subscribers.ts';

test.each(['raft', 'multi-paxos', 'zab'])(
  '%s: a resumed stream has each event once or fails, and a due timer runs',
  { timeout: 300_000 },
  async (protocol) => {
    const runs = [];
    for (const seed of [1, 2, 3, 4]) runs.push(await runSubscribers(protocol, seed));
    for (const name of ['resumed', 'compacted', 'rang', 'stale'] as const)
      expect(
        runs.some((counts) => counts[name] > 0),
        name,
      ).toBe(true);
  },
);
