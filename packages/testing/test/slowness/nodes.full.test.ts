import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { cores } from '../busy/shop.ts';
import { SlowMachines } from './slow-machines.ts';

const groups = Array.from({ length: 6 }, (_, i) => `g${i}`);

/** Each node leads two groups. One of those that n0 leads is written through n1. */
async function start(core, options = {}) {
  const machines = new SlowMachines(core);
  const nodes = await machines.nodes(groups, () => options);
  const ledBy = async (node: string) =>
    (await machines.driver.run(nodes[1].listGroups())).filter(({ leader }) => leader === node).map(({ name }) => name);
  const [idle, busy] = await ledBy('n0');
  const handle = (name: string) => nodes[1].group(name, { machine: 'tally' });
  const measure = machines.write([handle(busy)], 300);
  return { machines, nodes, ledBy, idle, busy, handle, measure, pass: (ms: number) => machines.driver.advance(ms) };
}

test.each(cores.map(([name, core], i) => [name, (['throttled', 'late', 'disk of 200 ms'] as const)[i], core] as const))(
  'with %s, a node that is %s gives up the groups that are awake, and gets leaders back when it is well',
  async (_, fault, core) => {
    const { machines, nodes, ledBy, idle, handle, measure, pass } = await start(core);
    machines.slow(0, fault);
    await pass(13_000);
    expect(await measure(3000)).toBeGreaterThan(0.9);
    expect(await ledBy('n0')).toEqual([idle]);
    expect(nodes[0].metrics()).toContain('quorate_node_quiescent_replicas 5\n');
    expect(nodes[0].metrics()).toMatch(/^quorate_node_slow\{.*\} 1$/mu);
    expect(nodes[2].status().slowMembers).toMatchObject([{ name: 'n0' }]);
    machines.write([handle(idle)], 300);
    await pass(4000);
    expect(await ledBy('n0')).toEqual([]);
    machines.slow(0);
    await pass(20_000);
    expect(await ledBy('n0')).toHaveLength(2);
  },
);

test('a node with keepSlowLeader keeps its groups', async () => {
  const { machines, nodes, pass } = await start(raft, { keepSlowLeader: true });
  machines.slow(0, 'throttled');
  await pass(12_000);
  expect([machines.moves, nodes[1].status().slowMembers?.length]).toEqual([[], 1]);
});

test('a node that is overloaded with mutations blames neither its disk nor its links', async () => {
  const machines = new SlowMachines(raft, 3, { callMs: { add: 15 } });
  const nodes = await machines.nodes(['only']);
  machines.write(
    nodes.map((node) => node.group('only', { machine: 'tally' })),
    20,
  );
  await machines.driver.advance(12_000);
  expect([machines.moves, machines.log.filter((line) => line.includes('is slow'))]).toEqual([[], []]);
});

test('the moving ends if one group makes every node slow that leads it', async () => {
  const { machines, busy, pass } = await start(raft);
  const leaders = () => machines.elected.filter(({ group }) => group === busy).map(({ machine }) => machine);
  machines.every(100, () => machines.boots[leaders().at(-1) ?? 0].pause(90));
  await pass(70_000);
  const moves = machines.moves.length;
  await pass(50_000);
  expect(leaders().length).toBeOneOf([2, 3]);
  expect(machines.moves).toHaveLength(moves);
});
