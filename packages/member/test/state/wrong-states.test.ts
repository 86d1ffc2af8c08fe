import { describe, expect, test } from 'vitest';
import { type Add, collect, counter, type Counter, protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

const edited = { ...counter, apply: (state: Counter, { add = 0 }: Add) => (state.total += 2 * add) };

/** The member a leads, and all have compared a total of 5. */
async function started(options: object = {}, names = ['a', 'b', 'c']): Promise<Deployed> {
  const cluster = await new Deployed(options, names).start();
  await cluster.lead('a');
  await cluster.execute('a', { add: 5 });
  await cluster.advance(3000);
  return cluster;
}

/** Damages states, and lets the next comparison find that. */
async function damage(cluster: Deployed, totals: Record<string, number>): Promise<void> {
  for (const [name, total] of Object.entries(totals)) cluster.liveState(name).total = total;
  await cluster.execute('a', { other: 1 });
  await cluster.advance(3000);
}

function totals(cluster: Deployed, consistency = 'linearizable') {
  const read = (member) => member.read(({ total }) => total, { consistency }).catch(({ code }) => code);
  const sorted = [...cluster.members].toSorted(([a], [b]) => a.localeCompare(b));
  return cluster.world.run(Promise.all(sorted.map(([, member]) => read(member))));
}

async function crashInto(cluster: Deployed, state: object, names: string): Promise<void> {
  for (const name of names) cluster.crash(name);
  await cluster.world.run(Promise.all(names.split('').map((name) => cluster.opening(name, { state }))));
}

const refused = 'E_NOT_READY';

describe.each(protocols)('over %s', (_, core) => {
  test('an outvoted leader hands over, answers only local reads, and still makes a quorum', async () => {
    const cluster = await started({ core: core() });
    await damage(cluster, { a: 9 });
    const a = cluster.get('a');
    expect(a.status()).toMatchObject({ ready: false, stateProblem: expect.stringContaining('imposeState') });
    expect([await totals(cluster), await totals(cluster, 'session'), await totals(cluster, 'local')]).toEqual([
      [refused, 5, 5],
      [refused, 5, 5],
      [9, 5, 5],
    ]);
    for (const call of [() => a.ready({ timeoutMs: 500 }), () => a.execute({ add: 1 }), () => a.snapshot()])
      await expect(cluster.world.run(call())).rejects.toMatchObject({ code: refused, outcome: 'not-applied' });
    await expect(cluster.lead('a')).rejects.toThrow(/the state of a is wrong/u);
    cluster.crash('c');
    await cluster.advance(8000);
    expect([await cluster.send('b', { add: 1 }), cluster.get('b').status().ready]).toEqual([6, true]);
  });

  test.each(['imposeState', 'removeMember'])(
    'two members that differ serve nothing until %s, also after restarts',
    async (end) => {
      const cluster = await started({ core: core() }, ['a', 'b']);
      await cluster.deploy(edited, ['b']);
      await cluster.execute('a', { add: 1 });
      await cluster.advance(3000);
      expect(await totals(cluster)).toEqual([refused, refused]);
      await cluster.close('a', 'b');
      expect((await cluster.open('a')).status().stateProblem).toBeDefined();
      await cluster.open('b', { state: edited });
      await cluster.advance(5000);
      expect(await totals(cluster)).toEqual([refused, refused]);
      const a = cluster.get('a');
      await cluster.world.run(end === 'imposeState' ? a.imposeState() : a.removeMember('b'));
      expect(await cluster.send('a', { other: 1 })).toBe(6);
    },
  );

  test('members that all replay through edited code agree in vain, until the earlier code is back', async () => {
    const cluster = await started({ core: core() });
    await crashInto(cluster, edited, 'abc');
    await cluster.advance(8000);
    expect([await totals(cluster), await totals(cluster, 'local')]).toEqual([times(3, refused), times(3, 10)]);
    await cluster.close('a', 'b', 'c');
    await cluster.start();
    expect(await totals(cluster)).toEqual(times(3, 5));
  });

  test('two members that replay through edited code do not outvote the third', async () => {
    const cluster = await started({ core: core() });
    await crashInto(cluster, edited, 'ab');
    await cluster.advance(8000);
    expect(await totals(cluster)).toEqual([refused, refused, 5]);
    await cluster.world.run(cluster.get('c').imposeState());
    await crashInto(cluster, edited, 'abc');
    expect(await totals(cluster)).toEqual(times(3, 5));
  });

  test('a lone member refuses what a replay has changed, until imposeState accepts it', async () => {
    const cluster = await started({ core: core() }, ['a']);
    await cluster.execute('a', { add: 1 }, { add: 1 });
    await cluster.advance(700);
    await crashInto(cluster, edited, 'a');
    await cluster.advance(1000);
    expect(await totals(cluster)).toEqual([refused]);
    expect(cluster.get('a').status()).toMatchObject({ divergence: { sides: [['a']] }, differing: [expect.any(Number)] });
    await crashInto(cluster, counter, 'a');
    expect(await totals(cluster)).toEqual([7]);
    await crashInto(cluster, edited, 'a');
    await cluster.world.run(cluster.get('a').imposeState());
    await crashInto(cluster, edited, 'a');
    expect(await totals(cluster)).toEqual([14]);
  });
});

test('a missing hash stops nobody, and three that differ stop all', async () => {
  const cluster = await started();
  cluster.isolate('c');
  cluster.liveState('c').total = 8;
  await damage(cluster, { b: 7 });
  await cluster.advance(8000);
  expect(await cluster.send('b', {})).toBe(7);
  cluster.isolate('c', 'heal');
  await cluster.advance(8000);
  expect(await totals(cluster)).toEqual(times(3, refused));
});

test('the earlier code ends the verdict of an outvoted member, which has kept its log', async () => {
  const cluster = await started({ snapshotCount: 5, limits: { snapshotGrowthBytes: 1 } });
  await cluster.deploy(edited, ['c']);
  await cluster.execute('a', { add: 1 });
  await cluster.advance(3000);
  await cluster.execute('a', ...times(20, { add: 1 }));
  await cluster.close('c');
  expect((await cluster.open('c', { state: edited })).status().stateProblem).toContain('replaying its log');
  await cluster.deploy(counter, ['c']);
  expect(await totals(cluster)).toEqual(times(3, 26));
});

test('a member that catches up through edited code is no better than those that have noticed the edit', async () => {
  const cluster = await started();
  await cluster.close('c');
  await cluster.execute('a', { add: 1 });
  await cluster.advance(3000);
  for (const name of 'ab') await cluster.world.run(cluster.get(name).snapshot());
  await cluster.open('c');
  await cluster.advance(3000);
  await cluster.close('c');
  await cluster.execute('a', { add: 1 });
  await cluster.advance(3000);
  await crashInto(cluster, edited, 'ab');
  await cluster.open('c', { state: edited });
  await cluster.advance(8000);
  expect([await totals(cluster), await totals(cluster, 'local')]).toEqual([times(3, refused), times(3, 8)]);
});

test('a wrong state reaches no watcher, and clients go on at other members', async () => {
  const cluster = await started();
  const client = cluster.connect(['a', 'b', 'c']);
  const [own, remote] = [cluster.get('a'), client].map((one) => collect(one.watch(({ total }) => total)));
  const events = collect(cluster.get('a').events());
  await cluster.advance(100);
  await damage(cluster, { a: 9 });
  [own.items.length, remote.items.length] = [0, 0];
  await cluster.execute(client, { add: 1 });
  await cluster.advance(3000);
  expect([own.items, remote.items, events]).toMatchObject([[], [6], { items: [], end: { code: 'E_COMPACTED' } }]);
  await cluster.world.run(cluster.get('b').imposeState());
  await cluster.advance(100);
  expect(own.items).toEqual([6]);
});

test.each(['imposeState', 'agreement'])(
  'subscribers hear of one gap when %s ends the verdict, and can read again',
  async (end) => {
    const cluster = await started();
    const [c, heard] = [cluster.get('c'), []];
    await damage(cluster, { c: 9 });
    const readAgain = () => void c.read(({ total }) => heard.push(`read ${total}`));
    c.subscribe((events) => heard.push(events.length), readAgain);
    await cluster.execute('a', { add: 1 }, { add: 1 });
    await cluster.advance(3000);
    expect(heard).toEqual([]);
    if (end === 'agreement') await damage(cluster, { c: 7 });
    else await cluster.world.run(cluster.get('a').imposeState());
    await cluster.advance(100);
    expect(heard).toEqual(['read 7']);
  },
);

test('a new client leaves a wrong member, and says so if all refuse', async () => {
  const cluster = await started();
  await damage(cluster, { c: 9 });
  expect(await cluster.world.run(cluster.connect(['c', 'b']).execute({ add: 1 }))).toBe(6);
  const client = cluster.connect(['c']);
  expect(() => client.close({ timeoutMs: 5 })).toThrow(/unknown option timeoutMs/u);
  await expect(cluster.world.run(client.execute({ add: 1 }))).rejects.toMatchObject({ outcome: 'not-applied' });
  for (const reader of [client, cluster.connect(['c'])])
    await expect(cluster.world.run(reader.read(({ total }) => total))).rejects.toThrow(/was not ready/u);
});

test('members that differ do not agree on a third state by replaying through a fix', async () => {
  let draws = 0;
  const cluster = await new Deployed({ state: { ...counter, apply: (state) => (state.total = ++draws) } }).start();
  await cluster.execute('a', { add: 50 });
  await cluster.advance(4000);
  await cluster.close('a', 'b', 'c');
  await cluster.start(() => ({ state: counter }));
  await cluster.advance(5000);
  expect([await totals(cluster), await totals(cluster, 'local')]).toEqual([times(3, refused), times(3, 50)]);
});

test('the earlier code ends a difference between two members', async () => {
  const cluster = await started({}, ['a', 'b']);
  await cluster.deploy(edited, ['b']);
  await cluster.execute('a', { add: 1 });
  await cluster.advance(3000);
  await cluster.deploy(counter, ['b']);
  expect(await totals(cluster)).toEqual([6, 6]);
});

test('a client learns that its command was not applied under a used id, although its first attempt was lost', async () => {
  const cluster = await started();
  const client = cluster.connect(['a', 'b', 'c']);
  await cluster.world.run(client.execute({ add: 1 }, { id: 'once' }));
  const call = client.execute({ add: 2 }, { id: 'once', timeoutMs: 20_000 });
  cluster.crash('a');
  await expect(cluster.world.run(call)).rejects.toMatchObject({ code: 'E_ID_USED', outcome: 'not-applied' });
});

test('a wrong member does not answer the repetition of a command from its own replies', async () => {
  const cluster = await started();
  cluster.liveState('c').total = 9;
  const pay = (name: string) => cluster.world.run(cluster.get(name).execute({ add: 1 }, { id: 'once' }));
  expect(await pay('a')).toBe(6);
  await cluster.advance(3000);
  await expect(pay('c')).rejects.toMatchObject({ code: refused });
});

test('the stored hash survives a change of protocol', async () => {
  const [, [, other]] = protocols;
  const cluster = await started({ protocols: [other()] }, ['a']);
  await cluster.world.run(cluster.get('a').changeProtocol(other().protocol));
  await cluster.execute('a', { add: 1 });
  await cluster.advance(1000);
  await crashInto(cluster, edited, 'a');
  expect(await totals(cluster)).toEqual([refused]);
  await crashInto(cluster, counter, 'a');
  expect(await totals(cluster)).toEqual([6]);
});
