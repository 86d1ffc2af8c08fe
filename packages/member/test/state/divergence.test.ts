import { describe, expect, test } from 'vitest';
import { plainHash } from '../../src/state/plain-hash.ts';
import { plainMachine } from '../../src/state/plain-machine.ts';
import { type Add, Cluster, counter, type Counter, protocols } from '../fixtures/cluster.ts';

const doubling = { ...counter, apply: (state: Counter, { add = 0 }: Add) => (state.total += 2 * add) };
const sidesOf = ({ members }: Cluster) => [...members.values()].map((member) => member.status().divergence?.sides);
const totalsOf = ({ members, world }: Cluster, consistency: 'linearizable' | 'local' = 'linearizable') =>
  world.run(Promise.all([...members.values()].map((member) => member.read(({ total }) => total, { consistency }))));
const thrice = <T>(value: T): T[] => [value, value, value];

/** Returns an idle cluster in which c has 10 and the others 5, although all run the same code now. */
async function diverged(options: object = {}): Promise<Cluster> {
  const cluster = await new Cluster(options).start();
  await cluster.execute('c', { add: 5 });
  await cluster.world.advance(5000);
  cluster.liveState('c')['total'] = 10;
  await cluster.world.run(cluster.get('c').snapshot());
  cluster.crash('c');
  await cluster.open('c');
  await cluster.world.until(() => !sidesOf(cluster).includes(undefined));
  return cluster;
}

describe.each(protocols)('over %s', (_name, core) => {
  test('a replay through changed code is reported once by each member of an idle cluster', async () => {
    const cluster = await new Cluster({ core: core() }).start();
    await cluster.execute('a', { add: 5 });
    await cluster.world.advance(5000);
    expect(cluster.errors).toEqual([]);
    cluster.crash('c');
    await cluster.open('c', { state: doubling });
    await cluster.world.advance(5000);
    expect(sidesOf(cluster)).toEqual(thrice([['a', 'b'], ['c']]));
    expect(['a', 'c'].map((name) => cluster.get(name).status().differing.length)).toEqual([1, 2]);
    await cluster.execute('b', { add: 1 });
    await cluster.world.advance(5000);
    expect(cluster.errors).toEqual([
      expect.stringContaining('has not reproduced the state'),
      ...thrice(expect.stringContaining('a, b have one state; c has another')),
    ]);
  });

  test.each([
    ['a', 5],
    ['c', 10],
  ])('all take the state of %s under load, and keep it through a crash', async (source, total) => {
    const cluster = await diverged({ core: core() });
    const load = async (): Promise<void> => {
      for (let i = 0; i < 50; i++) await cluster.get('b').execute({ add: 1 });
    };
    cluster.errors.length = 0;
    await cluster.world.run(Promise.all([load(), cluster.get(source).imposeState()]));
    expect(sidesOf(cluster)).toEqual(thrice(undefined));
    for (const name of 'abc') cluster.crash(name);
    await cluster.start();
    await cluster.world.advance(5000);
    expect([await totalsOf(cluster), cluster.errors]).toEqual([thrice(total + 50), []]);
  });
});

test('a member that is down stays reported, and holds up the repair until it is removed', async () => {
  const cluster = await diverged();
  cluster.crash('c');
  await cluster.world.advance(5000);
  await cluster.execute('a', { add: 1 });
  await cluster.world.advance(5000);
  expect(sidesOf(cluster)).not.toContain(undefined);
  await expect(cluster.world.run(cluster.get('a').imposeState())).rejects.toThrow(/E_UNAVAILABLE: c is not connected/u);
  await cluster.world.run(cluster.get('a').removeMember('c'));
  expect(cluster.get('a').status().divergence).toBeUndefined();
  await cluster.world.run(cluster.get('a').imposeState());
});

test.each([0.3, 0.8, 1.3, 1.8])(
  'the others go on if the source crashes after %d ms, and the call can be repeated',
  async (ms) => {
    const cluster = await diverged();
    const call = cluster.get('c').imposeState();
    await cluster.world.run(Promise.race([call, cluster.world.pause(ms)]));
    cluster.crash('c');
    await cluster.world.advance(4000);
    await cluster.execute('a', { add: 1 });
    await cluster.open('c');
    await cluster.world.advance(2000);
    await cluster.world.run(cluster.get('c').imposeState());
    expect(await totalsOf(cluster)).toEqual(thrice(11));
  },
);

