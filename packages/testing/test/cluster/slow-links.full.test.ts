import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { testCluster } from '@quorate/testing';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test } from 'vitest';

const state = {
  name: 'texts',
  initial: { count: 0, kept: '' },
  apply(texts: { count: number; kept: string }, text: string) {
    if (text.startsWith('keep')) texts.kept = text;
    return (texts.count += 1);
  },
};
const kibibyte = 'x'.repeat(1024);
const largest = kibibyte.repeat(2047);
const patient = { timeoutMs: 300_000 };
const megabit = 125_000;
const electionMs = 2500;

describe.each(Object.entries({ raft, multiPaxos, zab }))('%s', (_, protocol) => {
  async function start(size = 3, options = {}) {
    const [roles, warnings]: [string[], string[]] = [[], []];
    const cluster = await testCluster({
      state,
      size: size as 3,
      core: protocol() as unknown as CoreKind<never>,
      onEvent(event, name) {
        if (event.type === 'role') roles.push(name);
        if (event.type === 'log' && event.level === 'warn') warnings.push(event.text);
      },
      ...options,
    });
    onTestFinished(() => cluster.close());
    const leader = await cluster.leader();
    const followers = Object.values(cluster.members).filter((member) => member !== leader) as [typeof leader, typeof leader];
    for (const member of followers) await member.execute('');
    roles.length = 0;
    const burst = (count: number, member = leader) =>
      Promise.all(Array.from({ length: count }, () => member.execute(kibibyte, patient)));
    const caughtUp = (members: (typeof leader)[] = followers) => {
      const { applied } = leader.status();
      return cluster.until(() => members.every((member) => member.status().applied >= applied), patient);
    };
    const written = (member: typeof leader) =>
      cluster.until(() => member.execute('', patient).then(Boolean, () => false), patient);
    /** Expects `run` to take at most half as long again as a link of 1 Mbit/s needs for the bytes. */
    async function carries(bytes: number, run: () => Promise<unknown>, extraMs = 0) {
      const startMs = cluster.now();
      await run();
      expect(cluster.now() - startMs).toBeLessThan((1500 * bytes) / megabit + extraMs);
    }
    return { cluster, leader, followers, roles, warnings, burst, caughtUp, written, carries };
  }

  test.each([3, 5])('one uplink carries the largest command to %i members', async (size) => {
    const { cluster, leader, roles, caughtUp, carries } = await start(size);
    cluster.throttle(megabit, { shared: true });
    await carries((size - 1) * largest.length, () => leader.execute(largest, patient).then(() => caughtUp()));
    expect(roles).toEqual([]);
  });

  test('the leader stays when the links narrow under full load', async () => {
    const { cluster, leader, roles, burst, carries } = await start();
    for (let i = 0; i < 3; i++) await leader.execute(largest);
    cluster.throttle(megabit, { shared: true });
    await carries(2 * largest.length, () => burst(2048));
    expect(roles).toEqual([]);
  });

  test('the only follower forwards large commands', async () => {
    const { cluster, followers, roles, carries } = await start();
    await followers[1].close();
    roles.length = 0;
    cluster.throttle(megabit);
    await carries(2 * largest.length, () => followers[0].execute(largest, patient));
    expect(roles).toEqual([]);
  });

  test('a single narrow follower gets each byte once', async () => {
    const { cluster, followers, roles, burst, caughtUp, carries } = await start();
    cluster.throttle(megabit, { to: followers[0] });
    await carries(largest.length, () => burst(2048).then(() => caughtUp()));
    expect(followers[0].status().counters.memberBytesIn).toBeLessThan(1.2 * largest.length);
    expect(roles).toEqual([]);
  });

  test('reads pass a transfer, and status, log and errors name the link', async () => {
    const { cluster, leader, followers, warnings, carries } = await start();
    const rates = () => leader.status().links.map((link) => link.saturatedBytesPerSecond);
    const named = `link to ${followers[0].name} is saturated at 1.0 Mbit/s`;
    cluster.throttle(megabit);
    await expect(leader.execute(largest)).rejects.toThrow(named);
    await carries(0, () => followers[0].read((texts) => texts.count), 700);
    expect(rates()).toEqual([expect.closeTo(megabit, -4), expect.closeTo(megabit, -4)]);
    await cluster.until(() => rates().every((rate) => rate === undefined), patient);
    expect(warnings.filter((text) => text.includes(named))).toHaveLength(1);
  });

  test('a member that the quorum needs gets a snapshot', async () => {
    const { cluster, leader, followers, burst, written, carries } = await start(3, {
      snapshotCount: 50,
      limits: { core: { tailBytes: 1 } },
    });
    await followers[0].close();
    await leader.execute(`keep${largest}`);
    await burst(100);
    await leader.snapshot();
    await followers[1].close();
    cluster.throttle(megabit);
    await cluster.restart(followers[0]);
    await carries(largest.length, () => written(followers[0]), electionMs);
    expect(followers[0].status().counters.snapshotsReceived).toBe(1);
  });

  test('a leader that is cut off in a transfer is replaced in the usual time', async () => {
    const { cluster, leader, followers, written, carries } = await start();
    cluster.throttle(megabit);
    await expect(leader.execute(largest)).rejects.toThrow('E_TIMEOUT');
    cluster.partition([leader], followers);
    await carries(0, () => written(followers[0]), electionMs);
  });

  test('a leader whose uplink only trickles is replaced', async () => {
    const { cluster, leader, followers, written, carries } = await start();
    cluster.throttle(2000, { from: leader, shared: true });
    const lost = leader.execute(largest).catch((error: unknown) => error);
    await carries(0, () => written(followers[0]), 2 * electionMs);
    expect(await lost).toMatchObject({ outcome: 'unknown' });
  });

  test.each([
    [3, 0],
    [3, 1],
    [5, 0],
    [5, 3],
  ])('%i members recover a large command that only follower %i has', async (size, which) => {
    const { cluster, leader, followers, written, carries } = await start(size);
    const holder = followers[which] as typeof leader;
    for (const to of followers) if (to !== holder) cluster.throttle(megabit, { from: leader, to });
    await Promise.allSettled([leader.execute(`keep${largest}`, { timeoutMs: 200 })]);
    cluster.crash(leader);
    if (size === 5) cluster.crash(followers[1]);
    cluster.throttle(megabit);
    // A Multi-Paxos candidate may have to receive the command in a promise, before it sends the command in an Accept.
    await carries((protocol === multiPaxos ? 2 : 1) * largest.length, () => written(holder), electionMs);
    expect(await holder.read((texts) => texts.kept.length)).toBeGreaterThan(largest.length);
  });

  test('a load above the bandwidth is shed, and the link stays in use', async () => {
    const { cluster, leader, roles } = await start();
    cluster.throttle(megabit);
    const calls: Promise<string>[] = [];
    for (let i = 0; i < 1000; i++) {
      calls.push(
        leader.execute(kibibyte.repeat(8)).then(
          () => 'done',
          (error: { code: string }) => error.code,
        ),
      );
      await cluster.advance(20);
    }
    const ends = await Promise.all(calls);
    expect(new Set(ends)).toEqual(new Set(['done', 'E_OVERLOADED']));
    expect(ends.filter((end) => end === 'done').length * 8192).toBeGreaterThan(0.9 * 20 * megabit);
    expect(roles).toEqual([]);
  });
});
