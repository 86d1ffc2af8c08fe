import { beforeAll, describe, expect, test } from 'vitest';
import { raft } from '../../raft/src/index.ts';
import { isRefused } from '../src/index.ts';
import { resolveShardNodeOptions } from '../src/api/open-node.ts';
import { account, all, keyAt, scripted, startBank } from './support/cluster.ts';

const bytes = (...values: number[]) => Uint8Array.from(values);
const log = {
  encoding: 'bytes',
  apply: (record = bytes(), command, { key }) =>
    command.length === 0 ? { refuse: key } : { record: bytes(...record, ...command), reply: command },
};
const large = { encoding: 'bytes', apply: () => ({ record: new Uint8Array(1024 * 1024) }) };

const broken = {
  apply: (_record, how) => {
    if (how === 'rejects') return Promise.reject(new Error('late'));
    throw how === 'throws an error' ? new Error('no') : Object.create(null);
  },
};

let cluster, node, accounts, things;
const run = (promise) => cluster.run(promise);
const failure = (promise) =>
  run(
    promise.then(
      () => 'succeeded',
      (error) => error,
    ),
  );

beforeAll(async () => {
  ({ cluster, node, accounts } = await startBank(12, {
    nodes: { n1: {} },
    options: { records: { account, scripted, log, large, broken } },
  }));
  things = await run(node.createSpace('things', { records: 'scripted' }));
});

describe('records', () => {
  test('are created, read, left alone and deleted, and their versions only rise', async () => {
    expect(await run(things.read('a'))).toEqual({ record: undefined, version: 0 });
    expect(await run(things.execute('a', { record: null, reply: [1] }, { ifVersion: 0 }))).toEqual([1]);
    const { version } = await run(things.read('a'));
    await run(things.execute('a', { reply: 'only looking' }));
    expect(await run(things.read('a', { consistency: 'local' }))).toEqual({ record: null, version });
    await run(things.execute('a', { delete: true }, { ifVersion: version }));
    await run(things.execute('a', { record: 'again' }, { ifVersion: 0 }));
    expect((await run(things.read('a'))).version).toBeGreaterThan(version);
  });

  test('in bytes have keys, replies and reasons in bytes', async () => {
    const logs = await run(node.createSpace('logs', { records: 'log' }));
    for (const key of [bytes(255, 0), bytes(), bytes(255), bytes(255)])
      expect(await run(logs.execute(key, bytes(7)))).toEqual(bytes(7));
    const found = await run(all(logs.scan({ prefix: bytes(255) })));
    expect(found.map(({ key, record }) => [key, record])).toEqual([
      [bytes(255), bytes(7, 7)],
      [bytes(255, 0), bytes(7)],
    ]);
    expect((await failure(logs.execute(bytes(3), bytes()))).refusals[0].reason).toEqual(bytes(3));
  });

  test('with text keys are ordered by code point', async () => {
    const keys = ['u/a', 'u/é', 'u/\uFEFF', 'u/\uFFFD', 'u/😀'];
    await run(node.transact(keys.toReversed().map((key) => things.step(key, { record: key }))));
    expect((await run(all(things.scan({ prefix: 'u/' })))).map(({ key }) => key)).toEqual(keys);
  });
});

test.each([
  [{}, [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11]],
  [{ start: keyAt(2), end: keyAt(9), reverse: true }, [8, 7, 6, 5, 4, 3, 2]],
  [{ start: `${keyAt(2)}\0`, limit: 5, consistency: 'local' }, [3, 4, 5, 6, 7]],
  [{ prefix: 'k00', start: keyAt(7), reverse: true, limit: 9 }, [9, 8, 7]],
  [{ start: 'z', end: 'a' }, []],
  [{ limit: 0 }, []],
])('a scan with %j crosses partitions', async (options, expected) => {
  expect((await run(all(accounts.scan(options)))).map(({ key }) => key)).toEqual(expected.map(keyAt));
});

describe('a transaction', () => {
  test('spans spaces, and returns its results in the order of its steps', async () => {
    const steps = [accounts.step(keyAt(11), 5), things.key('none'), accounts.step(keyAt(0), -5), things.step('t', { record: 1 })];
    expect(await run(node.transact(steps))).toEqual([105, { record: undefined, version: 0 }, 95, undefined]);
    expect(await run(node.readTogether([things.key('t'), accounts.key(keyAt(0))]))).toMatchObject([
      { record: 1 },
      { record: 95 },
    ]);
    expect([await node.transact([]), await node.readTogether([])]).toEqual([[], []]);
  });

  test('reports every refusal, and changes nothing', async () => {
    const steps = [
      accounts.step(keyAt(10), -101),
      accounts.step(keyAt(5), 1),
      things.key('none', { ifVersion: 3 }),
      accounts.step(keyAt(1), -200),
    ];
    const error = await failure(node.transact(steps));
    expect([isRefused(error), error.outcome, error.message]).toEqual([
      true,
      'not-applied',
      'E_REFUSED: the command for the key "k010" of "accounts" was refused: overdrawn.',
    ]);
    expect(error.refusals.map(({ step, cause, reason }) => [step, cause, reason])).toEqual([
      [0, 'refused', 'overdrawn'],
      [2, 'version', undefined],
      [3, 'refused', 'overdrawn'],
    ]);
    expect((await run(accounts.read(keyAt(5)))).record).toBe(100);
  });

  test.each([
    [7, /apply returned a number.*must return an object/u],
    [{ balance: 1 }, /apply returned the field balance/u],
    [{ record: 1, delete: true }, /both record and delete/u],
  ])('fails whole if a function returns %j', async (result, text) => {
    const error = await failure(node.transact([accounts.step(keyAt(6), 1), things.step('bad', result)]));
    expect(error).toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'not-applied', message: expect.stringMatching(text) });
    expect((await run(accounts.read(keyAt(6)))).record).toBe(100);
  });
});

