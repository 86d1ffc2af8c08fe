import { openNode } from '@quorate/groups';
import { describe, expect, test } from 'vitest';
import { testNodes } from '../../src/index.ts';
import type { TestNodeParts, TestNodesOptions } from '../../src/index.ts';
import { book, cores, outcomes, scan, shop, times, total } from './shop.ts';

const patient = { timeoutMs: 120_000 };
const kind = { machine: 'shop' } as const;

async function start(count: number, options: Partial<TestNodesOptions<never>>, functions?: 'commands') {
  const { state, onEvent, seen } = shop(functions);
  const open = (parts: TestNodeParts) => openNode({ ...parts, machines: { shop: state }, onEvent });
  const cluster = await testNodes({ ...options, open });
  const { n1 } = cluster.nodes;
  const groups = await Promise.all(times(count, (i) => n1.createGroup(`g${i}`, kind)));
  await Promise.all(groups.map((group) => group.read(total)));
  await cluster.advance(10_000);
  const changes = () =>
    Object.values(cluster.nodes).map((node) => /^quorate_node_leader_changes_total (\d+)/mu.exec(node.metrics())?.[1]);
  const before = changes();
  expect(Number(before[0])).toBeGreaterThanOrEqual(count);
  return Object.assign(cluster, { seen, groups, expectSameLeaders: () => expect(changes()).toEqual(before) });
}

describe.each(cores)('with %s', (name, core) => {
  test('slow mutations and queries in many groups of a node cost none its leader', async () => {
    await using cluster = await start(12, { core: core(), callMs: { book: 300, scan: 300 } });
    const calls = cluster.groups.flatMap((group) => times(2, () => [group.execute(book, patient), group.read(scan, patient)]));
    expect(await outcomes(calls.flat())).toEqual({ ok: 48 });
    cluster.expectSameLeaders();
  });

  test('a mutation that costs each leader its role is not carried on', async () => {
    await using cluster = await start(1, { core: core(), callMs: { bulk: 4000 } });
    const calls = Object.values(cluster.nodes).map((node) =>
      node.group('g0', kind).execute({ type: 'bulk' }, { id: 'bulk', ...patient }),
    );
    // A leader of Multi-Paxos recovers the patch of its predecessor.
    expect(await outcomes(calls)).toEqual({ [name === 'multiPaxos' ? 'ok' : 'E_STATE_MACHINE not-applied']: 3 });
    expect(cluster.seen.bulkRuns).toBeLessThanOrEqual(3);
  });
});

test('slow commands in many groups cost none its leader', async () => {
  await using cluster = await start(9, { callMs: { book: 200 } }, 'commands');
  expect(await outcomes(cluster.groups.flatMap((group) => times(3, () => group.execute(book, patient))))).toEqual({ ok: 27 });
  cluster.expectSameLeaders();
});

test("one group's backlog holds up no other, and is dropped at its deadline", async () => {
  await using cluster = await start(6, { callMs: { book: 40 } });
  const [busy, ...others] = cluster.groups;
  const flood = outcomes(times(200, () => busy!.execute(book, { timeoutMs: 2000 })));
  await cluster.advance(100);
  expect(await outcomes(others.map((group) => group.execute(book, { timeoutMs: 500 })))).toEqual({ ok: 5 });
  expect(await flood).toEqual({ ok: await busy!.read(total), 'E_TIMEOUT not-applied': expect.any(Number) });
  cluster.expectSameLeaders();
});

test('watchers and selectors of many groups cost none its leader, and are measured for the whole node', async () => {
  await using cluster = await start(9, { callMs: { scan: 400, selector: 400 } });
  const watchers = cluster.groups.map((group) => group.watch(scan));
  const nextValues = async () => new Set(await Promise.all(watchers.map(async (one) => (await one.next()).value)));
  expect(await nextValues()).toEqual(new Set([0]));
  const values = nextValues();
  await Promise.all(cluster.groups.map((group) => group.execute(book, patient)));
  expect(await Promise.all(cluster.groups.map((group) => group.read((state) => state.total, patient)))).toEqual(
    times(9, () => 1),
  );
  expect(await values).toEqual(new Set([1]));
  cluster.expectSameLeaders();
  expect(cluster.nodes.n1.metrics()).toContain('quorate_node_function_calls_total{kind="selector",state="shop",type=""} 9\n');
  expect(cluster.seen.warnings.filter((text) => text.includes('a selector of shop'))).toHaveLength(1);
});
