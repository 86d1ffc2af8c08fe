import { Group } from '@quorate/conformance/core';
import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';

const heartbeatMs = 250;
const maxPauseMs = 10_000;
/** A leader that commits for this long has passed its check of the quorum. */
const steadyMs = 2000;
const cores: readonly CoreKind<unknown>[] = [raft({ heartbeatMs }), multiPaxos({ heartbeatMs }), zab({ heartbeatMs })];

/**
 * Tests every `stride`-th way to block directions outside of one majority, which lacks the leader. Unlike in the simulator, a
 * blocked link stays up and can be opened again.
 */
export function testTopologies(voters: 3 | 5, stride: number): void {
  test.each(cores)(`$protocol: a connected majority of ${voters} voters commits again`, { timeout: 900_000 }, (kind) => {
    const majority = (voters + 1) / 2;
    const directions = voters * (voters - 1) - majority * (majority - 1);
    const stalled: number[] = [];
    for (let mask = 0; mask < 2 ** directions; mask += stride) if (!resumes(kind, voters, mask)) stalled.push(mask);
    expect(stalled).toEqual([]);
  });
}

function resumes(kind: CoreKind<unknown>, voters: number, mask: number): boolean {
  const group = new Group({ kind, settleMs: 5000 }, { voters, seed: mask + 1, audit: false });
  const leader = group.elect();
  const majority = [...group.others(leader.id)];
  // Ids break ties in elections, so the second outsider varies.
  const order = [leader, ...majority.splice(Math.floor(group.random() * majority.length), (voters - 3) / 2), ...majority];
  const directions = order.flatMap((from) =>
    order.filter((to) => to !== from && !(majority.includes(from) && majority.includes(to))).map((to) => `${from.id}>${to.id}`),
  );
  const blocked = new Set(directions.filter((_, bit) => ((mask >> bit) & 1) === 1));
  const applied = (): number => Math.max(...majority.map(({ appliedIndex }) => appliedIndex));
  group.advance(1000 * group.random());
  const limitMs = group.now + maxPauseMs;
  for (let pausedAtMs = group.now; pausedAtMs < limitMs;) {
    const before = applied();
    for (const member of group.up) if (member.status.role.settled) group.propose(member);
    group.advance(heartbeatMs, ({ from, to }) => !blocked.has(`${from}>${to}`));
    group.flights = [];
    if (applied() === before) pausedAtMs = group.now;
    else if (group.now - pausedAtMs >= steadyMs) return true;
  }
  return false;
}
