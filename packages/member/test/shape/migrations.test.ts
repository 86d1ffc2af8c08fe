import { raft } from '@quorate/raft';
import { describe, expect, test } from 'vitest';
import { defineState } from '../../src/index.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';
import { add, functions, local, shop, started } from './shop.ts';

const rename = (state) => {
  state.count ??= state.total;
  delete state.total;
};
const renamed = shop({ count: 0, limit: 5 }, { version: 2, initialVersion: 2, upgrade: rename });
const count = { type: 'add', path: 'count' };

describe.each(protocols)('over %s', (_, core) => {
  test('a renamed field keeps its value, and code sees the old shape until the version is active', async () => {
    const cluster = await started(shop({ total: 0 }), core);
    await cluster.deploy(renamed, ['a', 'b']);
    await cluster.lead('a');
    await cluster.send('a', add);
    expect(await local(cluster, 'a')).toEqual({ total: 2 });
    await cluster.deploy(renamed, ['c']);
    expect(await cluster.states()).toEqual(times(3, { count: 2, limit: 5 }));
  });

  test.each([
    ['the oldest', shop({ total: 0 }, { version: 2, upgrade: rename }), { count: 0 }],
    ['the newest', renamed, { count: 0, limit: 5 }],
  ])('the first reads of a new cluster whose initial has %s shape see the newest', async (__, state, expected) => {
    const cluster = await new Deployed({ core: core(), state }).start();
    expect(await cluster.states()).toEqual(times(3, expected));
    expect(await cluster.send('b', count)).toBe(1);
  });

  test.each([
    ['two runs', () => Math.random(), /different results? /u],
    ['two members', (name) => name, /a different result on [abc]/u],
  ])('an upgrade that differs between %s is refused under load', async (__, valueOf, message) => {
    const cluster = await started(shop({ total: 0 }), core);
    const versionOf = (name) => shop({ total: 0 }, { version: 2, upgrade: (state) => void (state.id = valueOf(name)) });
    for (const name of 'ab') await cluster.deploy(versionOf(name), [name]);
    await cluster.lead('a');
    await cluster.close('c');
    const stop = cluster.load('a', () => add);
    await cluster.open('c', { state: versionOf('c') });
    await cluster.world.until(() => cluster.errors.length > 0);
    const total = 1 + (await stop());
    expect(cluster.get('a').status().failedUpgrade?.problem).toMatch(message);
    expect([cluster.versions(), await cluster.states()]).toEqual([times(3, 1), times(3, { total })]);
  });
});

const random = shop({ total: 0 }, { version: 2, upgrade: (state) => void (state.id = Math.random()) });

test('a new cluster whose upgrade is refused serves the old version', async () => {
  const cluster = await new Deployed({ state: random }).start();
  expect(await cluster.states()).toEqual(times(3, { total: 0 }));
  expect([await cluster.send('b', add), cluster.errors]).toEqual([1, [expect.stringContaining('in two runs')]]);
});

test('a lone member refuses an upgrade that differs', async () => {
  const cluster = await started(shop({ total: 0 }), raft, ['a']);
  await cluster.deploy(random);
  expect([cluster.versions(), cluster.errors, cluster.warnings]).toEqual([[1], [expect.stringContaining('in two runs')], []]);
});

test('upgrade finds the new fields of its own deploy, and a field that it deletes stays deleted', async () => {
  const cluster = await started(shop({ total: 0 }), raft, ['a']);
  const upgrade = (state, version) => {
    if (version === 2) return rename(state);
    state.count += state.limit;
    delete state.limit;
  };
  await cluster.deploy(shop({ count: 0, limit: 5 }, { version: 3, initialVersion: 2, upgrade }));
  expect([cluster.versions(), await cluster.states()]).toEqual([[3], [{ count: 6 }]]);
});

test('a leader whose initial is too new for the active version stores nothing', async () => {
  const cluster = await new Deployed({}).start((name) => ({ state: name === 'c' ? shop({ total: 0 }) : renamed }));
  await cluster.lead('a');
  await expect(cluster.send('b', count)).rejects.toMatchObject({ code: 'E_VERSION', outcome: 'not-applied' });
  await cluster.deploy(renamed, ['c']);
  expect(await cluster.send('b', count)).toBe(1);
});

test('a member replays the activation of a version whose upgrade does not fit its edited initial', async () => {
  const later = { version: 2, upgrade: (state) => void (state.total = state.old.length) };
  const cluster = await started(shop({ old: [1] }, later), raft, ['a']);
  await cluster.deploy(shop({ total: 0 }, later));
  expect(await cluster.states()).toEqual([{ old: [1], total: 2 }]);
});

test('initialVersion must not exceed version', async () => {
  await expect(new Deployed({ state: shop({}, { initialVersion: 2 }) }, ['a']).start()).rejects.toThrow(
    /initialVersion must not/u,
  );
});

test('a renaming with too low an initialVersion is refused, and loses nothing', async () => {
  const cluster = await started(shop({ total: 0 }), raft, ['a']);
  await cluster.deploy(shop({ count: 0 }, { version: 2, upgrade: rename }));
  await cluster.send('a', add);
  expect([await cluster.states(), cluster.errors]).toEqual([[{ total: 2 }], [expect.stringContaining('Set initialVersion: 2')]]);
  await cluster.deploy(shop({ count: 0 }, { version: 2, initialVersion: 2, upgrade: rename }));
  expect(await cluster.states()).toEqual([{ count: 2 }]);
});

test.each([{}, { minVersion: 2 }, { initialVersion: 2 }])('mutations with a version and only %j are refused', async (stated) => {
  const refusal = { code: 'E_USAGE', message: expect.stringMatching(/minVersion is the oldest.*initialVersion is the version/u) };
  const given = { name: 'shop', initial: {}, mutations: functions };
  const state = { ...defineState(given), version: 2, ...stated };
  const cluster = new Deployed({ state }, ['a']);
  expect(() => defineState({ ...given, version: 2, ...stated })).toThrow(expect.objectContaining(refusal));
  await expect(cluster.start()).rejects.toMatchObject(refusal);
  expect(() => cluster.connect(['a'], { state })).toThrow(expect.objectContaining(refusal));
});

test('defineState names the option that was meant', () => {
  const given = { name: 'shop', initial: {}, mutations: functions, minVerison: 1 };
  expect(() => defineState(given)).toThrow(/unknown option minVerison.*meant to be minVersion/u);
});

test('a new field beside a new version is there before that version is active', async () => {
  const cluster = await started(shop({ total: 0 }));
  await cluster.deploy(shop({ total: 0, limit: 5 }, { version: 2, upgrade: (state) => void (state.total += state.limit) }), [
    'a',
  ]);
  expect([await local(cluster, 'a'), cluster.warnings]).toEqual([{ total: 1, limit: 5 }, []]);
});

test('an upgrade that has differed is not tried again until it passes by chance', async () => {
  const cluster = await started(shop({ total: 0 }));
  let runs = 0;
  await cluster.deploy(shop({ total: 0 }, { version: 2, upgrade: (state) => void (state.id = Math.min(++runs, 2)) }));
  await cluster.send('a', add);
  await cluster.advance(20_000);
  expect(cluster.versions()).toEqual(times(3, 1));
});
