import { raft } from '@quorate/raft';
import { describe, expect, test, vi } from 'vitest';
import { defineState, versionOf } from '../../src/index.ts';
import { StateShape } from '../../src/state/shape/state-shape.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';
import { add, functions, local, shop, started } from './shop.ts';

const rename = (from, to) => (state) => {
  state[to] ??= state[from];
  delete state[from];
};
const drop = (path) => ({ type: 'drop', path });
const records = (count) => Object.fromEntries(Array.from({ length: count }, (_, i) => [`r${i}`, { n: i }]));

describe('an object of the program that upgrade assigns', () => {
  test.each(['used', 'blank'])('is copied into a %s state with mutations', async (kind) => {
    const defaults = { hits: 0 };
    const next = shop({ total: 0 }, { version: 2, upgrade: (state) => void (state.stats = defaults) });
    const cluster = kind === 'used' ? await started(shop({ total: 0 })) : await new Deployed({ state: next }).start();
    await cluster.deploy(next);
    expect([await cluster.send('a', { type: 'add', path: 'stats.hits' }), defaults]).toEqual([1, { hits: 0 }]);
    expect(await cluster.states()).toMatchObject(times(3, { stats: { hits: 1 } }));
  });

  test.each([
    ['a constant', { hits: 0 }, 1, [expect.stringContaining('into the state, at state.stats.inner.')]],
    ['a frozen constant', Object.freeze({ hits: 0 }), 2, []],
  ])('is refused for commands only if it can change: %s', async (_, inner, version, errors) => {
    const first = { name: 'shop', initial: { total: 0 }, commands: functions };
    const cluster = await started(defineState(first), raft, ['a']);
    await cluster.deploy(defineState({ ...first, version: 2, upgrade: (state) => void (state.stats = { inner }) }));
    expect([cluster.versions(), cluster.errors]).toEqual([[version], errors]);
  });
});

test('a large state is upgraded in many turns under load, and every read sees one whole version', async () => {
  const cluster = await started(shop({ total: 0, old: {} }));
  await cluster.send('a', { type: 'set', path: 'old', value: records(20_000) });
  const seen = new Set<string>();
  const upgrade = (state) => void ([state.now, state.old] = [state.old, undefined]);
  const next = shop({ total: 0, now: {} }, { version: 2, initialVersion: 2, upgrade });
  await cluster.deploy(next, ['a', 'b']);
  await cluster.close('c');
  await cluster.open('c', { state: next });
  const stop = cluster.load('b', () => add);
  const look = (state) => `${versionOf(state)}: ${Object.keys(state).join()}`;
  while (cluster.versions().includes(1)) {
    seen.add(await cluster.world.run(cluster.get('a').read(look, { consistency: 'local' })));
    await cluster.advance(0.05);
  }
  const total = 1 + (await stop());
  seen.add(await cluster.world.run(cluster.get('a').read(look)));
  expect([...seen]).toEqual(['1: total,old', '2: total,now']);
  expect([await cluster.states(), cluster.errors]).toEqual([times(3, { total, now: records(20_000) }), []]);
});

test('an entry of the leader itself does not block a trial that is copying the state', async () => {
  const cluster = await started(shop({ total: 0, old: {} }), raft, ['a']);
  await cluster.send('a', { type: 'set', path: 'old', value: records(20_000) });
  // So much time passes in the trial's first step that the leader records it.
  const unstored = vi.spyOn(StateShape.prototype, 'unstored').mockImplementationOnce(() => void (cluster.world.nowMs += 20_000));
  await cluster.close('a');
  await cluster.open('a', { state: shop({ total: 0, old: {} }, { version: 2, upgrade: () => undefined }) });
  await cluster.advance(30_000).finally(() => unstored.mockRestore());
  expect(cluster.versions()).toEqual([2]);
});

test('a lone member activates an upgrade that takes longer than its election timeout', async () => {
  const cluster = await started(shop({ total: 0 }), raft, ['a']);
  await cluster.deploy(shop({ total: 0 }, { version: 2, upgrade: () => void (cluster.world.nowMs += 5000) }));
  await cluster.advance(30_000);
  expect([cluster.versions(), cluster.errors]).toEqual([[2], []]);
});

