import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { Cluster, counter, protocols } from '../fixtures/cluster.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

const one = { add: 1 };
const executeAt = (cluster: Cluster, name: string, id: unknown, command: object = one) =>
  cluster.world.run(cluster.get(name).execute(command, { id }));
const totalAt = (cluster: Cluster, name: string) => cluster.world.run(cluster.get(name).read(({ total }) => total));

describe.each(protocols)('with %s', (_name, core) => {
  test('a command is applied once through any member, across snapshots and restarts', async () => {
    const cluster = await new Cluster({ core: core(), compareStatesEvery: 1 }).start();
    const [leader, follower, other] = await cluster.roles();
    cluster.crash(other);
    const both = [leader, follower].map((name) => cluster.get(name).execute(one, { id: 'first' }));
    expect(await cluster.world.run(Promise.all(both))).toEqual([1, 1]);
    await cluster.execute(leader, one);
    for (const name of [leader, follower]) await cluster.world.run(cluster.get(name).snapshot());
    expect(await executeAt(cluster, follower, 'second')).toBe(3);
    for (const name of [leader, follower]) cluster.crash(name);
    await cluster.start();
    for (const name of [other, leader, follower]) {
      await cluster.world.run(cluster.get(name).ready());
      expect([await executeAt(cluster, name, 'first'), await executeAt(cluster, name, 'second')]).toEqual([1, 3]);
    }
    expect([await totalAt(cluster, other), cluster.errors]).toEqual([3, []]);
  });

  test('commands in flight outlast the crash of their leader', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    const [leader, follower] = await cluster.roles();
    const calls = [1, 2, 3].map((i) => cluster.get(follower).execute(one, { id: `${i}`, timeoutMs: 20_000 }));
    await cluster.world.until(() => cluster.get(leader).status().counters.proposed > 0);
    cluster.crash(leader);
    expect((await cluster.world.run(Promise.all(calls))).toSorted((a, b) => a - b)).toEqual([1, 2, 3]);
    expect(await totalAt(cluster, follower)).toBe(3);
  });
});

test('a caller that modifies its reply does not change the reply of a repetition', async () => {
  const stateMachine = { ...echoMachine(), apply: (command, _stamp, out) => out.reply(command.slice()) };
  const cluster = await new Cluster({ state: undefined, stateMachine }, ['a']).start();
  for (let i = 0; i < 3; i++) {
    const reply = await executeAt(cluster, 'a', 'once', Uint8Array.of(7));
    expect([...reply]).toEqual([7]);
    reply.fill(0);
  }
});

test('the first id needs no member that is down, if the data directories are of this release', async () => {
  const cluster = await new Cluster().start();
  await cluster.roles();
  await cluster.world.advance(100);
  for (const name of ['a', 'b', 'c']) cluster.crash(name);
  await cluster.open('a');
  await cluster.open('b');
  expect(await executeAt(cluster, 'a', 'x')).toBe(1);
});

test('an id is forgotten after an hour', async () => {
  const cluster = await new Cluster({ core: raft({ heartbeatMs: 5000, electionTimeoutMs: 50_000 }) }, ['a']).start();
  await executeAt(cluster, 'a', 'x');
  await cluster.world.advance(3_590_000);
  expect(await executeAt(cluster, 'a', 'x')).toBe(1);
  await cluster.world.advance(10_000);
  expect(await executeAt(cluster, 'a', 'x')).toBe(2);
});

test('a repeated command gets the first reply although prepare refuses it now, and the first error if apply threw', async () => {
  let isOpen = true;
  const prepare = (command) => (isOpen ? command : command.missing.field);
  const apply = (state, { add }) => (add === 1 ? ++state.total : ++state.total + state.missing.field);
  const cluster = await new Cluster({ state: { ...counter, prepare, apply } }, ['a']).start();
  for (const _ of [1, 2]) await expect(executeAt(cluster, 'a', 'bad', { add: 2 })).rejects.toThrow(/apply of counter threw/u);
  expect(await executeAt(cluster, 'a', 'x')).toBe(2);
  isOpen = false;
  expect(await executeAt(cluster, 'a', 'x')).toBe(2);
  await expect(executeAt(cluster, 'a', 'y')).rejects.toMatchObject({ outcome: 'not-applied' });
});

test.each(['', 7, null, 'é'.repeat(65), '\uD800'])('the id %j is refused', async (id) => {
  const cluster = await new Cluster({}, ['a']).start();
  await expect(executeAt(cluster, 'a', id)).rejects.toMatchObject({ code: 'E_USAGE' });
  expect(await executeAt(cluster, 'a', 'é'.repeat(64))).toBe(1);
});
