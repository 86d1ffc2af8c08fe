import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { type Random, testCluster } from '../../src/index.ts';
import { lottery } from '../fuzz/fixtures/lottery.ts';

test('mutations that are random and throw may change in a deploy', async () => {
  await using cluster = await testCluster({ state: lottery(1) });
  const client = cluster.connect();
  const number = await client.execute({ type: 'buy', stake: 2 });
  const refusal = { outcome: 'not-applied', cause: { name: 'RangeError' } };
  await expect(client.execute({ type: 'buy', stake: 1 })).rejects.toMatchObject(refusal);

  const command = (random: Random) => ({ type: 'buy', stake: random.integer(1, 4) }) as const;
  await cluster.deploy({ state: lottery(2), command, commandsPerStep: 8 });
  const { tickets, sold } = await cluster.members.n1.read((state) => state);
  expect([tickets[0], tickets.at(-1), tickets.length]).toMatchObject([{ number, price: 1 }, { price: 2 }, sold]);
});

test('the move from commands to mutations can be rolled back, and must change nothing else', async () => {
  const base = { name: 'fees', initial: { total: 0 } };
  const charging = (fee: number) => ({ charge: (state: { total: number }) => (state.total += fee) });
  const load = { command: () => ({ type: 'charge' }) as const, commandsPerStep: 8 };
  const released = defineState({ ...base, commands: charging(1) });
  await using cluster = await testCluster({ state: released });
  await cluster.deploy({ ...load, state: defineState({ ...base, mutations: charging(1) }) });
  await cluster.deploy({ ...load, state: released });
  const changed = defineState({ ...base, mutations: charging(2) });
  await expect(cluster.deploy({ ...load, state: changed })).rejects.toThrow('must change nothing else');
});

test('a deploy may add a field to initial', async () => {
  const mutations = { add: (state: { total: number; step?: number }) => (state.total += state.step ?? 1) };
  await using cluster = await testCluster({ state: defineState({ name: 'steps', initial: { total: 0 }, mutations }) });
  const state = defineState({ name: 'steps', initial: { total: 0, step: 1000 }, mutations });
  await cluster.deploy({ state, command: () => ({ type: 'add' }) as const, commandsPerStep: 8 });
  expect(await cluster.members.n1.read(({ total }) => total)).toBeGreaterThan(8000);
});

test('a deploy passes although the new code refuses calls until its minVersion is active', async () => {
  const counter = { name: 'counter', initial: { total: 0 }, mutations: { add: (state: { total: number }) => ++state.total } };
  await using cluster = await testCluster({ state: defineState(counter) });
  await cluster.deploy({
    state: defineState({ ...counter, version: 2, minVersion: 2, initialVersion: 2 }),
    command: () => ({ type: 'add' }),
    commandsPerStep: 8,
  });
  expect(cluster.members.n1.status().machine.versionInForce).toBe(2);
});