test('a blank state is not compared with that of a leader with commands', async () => {
  const commands = defineState({ name: 'shop', initial: { total: 0 }, commands: functions });
  const cluster = await new Deployed({ state: commands }).start();
  await cluster.lead('a');
  await cluster.deploy(shop({ total: 0, limit: 5 }), ['b']);
  await cluster.advance(10_000);
  expect(cluster.errors).toEqual([]);
});

describe.each(protocols)('over %s', (_, core) => {
  test('a member whose snapshot lacks the known fields learns them from the leader', async () => {
    const edited = shop({ total: 0, gift: 1 });
    const cluster = await started(shop({ total: 0 }), core);
    await cluster.deploy(edited);
    await cluster.lead('a');
    await cluster.send('a', drop('gift'));
    await cluster.advance(1000);
    // Preview 6 notes no fields.
    const noted = vi.spyOn(StateShape.prototype, 'noted').mockReturnValue({});
    await cluster.world.run(cluster.get('c').snapshot()).finally(() => noted.mockRestore());
    await cluster.deploy(edited, ['c']);
    expect([await cluster.states(), cluster.errors]).toEqual([times(3, { total: 1 }), []]);
  });

  test('a program with minVersion refuses calls, and names the member that it waits for', async () => {
    const cluster = await started(shop({ total: 0 }), core);
    const next = shop({ count: 0 }, { version: 2, initialVersion: 2, minVersion: 2, upgrade: rename('total', 'count') });
    await cluster.deploy(next, ['a', 'b']);
    await cluster.lead('a');
    const [member, client] = [cluster.get('a'), cluster.connect(['c'], { state: next })];
    const refusal = { code: 'E_VERSION', outcome: 'not-applied' };
    const calls = [() => cluster.get('c').execute(add), () => member.read({ type: 'all' }), () => member.read((state) => state)];
    for (const call of [...calls, () => member.watch((state) => state).next()])
      await expect(cluster.world.run(call())).rejects.toMatchObject({
        ...refusal,
        message: expect.stringContaining('waits for c to get'),
      });
    await expect(cluster.world.run(client.read((state) => state))).rejects.toMatchObject(refusal);
    await cluster.close('c');
    await cluster.advance(1000);
    await expect(cluster.send('b', add)).rejects.toThrow(/waits for c to connect/u);
    await cluster.open('c', { state: next });
    await cluster.advance(3000);
    expect(await cluster.send('b', { type: 'add', path: 'count' })).toBe(2);
    expect(await cluster.world.run(client.read((state) => [versionOf(state), state]))).toEqual([2, { count: 2 }]);
    await cluster.world.run(client.close());
  });
});

test('the new fields are stored before the version that minVersion waits for', async () => {
  const cluster = await started(shop({ total: 0 }));
  const upgrade = (state) => void (state.total += state.bonus);
  await cluster.deploy(shop({ total: 0, bonus: 5 }, { version: 2, minVersion: 2, upgrade }));
  expect(await cluster.states()).toEqual(times(3, { total: 6, bonus: 5 }));
});

test.each([
  [shop({}, { minVersion: 2 }), /minVersion must not exceed/u],
  [defineState({ name: 'shop', initial: {}, commands: functions, version: 2, minVersion: 2 }), /minVersion needs mutations/u],
])('an impossible minVersion is refused (%#)', async (state, message) => {
  await expect(new Deployed({ state }, ['a']).start()).rejects.toThrow(message);
});

test('a new cluster refuses an upgrade that reads a field of the shape before its initial', async () => {
  const upgrade = (state) => void (state.count = state.total);
  const cluster = await new Deployed({ state: shop({ count: 0 }, { version: 2, upgrade }) }, ['a']).start();
  expect(await cluster.states()).toEqual([{ count: 0 }]);
  expect(cluster.errors).toEqual([expect.stringMatching(/reads state\.total.*set initialVersion: 2/u)]);
});

