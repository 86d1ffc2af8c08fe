import { describe, expect, test } from 'vitest';
import {
  beginReadRound,
  createOutbox,
  createReadState,
  onReadReply,
  queueForwarded,
  readDeadline,
  takeConfirmed,
  takeRequests,
  takeUnconfirmed,
} from '../../src/index.ts';
import { takeAnswered, takeForwarded } from '../../src/reads/read-forwards.ts';
import type { Reader } from '../../src/index.ts';

const times = { heartbeatMs: 10, electionTimeoutMs: 50 };
const read = (context: number) => ({ member: 2, incarnation: 1, context });

describe('a leader', () => {
  test('serves all reads that wait with one round', () => {
    const reads = createReadState('read-index');
    expect(beginReadRound(reads, 5)).toBe(false);
    queueForwarded(reads, read(1));
    queueForwarded(reads, read(2));
    expect(beginReadRound(reads, 5)).toBe(true);
    expect(takeConfirmed(reads, 0)).toEqual([]);
    expect(takeConfirmed(reads, 1)).toEqual([{ round: 1, index: 5, reads: [read(1), read(2)] }]);
    expect(reads.rounds).toEqual([]);
  });

  test('abandons rounds and waiting reads, and never reuses a round number', () => {
    const reads = createReadState('read-index');
    queueForwarded(reads, read(1));
    beginReadRound(reads, 5);
    queueForwarded(reads, read(2));
    expect(takeUnconfirmed(reads)).toEqual([read(1), read(2)]);
    queueForwarded(reads, read(3));
    beginReadRound(reads, 6);
    expect(reads.rounds.map(({ round }) => round)).toEqual([2]);
  });
});

describe('a follower', () => {
  test('forwards the reads of a turn as one request, and retries with exponential backoff', () => {
    const reads = createReadState('read-index');
    reads.toForward.push(7, 8);
    const asked: number[] = [];
    for (let now = 0; now <= 200; now += 10) if (takeRequests(reads, now, times).length > 0) asked.push(now);
    expect(asked).toEqual([0, 20, 60, 110, 160]);
    expect(readDeadline(reads)).toBe(210);
    expect(takeAnswered(reads, 1)).toEqual([7, 8]);
    expect(takeAnswered(reads, 1)).toEqual([]);
    expect(readDeadline(reads)).toBe(Number.POSITIVE_INFINITY);
  });

  test('abandons forwarded reads and those waiting to be forwarded', () => {
    const reads = createReadState('read-index');
    reads.toForward.push(7);
    takeRequests(reads, 0, times);
    reads.toForward.push(8);
    expect(takeForwarded(reads)).toEqual([7, 8]);
    expect(takeForwarded(reads)).toEqual([]);
  });

  test('accepts a response only for this incarnation, and retries if the leader could not confirm it', () => {
    const state = { incarnation: 2, reads: createReadState('sync'), out: createOutbox() } as unknown as Reader<never>;
    state.reads.toForward.push(7, 8);
    const [context = 0] = takeRequests(state.reads, 0, times);
    onReadReply(state, { incarnation: 1, context, confirmed: true, index: 5 });
    expect(state.out.reads).toEqual([]);
    onReadReply(state, { incarnation: 2, context, confirmed: false, index: 0 });
    expect(state.out.reads).toMatchObject([
      { context: 7, index: undefined, method: 'sync' },
      { context: 8, index: undefined },
    ]);
  });
});