test('two calls at once do not swap the states', async () => {
  const cluster = await diverged();
  const results = await cluster.world.run(Promise.allSettled(['a', 'c'].map((name) => cluster.get(name).imposeState())));
  expect(results).toMatchObject([{ reason: { code: 'E_UNAVAILABLE' } }, { reason: { outcome: 'not-applied' } }]);
  await cluster.execute('a', { add: 1 });
  await cluster.world.advance(100);
  expect(await totalsOf(cluster, 'local')).toEqual([6, 6, 11]);
});

test('an upgrade that differs is reported without a command', async () => {
  const cluster = await new Cluster().start();
  await cluster.execute('a', { add: 5 });
  for (const name of 'abc') {
    await cluster.world.run(cluster.get(name).close());
    // The trials cannot find an upgrade that differs only once it is activated.
    const upgrade = (state: Counter): void =>
      void (state.other = Number(name === 'a' && cluster.get(name).status().machine.versionInForce > 1));
    await cluster.open(name, { state: { ...counter, version: 2, upgrade } });
    await cluster.world.advance(3000);
  }
  expect(sidesOf(cluster)).toEqual(thrice([['a'], ['b', 'c']]));
});

test('a member that has opted out is neither compared nor overwritten', async () => {
  const cluster = await new Cluster().start((name) => (name === 'c' ? { state: { ...doubling, compareStates: false } } : {}));
  await cluster.execute('a', { add: 5 });
  await cluster.world.advance(5000);
  expect(cluster.errors).toEqual([]);
  await expect(cluster.world.run(cluster.get('a').imposeState())).rejects.toThrow(/E_VERSION: c /u);
  await expect(cluster.get('c').imposeState()).rejects.toThrow(/compareStates/u);
});

test("a leader's hash that outlasts the election timeout causes no election, and is rare", async () => {
  const cluster = new Cluster({ state: undefined });
  const slow = { name: '', hashes: 0 };
  const stepsOf = (name: string) => () => {
    if (name !== slow.name) return () => 1;
    slow.hashes += 1;
    let left = 3000;
    return () => ((cluster.world.nowMs += 1), --left === 0 ? 1 : undefined);
  };
  await cluster.start((name) => ({ stateMachine: { ...plainMachine(counter), stateHashInSteps: stepsOf(name) } }));
  [slow.name] = await cluster.roles();
  const { role } = cluster.get(slow.name).status();
  for (let i = 0; i < 30; i++) {
    await cluster.execute(slow.name, new TextEncoder().encode('{}') as Add);
    await cluster.world.advance(10_000);
  }
  // The first one might have been a stall.
  expect(slow.hashes).toBe(2);
  expect(cluster.get(slow.name).status().role).toMatchObject({ role: 'leader', epoch: role?.epoch });
});

test.each([
  [['a'], true],
  [['a', 'b', 'c'], false],
])('with the members %j, one whose hash blocks goes on hashing: %s', async (names, goesOn) => {
  const cluster = new Cluster({ state: undefined }, names);
  let hashes = 0;
  const blocking = () => () => ((cluster.world.nowMs += 600), (hashes += 1), 1);
  await cluster.start((name) => ({
    stateMachine: { ...plainMachine(counter), stateHashInSteps: name === 'a' ? blocking : () => () => 1 },
  }));
  for (let i = 0; i < 4; i++) {
    await cluster.roles();
    await cluster.execute('a', new TextEncoder().encode('{}') as Add);
    await cluster.world.advance(80_000);
  }
  expect(hashes > 2).toBe(goesOn);
});

test('the hash tells apart what JSON does, except for the order of keys', () => {
  const hash = (state: object) => plainHash(state)();
  const leaves = [0, 1, 0.5, 2 ** 53, '', '1', true, false, null, [], {}, [[]]];
  const states = leaves.flatMap((a) => leaves.flatMap((b) => [{ a, b }, [a, b], { a: { a }, b }]));
  expect(new Set(states.map(hash)).size).toBe(states.length);
  expect(hash({ a: -0, b: ['é'], c: undefined })).toBe(hash({ b: ['é'], a: 0 }));
  expect(hash({ leaves })).toMatchInlineSnapshot(`2257864835`);
  expect(hash(Array.from({ length: 10_000 }, () => 0))).toBeUndefined();
});

test('the states are compared again right after a repair', async () => {
  let hashes = 0;
  const counting = () => {
    const machine = plainMachine(counter);
    return { state: undefined, stateMachine: { ...machine, stateHashInSteps: () => (hashes++, plainHash(machine.state())) } };
  };
  const cluster = await new Cluster().start(counting);
  await cluster.world.advance(10_000);
  hashes = 0;
  await cluster.world.run(cluster.get('a').imposeState());
  await cluster.world.advance(500);
  expect(hashes).toBeGreaterThanOrEqual(3);
});