test.each([
  ['keeps its name', { mail: { retries: 3 }, push: {} }, (old) => old, 'push'],
  ['keeps its name, while the sibling goes', { push: {} }, ({ push }) => ({ push }), 'push'],
  ['is renamed too', { mail: { retries: 3 }, app: {} }, ({ mail, push }) => ({ mail, app: push }), 'app'],
])('a new field with the key of a sibling gets its default in an object that moves and %s', async (_, moved, move, name) => {
  const cluster = await started(shop({ total: 0, settings: { mail: { retries: 3 }, push: {} } }), raft, ['a']);
  const upgrade = (state) => void ([state.config, state.settings] = [move(state.settings), undefined]);
  const config = { ...moved, [name]: { retries: 5 } };
  await cluster.deploy(shop({ total: 0, config }, { version: 2, initialVersion: 2, upgrade }));
  expect([await cluster.states(), cluster.warnings]).toEqual([[{ total: 1, config }], []]);
});

test('an upgrade may insist on plain objects, and may clone them', async () => {
  const cluster = await started(shop({ total: 0, box: {} }), raft, ['a']);
  const upgrade = (state) => {
    if ([state, state.box].some((part) => Object.getPrototypeOf(part) !== Object.prototype)) throw new TypeError('not plain');
    state.old = structuredClone(state);
  };
  await cluster.deploy(shop({ total: 0, box: { size: 1 } }, { version: 2, initialVersion: 2, upgrade }));
  expect(await cluster.states()).toEqual([{ total: 1, box: { size: 1 }, old: { total: 1, box: {} } }]);
});

test('versionOf refuses what no selector has got', () => expect(() => versionOf({})).toThrow(/takes the state that a selector/u));

describe('a field that was deleted', () => {
  test('stays deleted when it moves from an old upgrade into initial', async () => {
    const upgrade = (state) => void (state.users = { admin: {} });
    const cluster = await started(shop({ total: 0 }), raft, ['a']);
    await cluster.deploy(shop({ total: 0 }, { version: 2, upgrade }));
    await cluster.send('a', drop('users.admin'));
    await cluster.deploy(shop({ total: 0, users: { admin: {}, guest: {} } }, { version: 2, initialVersion: 2, upgrade }));
    expect([await cluster.states(), cluster.warnings]).toEqual([[{ total: 1, users: { guest: {} } }], []]);
  });

  test('stays deleted when upgrade builds its map anew under another name', async () => {
    const cluster = await started(shop({ total: 0, users: { admin: 1 } }), raft, ['a']);
    await cluster.send('a', drop('users.admin'));
    const upgrade = (state) => void ([state.accounts, state.users] = [{ ...state.users }, undefined]);
    await cluster.deploy(shop({ total: 0, accounts: { admin: 1, guest: 2 } }, { version: 2, initialVersion: 2, upgrade }));
    expect([await cluster.states(), cluster.warnings]).toEqual([[{ total: 1, accounts: { guest: 2 } }], []]);
  });

  test('by one step stays deleted when a later step of the same activation moves its map', async () => {
    const cluster = await started(shop({ total: 0, users: { admin: 1 } }), raft, ['a']);
    const upgrade = (state, version) => void (version === 2 ? delete state.users.admin : rename('users', 'accounts')(state));
    await cluster.deploy(shop({ total: 0, accounts: { admin: 1 } }, { version: 3, initialVersion: 3, upgrade }));
    expect([await cluster.states(), cluster.warnings]).toEqual([
      [{ total: 1, accounts: {} }],
      [expect.stringContaining('lacks state.accounts.admin')],
    ]);
  });

  test('is not silently taken for a new field with the same key', async () => {
    const cluster = await started(shop({ total: 0, flags: { beta: 1 } }), raft, ['a']);
    await cluster.send('a', drop('flags.beta'));
    await cluster.deploy(
      shop({ total: 0, now: {}, beta: 5 }, { version: 2, initialVersion: 2, upgrade: rename('flags', 'now') }),
    );
    expect(cluster.warnings).toEqual([expect.stringContaining('lacks state.beta')]);
  });

  test('does not come back under the name that a version gives it', async () => {
    const cluster = await started(shop({ total: 0, coupon: 5 }), raft, ['a']);
    const next = (upgrade) => shop({ total: 0, voucher: 5 }, { version: 2, initialVersion: 2, upgrade });
    await cluster.send('a', drop('coupon'));
    await cluster.deploy(next(rename('coupon', 'voucher')));
    expect(cluster.errors).toEqual([expect.stringMatching(/reads state\.coupon, which was deleted.*state\.voucher undefined/u)]);
    await cluster.deploy(next((state) => void (state.voucher = state.coupon ?? null)));
    expect(await cluster.states()).toEqual([{ total: 1, voucher: null }]);
  });

  test('by a version comes back when an idle state meets a program that adds it again', async () => {
    const later = { version: 2, initialVersion: 2, upgrade: (state) => void delete state.limit };
    const cluster = await started(shop({ total: 0, limit: 1 }), raft, ['a']);
    await cluster.deploy(shop({ total: 0 }, later));
    await cluster.deploy(shop({ total: 0, limit: 2 }, later));
    expect([await cluster.states(), cluster.warnings]).toEqual([[{ total: 1, limit: 2 }], []]);
  });

  test('by a program that lacks it is named at each start, until a mutation sets it', async () => {
    const newer = () => shop({ total: 0, today: { failed: 0 } });
    const cluster = await started(newer(), raft, ['a']);
    await cluster.deploy(shop({ total: 0, today: {} }));
    await cluster.send('a', { type: 'set', path: 'today', value: {} });
    await cluster.world.run(cluster.get('a').snapshot());
    for (const _ of [1, 2]) await cluster.deploy(newer());
    await cluster.send('a', { type: 'set', path: 'today.failed', value: 3 });
    await cluster.deploy(newer());
    expect(cluster.warnings).toEqual(times(2, expect.stringContaining('lacks state.today.failed')));
  });
});

