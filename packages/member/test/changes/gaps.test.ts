import type { ConsensusError, Host } from '@quorate/interface';
import { describe, expect, test } from 'vitest';
import { Cluster, collect, counter, protocols, times, totals } from '../fixtures/cluster.ts';
import type { CounterMember } from '../fixtures/cluster.ts';

const one = { add: 1 };
const snapshots = { snapshotCount: 10, limits: { snapshotGrowthBytes: 0, core: { tailBytes: 1, appliedBytes: 1 } } };

/** Returns the totals that a subscriber hears of, with the code of each gap between them. */
function listen(member: CounterMember): (number | string)[] {
  const heard: (number | string)[] = [];
  member.subscribe(
    (events) => heard.push(...events.map(({ state }) => state.total)),
    ({ code }) => heard.push(code),
  );
  return heard;
}

/** Starts a cluster whose uncaught exceptions are collected. */
async function catching(options: object): Promise<{ cluster: Cluster; uncaught: ConsensusError[] }> {
  const cluster = new Cluster(options);
  const uncaught: ConsensusError[] = [];
  const host = cluster.world.host();
  const endOfTurn: Host['endOfTurn'] = (run) =>
    host.endOfTurn(() => {
      try {
        run();
      } catch (error) {
        uncaught.push(error as ConsensusError);
      }
    });
  await cluster.start(() => ({ host: { ...host, endOfTurn } }));
  return { cluster, uncaught };
}

async function missCommands(cluster: Cluster, leader: string, follower: string): Promise<void> {
  cluster.isolate(follower);
  await cluster.execute(leader, ...times(40, one));
  await cluster.world.advance(5000);
  cluster.isolate(follower, 'heal');
  await cluster.world.until(() => cluster.get(follower).status().applied > 40);
  await cluster.world.advance(10);
}

describe.each(protocols)('with %s', (_name, core) => {
  test('subscribe reports what a snapshot skips, and continues', async () => {
    const { cluster, uncaught } = await catching({ core: core(), ...snapshots });
    const [leader, follower] = await cluster.roles();
    const heard = listen(cluster.get(follower));
    await cluster.execute(follower, one);
    await missCommands(cluster, leader, follower);
    await cluster.execute(follower, one);
    expect([heard.slice(0, 2), heard.at(-1), uncaught]).toEqual([[1, 'E_COMPACTED'], 42, []]);
  });

  test('a gap is reported even if the member has applied no command since its start', async () => {
    const cluster = await new Cluster({ core: core(), ...snapshots }).start();
    const [leader, follower] = await cluster.roles();
    const [heard, events] = [listen(cluster.get(follower)), collect(cluster.get(follower).events())];
    await missCommands(cluster, leader, follower);
    expect([heard[0], events.end]).toMatchObject(['E_COMPACTED', { code: 'E_COMPACTED' }]);
  });
});

test('a gap without a handler is an uncaught exception, unless the listener has unsubscribed', async () => {
  const { cluster, uncaught } = await catching(snapshots);
  const [leader, follower] = await cluster.roles();
  const unsubscribe = cluster.get(follower).subscribe(() => undefined);
  await missCommands(cluster, leader, follower);
  expect(uncaught).toMatchObject([{ code: 'E_COMPACTED', message: expect.stringContaining('second argument') as string }]);
  unsubscribe();
  await missCommands(cluster, leader, follower);
  await cluster.execute(follower, one);
  expect(uncaught).toHaveLength(1);
});

test('a snapshot of the commands before a restart is no gap', async () => {
  const cluster = await new Cluster(snapshots).start();
  const [leader, follower] = await cluster.roles();
  cluster.crash(follower);
  await cluster.execute(leader, ...times(40, one));
  await cluster.world.advance(5000);
  const heard = listen(await cluster.open(follower));
  await cluster.world.run(cluster.get(follower).ready());
  await cluster.execute(follower, one);
  expect(heard).toEqual([41]);
});

test('an imposed state is a gap, which ends no process before every member has stored the state', async () => {
  const { cluster, uncaught } = await catching({ state: { ...counter, compareStates: true } });
  const [leader, follower, other] = await cluster.roles();
  const [atSource, heard] = [listen(cluster.get(leader)), listen(cluster.get(follower))];
  cluster.get(other).subscribe(() => undefined);
  await cluster.execute(leader, one);
  const imposed = cluster.get(leader).imposeState();
  expect(await cluster.world.run(imposed.then(() => uncaught.length))).toBe(0);
  await cluster.world.advance(100);
  expect([atSource, heard, uncaught]).toMatchObject([[1], [1, 'E_COMPACTED'], [{ code: 'E_COMPACTED' }]]);
});

test('a member whose clock is ahead delivers new commands without a read of the program', async () => {
  const cluster = new Cluster();
  for (const name of ['a', 'b']) await cluster.open(name);
  const [leader] = await cluster.roles();
  const events = collect((await cluster.open('c', {}, 3_600_000)).events());
  await cluster.world.advance(2000);
  await cluster.execute(leader, one);
  await cluster.world.advance(500);
  expect(totals(events)).toEqual([1]);
});
