import { expect, test } from 'vitest';
import { ConsensusError } from '@quorate/interface';
import { keyAt, protocols, startBank } from './support/cluster.ts';

const [low, high] = [keyAt(0), keyAt(5)];

/** Two accounts in different partitions, and callers at all nodes who move money from one to the other and back. */
async function contended(setup = {}) {
  const { cluster, accounts, at } = await startBank(6, setup);
  const names = [...cluster.running.keys()];
  const spaces = [];
  for (const name of names) spaces.push(await at(name));
  await cluster.run(cluster.node('n1').transact([accounts.step(low, 10_000), accounts.step(high, 10_000)]));
  const transfer = (caller: number) => {
    const [node, space] = [cluster.node(names[caller % names.length]), spaces[caller % names.length]];
    return node.transact([space.step(low, -1), space.step(high, 1)]).then(
      ([balance]) => balance,
      ({ code, outcome }) => `${code} ${outcome}`,
    );
  };
  const caller = async (i: number, calls: number) => {
    const outcomes = [];
    while (outcomes.length < calls) outcomes.push(await transfer(i));
    return outcomes;
  };
  return {
    cluster,
    run: async (callers: number, calls: number) =>
      (await cluster.run(Promise.all(Array.from({ length: callers }, (_, i) => caller(i, calls))))).flat(),
    moved: async () => 10_100 - (await cluster.run(accounts.read(low))).record,
    count: (name: string) => [...cluster.running.values()].reduce((sum, { shards }) => sum + shards.counters[name], 0),
  };
}

test.each(protocols)('%s: 64 callers on two keys all succeed, with fewer attempts than calls', async (_name, core) => {
  const { run, moved, count } = await contended({ core });
  const balances = await run(64, 5);
  expect([new Set(balances).size, await moved()]).toEqual([320, 320]);
  expect(count('forwarded')).toBeGreaterThan(150);
  expect(count('attempts')).toBeLessThan(320);
});

test('a single caller is not forwarded, also soon after others have competed', async () => {
  const { cluster, run, count } = await contended();
  await run(1, 5);
  expect(count('forwarded')).toBe(0);
  await run(9, 5);
  await cluster.advance(2500);
  const before = count('forwarded');
  await run(1, 5);
  expect([before > 0, count('forwarded')]).toEqual([true, before]);
});

test.each([
  ['unknown', false],
  ['not-applied', true],
] as const)('a forwarded call whose outcome is %s takes effect once', async (outcome, isRetried) => {
  const { cluster, run, moved } = await contended();
  for (const { context } of cluster.running.values()) {
    const ask = context.requests.ask.bind(context.requests);
    context.requests.ask = (to, name, body, deadlineMs, done, bytes) => {
      if (name !== 'transaction-forward') return ask(to, name, body, deadlineMs, done, bytes);
      const fail = () => done(new ConsensusError('E_LINK_LOST', 'lost.', outcome));
      return isRetried ? context.host.endOfTurn(fail) : ask(to, name, body, deadlineMs, fail, bytes);
    };
  }
  const outcomes = await run(9, 4);
  expect([outcomes.includes('E_LINK_LOST unknown'), await moved()]).toEqual([!isRetried, 36]);
});

test('nothing is forwarded or batched until all nodes support it', async () => {
  const { cluster, run, moved, count } = await contended();
  for (const { context } of cluster.running.values()) context.directory.versionActivated(1);
  await run(9, 3);
  expect([await moved(), count('forwarded'), count('batched')]).toEqual([27, 0, 0]);
});
