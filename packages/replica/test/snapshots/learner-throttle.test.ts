import { describe, expect, test } from 'vitest';
import { LearnerThrottle } from '../../src/snapshots/learner-throttle.ts';
import type { ReplicaContext } from '../../src/replica-context.ts';
import { defaultReplicaLimits } from '../../src/replica-limits.ts';

const mib = 1024 * 1024;
const [voter, learner, promoted] = [2, 3, 4];

interface Copy {
  readonly peer: number;
  /** What commands write in a millisecond; 0: nothing is committed. */
  readonly loadBytes: number;
  readonly roundTripMs?: number;
  readonly entryBytes?: number;
}

/** Transfers 64 MiB, one request at a time. The throttle gets a turn only at its own deadline. */
function copy({ peer, loadBytes, roundTripMs = 1, entryBytes = 0 }: Copy): { seconds: number; lastPiece: number } {
  const seen = { nowMs: 0, askAtMs: 0, bytes: 0, lastPiece: 0 };
  const apply = { applied: 0 };
  const member = {
    now: () => seen.nowMs,
    roster: { config: { learners: [learner, promoted], next: { voters: [1, voter, promoted] } } },
    options: { limits: defaultReplicaLimits, storage: { journal: { grownBytes: () => seen.nowMs * loadBytes } } },
  };
  const throttle = new LearnerThrottle(member as unknown as ReplicaContext<object>, apply);
  for (; seen.bytes < 64 * mib && seen.nowMs < 60_000; seen.nowMs++) {
    if (loadBytes > 0) apply.applied++;
    if (seen.nowMs >= throttle.controlDeadlineMs) throttle.proceed(seen.nowMs);
    if (seen.nowMs !== seen.askAtMs) continue;
    throttle.admit(peer, mib, (maxBytes, spent) => {
      seen.lastPiece = Math.max(maxBytes, entryBytes);
      seen.bytes += seen.lastPiece;
      seen.askAtMs = seen.nowMs + roundTripMs;
      spent(seen.lastPiece);
    });
  }
  return { seconds: seen.nowMs / 1000, lastPiece: seen.lastPiece };
}

describe('a transfer from the disk of a member', () => {
  test('reaches a learner in small chunks at 16 MiB a second while commands are committed', () => {
    const { seconds, lastPiece } = copy({ peer: learner, loadBytes: 1 });
    expect(seconds).toBeCloseTo(4, 0);
    expect(lastPiece).toBe(mib / 8);
  });

  test('keeps that rate with entries that are larger than a chunk, and over a slow link', () => {
    expect(copy({ peer: learner, loadBytes: 1, entryBytes: 2 * mib }).seconds).toBeCloseTo(4, 0);
    expect(copy({ peer: learner, loadBytes: 1, roundTripMs: 50 }).seconds).toBeCloseTo(4, 0);
  });

  test('outpaces commands that write more than that', () => {
    expect(copy({ peer: learner, loadBytes: (64 * mib) / 1000 }).seconds).toBeLessThan(0.3);
  });

  test.each([
    ['for a voter', voter, 1],
    ['for a voter of the next configuration', promoted, 1],
    ['while nothing is committed', learner, 0],
  ])('does not wait %s', (_name, peer, loadBytes) => {
    expect(copy({ peer, loadBytes })).toEqual({ seconds: 0.064, lastPiece: mib });
  });
});
