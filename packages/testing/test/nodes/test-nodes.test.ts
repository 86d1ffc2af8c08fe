import { openNode } from '@quorate/groups';
import type { CoreKind } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { openNode as openShardNode } from '@quorate/shards';
import { zab } from '@quorate/zab';
import { describe, expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { testNodes } from '../../src/index.ts';
import type { TestNodeParts } from '../../src/index.ts';
import { counter } from '../cluster/counter.ts';

const one = { type: 'add', amount: 1 } as const;
const kind = { machine: 'counter' } as const;
const total = (state: { total: number }): number => state.total;
const cores = Object.entries({ raft, multiPaxos, zab }) as [string, () => CoreKind<never>][];
const account = { apply: (balance: number | undefined, amount: number) => ({ record: (balance ?? 0) + amount }) };
const open = (parts: TestNodeParts) => openNode({ ...parts, machines: { counter } });
const openWithSpaces = (parts: TestNodeParts) => openShardNode({ ...parts, records: { account }, partitionBytes: 1024 });
const stopped = { code: 'E_STOPPED' };

describe.each(cores)('test nodes with %s', (_name, core) => {
  test('serve a group in the majority only, and catch up after healing', async () => {
    await using cluster = await testNodes({ open, core: core() });
    const { n1, n2 } = cluster.nodes;
    await (await n1.createGroup('g', kind)).execute(one);
    cluster.partition(n1);
    const beforeMs = cluster.now();
    await expect(n1.group('g', kind).read(total, { timeoutMs: 3000 })).rejects.toMatchObject({ outcome: 'not-applied' });
    expect(cluster.now() - beforeMs).toBeCloseTo(3000, -3);
    expect(await n2.group('g', kind).execute(one)).toBe(2);
    cluster.heal();
    expect(await n1.group('g', kind).read(total, { timeoutMs: 30_000 })).toBe(2);
  });

  test('keep the transactions of a space that has split when all lose power', async () => {
    await using cluster = await testNodes({ open: openWithSpaces, core: core() });
    const { n1, n3 } = cluster.nodes;
    const keys = Array.from({ length: 12 }, (_, i) => `k${10 + i}`);
    const accounts = await n1.createSpace('accounts', { records: 'account' });
    await n1.transact(keys.map((key) => accounts.step(key, 100)));
    await cluster.until(async () => (await accounts.partitions()).length > 1);
    await n1.transact([accounts.step('k10', -5), accounts.step('k21', 5)]);
    for (const node of Object.values(cluster.nodes)) cluster.crash(node);
    for (const node of Object.values(cluster.nodes)) await cluster.restart(node);
    const balances = [];
    for await (const { record } of (await n3.openSpace('accounts', { records: 'account' })).scan({ timeoutMs: 30_000 }))
      balances.push(record);
    expect(balances).toEqual([95, ...keys.slice(2).map(() => 100), 105]);
  });
});

test('nodes get the regions in turn, and a commit across regions takes their round trip', async () => {
  await using cluster = await testNodes({ open, size: 4, regions: ['eu', 'us', 'asia'], roundTripMs: 80 });
  const { n1 } = cluster.nodes;
  const group = await n1.createGroup('g', { ...kind, placement: { survive: 'region', leaderRegion: 'eu' } });
  await cluster.advance(30_000);
  expect((await n1.listNodes()).map(({ region }) => region)).toEqual(['eu', 'us', 'asia', 'eu']);
  const beforeMs = cluster.now();
  await group.execute(one);
  expect(cluster.now() - beforeMs).toBeGreaterThan(80);
  expect(cluster.now() - beforeMs).toBeLessThan(100);
});

test('a crash ends the calls, scans and handles of a node, which has new ones after a restart', async () => {
  await using cluster = await testNodes({ open: openWithSpaces });
  const { n1 } = cluster.nodes;
  const accounts = await n1.createSpace('accounts', { records: 'account' });
  const pending = Promise.allSettled([accounts.execute('a', 1), accounts.scan().next()]);
  cluster.crash('n1');
  expect(await pending).toMatchObject([{ reason: { ...stopped, outcome: 'unknown' } }, { reason: stopped }]);
  await expect(n1.listSpaces()).rejects.toMatchObject({ ...stopped, outcome: 'not-applied' });
  await cluster.restart('n1');
  await expect(accounts.read('a')).rejects.toThrow('get its groups and spaces again');
  expect(await n1.listSpaces()).toMatchObject([{ name: 'accounts' }]);
});

test('a leader task that `open` begins moves on when its node crashes', async () => {
  const leading = new Set<string>();
  await using cluster = await testNodes({
    async open(parts) {
      const node = await open(parts);
      void node.group('g', kind).whileLeader(({ signal }) => {
        leading.add(node.name);
        return new Promise((resolve) => signal.addEventListener('abort', () => resolve(leading.delete(node.name))));
      });
      return node;
    },
  });
  await cluster.nodes.n1.createGroup('g', kind);
  await cluster.until(() => leading.size === 1);
  const [first = ''] = leading;
  cluster.crash(first);
  await cluster.until(() => leading.size === 1 && !leading.has(first));
});

test('a restart rejects as `open` does, and the next one may succeed', async () => {
  let name = 'counter';
  await using cluster = await testNodes({ size: 1, open: (parts) => openNode({ ...parts, machines: { [name]: counter } }) });
  await (await cluster.nodes.n1.createGroup('g', kind)).execute(one);
  name = 'other';
  await expect(cluster.restart('n1')).rejects.toMatchObject({ code: 'E_SERVICE' });
  await expect(cluster.until(() => false, { timeoutMs: 10 })).rejects.toThrow('(n1: down)');
  name = 'counter';
  await cluster.restart('n1');
  expect(await cluster.nodes.n1.group('g', kind).read(total)).toBe(1);
});

test('`open` may wait for real time first, as it does when it imports a module', async () => {
  const cluster = await testNodes({
    async open(parts) {
      await new Promise((resolve) => setTimeout(resolve, 20));
      return openNode({ ...parts, machines: { counter } });
    },
  });
  onTestFinished(() => cluster.close());
  const group = await cluster.nodes.n1.createGroup('g', { machine: 'counter' });
  expect(await group.execute({ type: 'add', amount: 2 })).toBe(2);
});

test('a node that is drained and removed is no failure, but one that throws is', async () => {
  const hosts: TestNodeParts['host'][] = [];
  const cluster = await testNodes({ size: 4, open: (parts) => (hosts.push(parts.host), open(parts)) });
  const { n1, n2 } = cluster.nodes;
  await n1.createGroup('g', kind);
  await n1.drain('n4');
  await n1.removeNode('n4');
  hosts[1]?.endOfTurn(() => {
    throw new Error('a bug');
  });
  await cluster.advance(5000);
  await expect(n2.listGroups()).rejects.toThrow('n2 threw Error: a bug');
  await expect(cluster.close()).rejects.toThrow('a bug');
  await expect(cluster.restart('n1')).rejects.toMatchObject(stopped);
});

test('the same seed gives the same run, also with fake timers', async () => {
  const endOf = async (seed: number): Promise<number> => {
    await using cluster = await testNodes({ open, seed });
    await (await cluster.nodes.n1.createGroup('g', kind)).execute(one);
    return cluster.now();
  };
  const first = await endOf(1);
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(await endOf(1)).toBe(first);
  expect(await endOf(2)).not.toBe(first);
});

test('names, commands and records have their types', async () => {
  await using cluster = await testNodes({
    size: 2,
    core: zab(),
    open: (parts) => openShardNode({ ...parts, records: { account } }),
  });
  expectTypeOf<keyof typeof cluster.nodes>().toEqualTypeOf<'n1' | 'n2'>();
  const accounts = await cluster.nodes.n2.createSpace('accounts', { records: 'account' });
  expectTypeOf((await accounts.read('a')).record).toEqualTypeOf<number | undefined>();
  expect(() => cluster.crash('n3')).toThrow('no node called "n3". Pass one of n1, n2.');
});

test.each([
  [undefined, /open/u],
  [{ open, size: 10 }, /size/u],
  [{ open, regions: [] }, /regions/u],
  [{ open, size: 1, regions: ['a', 'b'] }, /2 regions/u],
  [{ open, core: raft }, /core/u],
  [{ open, machines: { counter } }, /machines/u],
  [{ open: () => undefined }, /result of openNode/u],
  [{ open: openNode }, /machines/u],
])('invalid options are refused: %j', async (options, text) => {
  await expect(testNodes(options as never)).rejects.toMatchObject({ code: 'E_USAGE', message: expect.stringMatching(text) });
});