test.each([
  ['a key of another type', () => things.read(5), /E_USAGE.*key must be a string/u],
  ['half a character', () => things.read('\uD83D'), /E_USAGE.*surrogate/u],
  ['a long key', () => things.read('é'.repeat(8193)), /E_TOO_LARGE.*16384/u],
  ['a command that is no JSON', () => things.execute('a', { record: new Date(0) }), /E_USAGE.*Date/u],
  ['a misspelt option', () => things.execute('a', {}, { version: 1 }), /E_USAGE.*unknown option version/u],
  ['a negative version', () => things.execute('a', {}, { ifVersion: -1 }), /E_USAGE.*ifVersion/u],
  ['a version of null', () => things.execute('a', {}, { ifVersion: null }), /E_USAGE.*ifVersion/u],
  ['a misspelt scan', () => all(things.scan({ from: 'a' })), /E_USAGE.*unknown option from/u],
  ['a key twice', () => node.transact([things.key('a'), things.step('a', {})]), /E_USAGE.*two steps have the key "a"/u],
  ['something that is no step', () => node.transact([{ key: 'a' }]), /E_USAGE.*step 0/u],
  ['a write in readTogether', () => node.readTogether([things.step('a', {})]), /E_USAGE.*transact/u],
  ['too many steps', () => node.transact(Array.from({ length: 10_001 })), /E_TOO_LARGE.*10000/u],
  ['a large record', () => things.execute('a', { record: 'x'.repeat(1024 * 1024) }), /E_TOO_LARGE.*1048578 bytes/u],
  [
    'a large call',
    () => node.transact(['a', 'b', 'c'].map((key) => things.step(key, { record: 'x'.repeat(700_000) }))),
    /E_TOO_LARGE.*commandBytes/u,
  ],
  ['an unknown kind', () => node.createSpace('x', { records: 'nope' }), /E_USAGE.*account, scripted/u],
  ['a name of another kind', () => node.createSpace('things', { records: 'account' }), /E_SPACE_EXISTS/u],
  ['an exclusive creation', () => node.createSpace('things', { records: 'scripted', exclusive: true }), /E_SPACE_EXISTS/u],
  ['opening as another kind', () => node.openSpace('things', { records: 'account' }), /E_USAGE.*has the records scripted/u],
  ['a missing space', () => node.openSpace('x', { records: 'account', consistency: 'local' }), /E_NO_SPACE/u],
  ['an impossible placement', () => things.update({ placement: { replicas: 3 } }), /E_PLACEMENT.*the records "scripted"/u],
  ['a revision among the changes', () => things.update({ settings: 1, ifRevision: 9 }), /E_USAGE.*unknown option ifRevision/u],
  ['a scan after a key', () => all(things.scan({ after: 'a' })), /E_USAGE.*unknown option after.*start/u],
  ['large settings', () => things.update({ settings: 'x'.repeat(70_000) }), /E_TOO_LARGE.*settings/u],
  ['dropping a partition', () => node.dropGroup('partition/1'), /E_USAGE.*break transactions/u],
  ['reviving a partition', () => node.reviveGroup('partition/1'), /E_USAGE.*break transactions/u],
  ['placing a partition', () => node.setPlacement('partition/1', {}), /E_USAGE.*break transactions/u],
  ['a handle of a partition', async () => node.group('partition/1', { machine: 'records/account' }), /E_USAGE.*machine/u],
])('%s is refused', async (_name, call, text) => {
  const { code, message } = await failure(call());
  expect(`${code} ${message}`).toMatch(text);
});

