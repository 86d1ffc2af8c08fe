import { Group } from '@quorate/conformance/core';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { describe, expect, test } from 'vitest';

const timing = { electionTimeoutMs: 100, heartbeatMs: 10 };
const stepMs = 10;

describe.each([
  ['raft', raft(timing)],
  ['multi-paxos', multiPaxos(timing)],
  ['zab', zab(timing)],
])('a leader under %s', (_name, kind) => {
  /** Proposes a command per step for twenty election timeouts. `disk` returns how many writes complete. Returns how long it led. */
  function leadsForMs(disk: (nowMs: number, unsynced: number) => number): number {
    const group = new Group<unknown>({ kind, settleMs: 500 }, { voters: 3 });
    const leader = group.elect();
    group.commit();
    leader.syncs = false;
    for (let nowMs = 0; nowMs < 2000; nowMs += stepMs) {
      if (leader.status.role.role !== 'leader') return nowMs;
      group.propose(leader, 1);
      group.settle();
      leader.sync(disk(nowMs, leader.disk.unsynced));
      group.advance(stepMs);
    }
    return Infinity;
  }

  test('stays while its disk works through a backlog', () => {
    expect(leadsForMs((nowMs) => Number(nowMs % 100 === 0))).toBe(Infinity);
  });

  test('steps down after five election timeouts if its disk hangs', () => {
    const ledMs = leadsForMs(() => 0);
    expect(ledMs).toBeGreaterThanOrEqual(500);
    expect(ledMs).toBeLessThan(700);
  });

  test('steps down if every sync takes four election timeouts', () => {
    let syncing = 0;
    const ledMs = leadsForMs((nowMs, unsynced) => {
      if (nowMs % 400 !== 0) return 0;
      const done = syncing;
      syncing = unsynced - done;
      return done;
    });
    expect(ledMs).toBeLessThan(800);
  });
});
