import { expect, test } from 'vitest';
import { onLearnRequest } from '../../src/catch-up/source.ts';

// The replies up to the slots 10 and 20 are in flight on a long link, and the peer confirms the first.
test.each([
  ['follows those in flight', {}, [21]],
  ['begins right after the compacted slots', { base: 20 }, [21]],
  ['is not read from compacted slots', { base: 21 }, []],
  ['is not sent if all chosen slots are in flight', { commitIndex: 20 }, []],
  ['is not sent beyond windowMessages', { windowMessages: 1 }, []],
])('a reply ahead of its request %s', (_, changes, expected) => {
  const { base, commitIndex, windowMessages } = { base: 0, commitIndex: 99, windowMessages: 8, ...changes };
  const fetches: { range: { from: number } }[] = [];
  const limits = { windowBytes: 10_000, messageBytes: 100, windowMessages };
  const timing = { options: { heartbeatMs: 100 }, heartbeat: { resendAfter: 1 }, now: 100 };
  const state = { log: { base, cachedFrom: 100 }, commitIndex, ...timing, limits, out: { fetches }, lastFetch: 0 };
  const replies = [10, 20].map((to) => ({ to, bytes: 100, inFlight: 10 * to, at: 0 }));
  const peer = { id: 2, fetch: 0, sentReplies: { replies, windowBytes: 0, shortestMs: 100 } };
  onLearnRequest(state as never, peer as never, { kind: 'learn-request', fromSlot: 11 } as never);
  expect(fetches.map(({ range }) => range.from)).toEqual(expected);
});