describe('an upgrade that reads a field of a skipped deploy', () => {
  const reading = (read, initial = { limit: 3 }) =>
    shop({ total: 0, ...initial }, { version: 2, initialVersion: 2, upgrade: (state) => void (state.left = read(state)) });

  test('is refused, and passes after that deploy', async () => {
    const cluster = await started(shop({ total: 0 }), raft, ['a']);
    await cluster.deploy(reading((state) => state.limit));
    expect(cluster.get('a').status().failedUpgrade?.problem).toMatch(/reads state\.limit.*state\.limit \?\?= 3/u);
    await cluster.deploy(shop({ total: 0, limit: 3 }));
    await cluster.deploy(reading((state) => state.limit));
    expect(await local(cluster, 'a')).toEqual({ total: 1, limit: 3, left: 3 });
  });

  test('is refused if it stores that field, although initial no longer has it', async () => {
    const cluster = await started(shop({ total: 0 }), raft, ['a']);
    await cluster.deploy(reading((state) => ({ limit: state.limit }), {}));
    expect(cluster.get('a').status().failedUpgrade?.problem).toMatch(/reads state\.limit.*leaves state\.left\.limit undefined/u);
  });

  test.each([
    ['has the same fallback', reading((state) => state.limit ?? 3), []],
    ['only counts the keys', reading((state) => Object.keys(state).length + (state.limit ? 0 : 0)), []],
    ['has its own fallback', reading((state) => state.limit ?? 3, {}), [expect.stringContaining('reads state.limit')]],
    ['tests for the field', reading((state) => ('limit' in state ? state.limit : 3), {}), []],
  ])('passes if it %s', async (_, next, warnings) => {
    const cluster = await started(shop({ total: 0 }), raft, ['a']);
    await cluster.deploy(next);
    expect([cluster.versions(), cluster.warnings]).toEqual([[2], warnings]);
  });
});

describe('an initialVersion that was not raised for a second migration', () => {
  const second = (initial, step) =>
    shop(initial, { version: 3, initialVersion: 2, upgrade: (state, version) => void (version === 3 && step(state)) });
  const atTwo = () => started(shop({ total: 0, lease: 30 }, { version: 2, initialVersion: 2 }), raft, ['a']);

  test('is refused, and loses no renamed value', async () => {
    const cluster = await atTwo();
    await cluster.deploy(second({ count: 0, lease: 30 }, rename('total', 'count')));
    expect([await local(cluster, 'a'), cluster.errors]).toEqual([
      { total: 1, lease: 30 },
      [expect.stringContaining('Set initialVersion: 3')],
    ]);
  });

  test('is believed if the step leaves the removed field alone', async () => {
    const cluster = await atTwo();
    await cluster.deploy(second({ total: 0, bonus: 5 }, (state) => (state.paid = state.bonus)));
    expect([await local(cluster, 'a'), cluster.warnings]).toEqual([{ total: 1, lease: 30, bonus: 5, paid: 5 }, []]);
  });
});