test('readTogether does not find two keys absent of which one always exists', async () => {
  const other = await run(node.createSpace('other', { records: 'scripted' }));
  const moveTo = (space) =>
    node.transact([things, other].map((one) => one.step('ball', one === space ? { record: 1 } : { delete: true })));
  const { client } = cluster.get('n1').shards;
  const read = client.read.bind(client);
  let [queue, reads] = [Promise.resolve(), 0];
  // Just before each of the first four queries, the record moves to the other space.
  client.read = (group, query, until, done) => {
    const away = group === other.info().id ? things : other;
    const before = queue;
    queue = (async () => {
      await before;
      if (reads++ < 4) await moveTo(away);
      done(await new Promise((resolve) => read(group, query, until, resolve)));
    })();
  };
  const found = await run(node.readTogether([things.key('ball'), other.key('ball')]));
  delete client.read;
  expect(found.filter(({ version }) => version > 0)).toHaveLength(1);
});

test.each(['rejects', 'throws an error', 'throws a bare object'])('a function that %s fails only its call', async (how) => {
  const space = await run(node.createSpace('broken', { records: 'broken' }));
  expect(await failure(space.execute('a', how))).toMatchObject({ code: 'E_STATE_MACHINE', outcome: 'not-applied' });
  expect((await run(space.read('a'))).version).toBe(0);
});

test('small commands cannot write without bound', { tags: 'large' }, async () => {
  const blobs = await run(node.createSpace('blobs', { records: 'large' }));
  const steps = Array.from({ length: 10_000 }, (_, i) => blobs.step(bytes(i >> 8, i), bytes()));
  expect(await failure(node.transact(steps))).toMatchObject({ code: 'E_TOO_LARGE', outcome: 'not-applied' });
});

test('settings change by revision, and a handle does not follow its name to a new space', async () => {
  const first = await run(node.createSpace('tables', { records: 'account', settings: { columns: ['a'] } }));
  const created = first.info();
  await run(first.execute('a', 1));
  await run(first.update({ settings: { columns: ['b'] } }, { ifRevision: 1 }));
  expect((await failure(first.update({ settings: null }, { ifRevision: 1 }))).code).toBe('E_CONFLICT');
  expect(first.info()).toMatchObject({ name: 'tables', records: 'account', settings: { columns: ['b'] }, revision: 2 });
  expect(await run(node.listSpaces())).toContain(first.info());
  expect((await failure(node.dropSpace('tables', { ifUnchanged: created }))).code).toBe('E_CONFLICT');
  await run(node.dropSpace('tables', { ifUnchanged: first.info() }));
  const second = await run(node.createSpace('tables', { records: 'account', exclusive: true }));
  expect((await failure(node.dropSpace('tables', { ifUnchanged: created }))).code).toBe('E_CONFLICT');
  expect([(await run(second.read('a'))).version, (await failure(first.execute('a', 1))).code]).toEqual([0, 'E_NO_SPACE']);
});

test('the partitions tile the space, and the metrics count them', async () => {
  const partitions = await run(accounts.partitions());
  expect(partitions.map(({ start }) => start)).toEqual(['', ...partitions.slice(0, -1).map(({ end }) => end)]);
  expect(partitions.map(({ records }) => records)).toEqual([4, 4, 4]);
  expect(partitions[0]).toMatchObject({ leader: 'n1', health: 'ok', isFilling: false, replicas: [{ node: 'n1' }] });
  expect(accounts.ledRanges().toSorted((a, b) => (a.start < b.start ? -1 : 1))).toEqual(
    partitions.map(({ start, end }) => ({ start, end })),
  );
  expect((await run(node.listGroups())).filter(({ space }) => space === 'accounts')).toHaveLength(3);
  expect(node.metrics()).toMatch(/^quorate_node_splits_total [1-9]/mu);
});

test.each([
  [{ records: {} }, /nothing to run.*or records/u],
  [{ records: { a: { aply() {} } } }, /records\.a.*unknown option aply/u],
  [{ records: { a: { apply() {}, encoding: 'json' } } }, /encoding is "json"/u],
  [{ machines: { 'records/a': () => ({}) } }, /reserved for spaces/u],
  [{ records: { account }, partitionBytes: 10 }, /partitionBytes is 10/u],
])('openNode refuses %j', (options, text) => {
  const { core, host, transport, storage } = cluster.get('n1').context.options;
  expect(() =>
    resolveShardNodeOptions({ name: 'n1', members: { n1: 'sim://n1' }, core, host, transport, storage, ...options }),
  ).toThrow(text);
});

test('the default timeouts grow with an election timeout above a second', async () => {
  const { cluster, node, accounts } = await startBank(1, { core: () => raft({ electionTimeoutMs: 3000 }) });
  await cluster.run(node.createGroup('g', { machine: 'counter' }));
  for (const name of ['n2', 'n3']) cluster.crash(name);
  const startMs = cluster.nowMs;
  const calls = [accounts.read('a'), node.group('g', { machine: 'counter' }).execute(1), node.listSpaces()];
  const failedAfter = (call: Promise<unknown>) => call.catch(() => Math.round((cluster.nowMs - startMs) / 5000) * 5);
  expect(await cluster.run(Promise.all(calls.map(failedAfter)))).toEqual([15, 15, 90]);
});
