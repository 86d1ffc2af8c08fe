import { expect, test } from 'vitest';
import { raft } from '../src/index.ts';
import { defaultRaftOptions, resolveRaftOptions } from '../src/options.ts';
import { heartbeat, Lone } from './fixtures/lone.ts';

test('fills in the defaults', () => {
  expect(resolveRaftOptions({})).toEqual(defaultRaftOptions);
  expect(resolveRaftOptions({ heartbeatMs: 50 })).toEqual({ ...defaultRaftOptions, heartbeatMs: 50 });
});

test('reports all problems at once', () => {
  const violation = { electionTimeoutMs: -1, preVote: 'yes', commitNotice: 'lazy', electionTimout: 5 } as never;
  expect(() => raft(violation)).toThrow(/electionTimeoutMs is -1.*preVote is "yes".*commitNotice is "lazy"/u);
  expect(() => raft(violation)).toThrow('unknown option electionTimout');
});

test.each([500, 999, 5000])('refuses a heartbeat of %i ms for an election timeout of 1000 ms', (heartbeatMs) => {
  expect(() => raft({ heartbeatMs })).toThrow('less than half of electionTimeoutMs');
});

test('accepts a heartbeat just below half', () => {
  expect(raft({ heartbeatMs: 499 }).protocol).toBe('raft');
});

test.each([
  [{}, 1500],
  [{ electionJitterMs: 10 }, 1005],
  [{ electionJitterMs: 0 }, 1000],
])('with %o and a random number of one half, a follower campaigns after %i ms', (options, expectedMs) => {
  const lone = new Lone({ self: 2, options });
  lone.hear(3, heartbeat(1, 3));
  const heardMs = lone.now;
  lone.wake();
  expect([lone.now - heardMs, lone.role]).toEqual([expect.closeTo(expectedMs), 'candidate']);
});

test('refuses a negative random range', () => {
  expect(() => raft({ electionJitterMs: -1 })).toThrow('electionJitterMs is -1');
});
