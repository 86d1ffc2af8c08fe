import { raft } from '@quorate/raft';
import { expect, test } from 'vitest';
import { SlowMachines } from './slow-machines.ts';

async function start(placesMs: readonly number[], options = {}) {
  const machines = new SlowMachines(raft, placesMs.length);
  machines.place(placesMs);
  const members = await machines.members(() => options);
  machines.write([members[0]], 300);
  return { machines, members, pass: (ms: number) => machines.driver.advance(ms) };
}

test.each([
  ['stays if every other place costs more than its disk', [0, 35, 0], 'disk of 20 ms', []],
  ['takes the near successor', [0, 35, 0], 'disk of 200 ms', [2]],
  ['takes a far successor that has a quorum nearby', [0, 35, 35], 'disk of 200 ms', [expect.any(Number)]],
  ['stays if the successors are far from each other too', [0, 45, -45], 'disk of 200 ms', []],
] as const)('a slow leader %s', async (_, placesMs, fault, moves) => {
  const { machines, members, pass } = await start(placesMs);
  machines.slow(0, fault);
  await pass(15_000);
  expect([machines.moves, members[1].status().slowMembers?.length]).toEqual([moves, 1]);
});

test('a slow leader stays if the next preferred leader is too far away', async () => {
  const { machines, pass } = await start([0, 35, 0, 0, 0], { preferredLeaders: ['n0', 'n1'] });
  machines.slow(0, 'disk of 20 ms');
  await pass(15_000);
  expect(machines.moves).toEqual([]);
});

test('a transfer without a name goes to the nearest voter', async () => {
  const { machines, members, pass } = await start([0, 35, 0]);
  await machines.driver.run(members[0].transferLeadership());
  await pass(1000);
  expect(machines.moves).toEqual([2]);
});

test.each([
  ['takes leadership back from afar', [0, 20, -20], [0]],
  ['leaves leadership in its own site', [0, 0, 0], []],
] as const)('a member that has recovered %s', async (_, placesMs, moves) => {
  const { machines, pass } = await start(placesMs);
  machines.slow(0, 'disk of 200 ms');
  await pass(30_000);
  expect(machines.moves).toHaveLength(1);
  machines.slow(0);
  await pass(30_000);
  expect(machines.moves.slice(1)).toEqual(moves);
});

test('a leader whose disk is far behind hands over at any distance, and returns only once', async () => {
  const { machines, pass } = await start([0, 20, -20]);
  for (const moves of [2, 3]) {
    machines.slow(0, 'disk of 1800 ms');
    await pass(8000);
    machines.slow(0);
    await pass(45_000);
    expect(machines.moves).toHaveLength(moves);
  }
  expect(machines.log.filter((line) => line.includes('fallen behind'))).toHaveLength(2);
});

test('a requested transfer is not undone', async () => {
  const { machines, members, pass } = await start([0, 35, 35]);
  machines.slow(0, 'disk of 200 ms');
  await pass(15_000);
  const other = 3 - machines.moves[0];
  await machines.driver.run(members[1].transferLeadership(`n${other}`));
  machines.slow(0);
  await pass(30_000);
  expect(machines.moves.slice(1)).toEqual([other]);
});

test('a node that has recovered gets the same groups back', async () => {
  const machines = new SlowMachines(raft);
  machines.place([0, 20, -20]);
  const nodes = await machines.nodes(['only']);
  const leader = async () => (await machines.driver.run(nodes[1].listGroups()))[0].leader;
  const home = await leader();
  const machine = machines.names.indexOf(home);
  machines.write([nodes[machine].group('only', { machine: 'tally' })], 300);
  machines.slow(machine, 'disk of 200 ms');
  await machines.driver.advance(15_000);
  expect(await leader()).not.toBe(home);
  machines.slow(machine);
  await machines.driver.advance(20_000);
  expect(await leader()).toBe(home);
});
