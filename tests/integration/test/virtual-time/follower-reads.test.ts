import type { CoreKind, StateMachine } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';

/** It counts its commands, and replies with their time. */
function stateMachine(): StateMachine {
  let count = 0;
  const bytesOf = (value: number) => new Uint8Array(Float64Array.of(value).buffer);
  return {
    name: 'clock',
    version: 1,
    apply: (_command, { clusterMs }, out) => (count++, out.reply(bytesOf(clusterMs))),
    query: () => bytesOf(count),
    snapshot() {
      const chunks = [bytesOf(count)];
      return { next: () => chunks.pop(), close() {} };
    },
    restore: () => ({ write: (chunk) => void (count = numberOf(chunk)), finish() {} }),
  };
}

const numberOf = (bytes: Uint8Array) => new Float64Array(Uint8Array.from(bytes).buffer)[0] ?? Number.NaN;
const anything = Uint8Array.of(1);

async function start(kind: object, size = 3) {
  const cluster = await testCluster({ stateMachine, size, core: kind as CoreKind<never> });
  onTestFinished(() => cluster.close());
  const leader = await cluster.leader();
  const stampMs = numberOf(await leader.execute(anything));
  const stampedMs = cluster.now();
  await cluster.advance(500);
  const [follower = expect.unreachable(), ...others] = Object.values(cluster.members).filter((member) => member !== leader);
  return { cluster, leader, follower, others, leaderMs: () => stampMs + cluster.now() - stampedMs };
}

type Started = Awaited<ReturnType<typeof start>>;
type Member = Started['leader'];

const count = (member: Member, options = {}) => member.read(anything, options).then(numberOf);

describe.each(Object.entries({ raft, multiPaxos, zab }))('a read at a follower with %s', (_protocol, kind) => {
  /** The messages that the leader sends for 20 reads, beyond those of as long a time without reads. */
  async function messagesPerRead(core: object, size: number) {
    const { cluster, leader, follower } = await start(core, size);
    const [beganMs, before] = [cluster.now(), leader.status().counters.framesOut];
    for (let i = 0; i < 20; i++) expect(await count(follower)).toBe(1);
    const during = leader.status().counters.framesOut;
    await cluster.advance(cluster.now() - beganMs);
    return Math.round((2 * during - before - leader.status().counters.framesOut) / 20);
  }

  test('needs no round of heartbeats among three voters, but among five', async () => {
    expect(await messagesPerRead(kind(), 3)).toBe(1);
    expect(await messagesPerRead(kind(), 5)).toBeGreaterThanOrEqual(4);
  });

  test('is not confirmed by a leader that has only this follower left', async () => {
    const { cluster, leader, follower, others } = await start(kind(), 5);
    cluster.partition([leader, follower], others);
    await expect(count(follower, { timeoutMs: 3000 })).rejects.toMatchObject({ outcome: 'not-applied' });
  });
});

test.each(Object.entries({ raft, multiPaxos }))(
  'a read at a follower with %s waits for no regular heartbeat if commits are not announced',
  async (_protocol, kind) => {
    const { cluster, leader, follower } = await start(kind({ commitNotice: 'piggyback' }));
    for (let writes = 2; writes < 6; writes++) {
      await leader.execute(anything);
      await cluster.advance(10);
      const beganMs = cluster.now();
      expect(await count(follower)).toBe(writes);
      expect(cluster.now() - beganMs).toBeLessThan(30);
    }
  },
);

describe.each(Object.entries({ raft, multiPaxos, zab }))('a read of the cluster time with %s', (_protocol, kind) => {
  async function timeAt(cluster: Started['cluster'], member: Member) {
    let result: { error: unknown; clusterMs: number | undefined } | undefined;
    member.clusterTime(cluster.now() + 1e9, (error, clusterMs) => (result = { error, clusterMs }));
    await cluster.until(() => result !== undefined);
    return result ?? expect.unreachable();
  }

  test("gives the leader's time at every member, also after a restart, and logs nothing", async () => {
    const { cluster, leader, follower, leaderMs } = await start(kind());
    await cluster.advance(4000);
    await cluster.restart(follower);
    await cluster.advance(500);
    const { applied } = leader.status();
    for (const member of [...Object.values(cluster.members), cluster.members[follower.name]]) {
      await cluster.advance(500);
      const earliestMs = leaderMs();
      const { clusterMs } = await timeAt(cluster, member);
      expect(clusterMs).toBeGreaterThanOrEqual(earliestMs - 1);
      expect(clusterMs).toBeLessThanOrEqual(leaderMs() + 30);
    }
    expect(leader.status().applied).toBe(applied);
  });

  test('needs a quorum', async () => {
    const { cluster, leader, follower, others } = await start(kind());
    cluster.partition(follower, [leader, ...others]);
    const read = timeAt(cluster, follower);
    await cluster.advance(3000);
    await follower.close();
    expect(await read).toMatchObject({ error: { code: 'E_STOPPED' }, clusterMs: undefined });
  });
});
