import { describe, expect, it } from 'vitest';
import { tryUpgrade } from '../../src/state/upgrades/try-upgrade.ts';
import { protocols, times } from '../fixtures/cluster.ts';
import { Deployed } from '../fixtures/deploys.ts';

interface User {
  email: string | null;
}
const first = { name: 'user', initial: { email: 'A' }, apply: (state: User, { email }: User) => void (state.email = email) };
const broken = { ...first, version: 2, upgrade: (state: User) => (state.email = (state.email as string).toLowerCase()) };
const repaired = { ...broken, upgrade: (state: User) => (state.email ??= 'none') };

describe.each(protocols)('an upgrade that fails on %s', (_, core) => {
  async function failed(): Promise<Deployed> {
    const cluster = await new Deployed({ core: core(), state: first }).start();
    await cluster.send('a', { email: null });
    await cluster.deploy(broken);
    return cluster;
  }

  it('leaves a cluster that serves, says why once, and can be rolled back', async () => {
    const cluster = await failed();
    const [leader] = await cluster.roles();
    const problem = expect.stringContaining('upgrade(state, 2) threw TypeError');
    expect(cluster.get(leader).status().failedUpgrade).toMatchObject({ version: 2, problem });
    await cluster.send('b', { email: null });
    await cluster.advance(20_000);
    expect(cluster.errors).toEqual(times(3, problem));
    await cluster.deploy(first);
    expect(await cluster.states()).toEqual(times(3, { email: null }));
  });

  it('is activated only once every member has the repaired code', async () => {
    const cluster = await failed();
    await cluster.deploy(repaired, ['a', 'b']);
    await cluster.lead('a');
    await cluster.advance(10_000);
    expect(cluster.versions()).toEqual([1, 1, 1]);
    expect(cluster.get('a').status().failedUpgrade?.member).toBe('c');
    await cluster.deploy(repaired, ['c']);
    expect(await cluster.states()).toEqual(times(3, { email: 'none' }));
    expect(cluster.get('a').status().failedUpgrade).toBeUndefined();
  });

  it('is tried again after a command', async () => {
    const cluster = await failed();
    await cluster.send('a', { email: 'B' });
    await cluster.advance(500);
    expect(cluster.versions()).toEqual([1, 1, 1]);
    await cluster.advance(5100);
    expect(await cluster.states()).toEqual(times(3, { email: 'b' }));
  });

  it.each([1, 2, 3])('stops nobody if the bad record is sent during trial %i', async (during) => {
    const cluster = await new Deployed({ core: core(), state: first }).start();
    await cluster.send('a', { email: 'A' });
    const sent: Promise<unknown>[] = [];
    let trials = 0;
    const upgrade = (state: User): void => {
      broken.upgrade(state);
      if (++trials === during) for (const member of cluster.members.values()) sent.push(member.execute({ email: null } as never));
    };
    await cluster.deploy({ ...broken, upgrade });
    expect(await cluster.world.run(Promise.all(sent))).toHaveLength(3);
    expect(await cluster.states()).toEqual(times(3, { email: null }));
    expect(cluster.versions()).toEqual(times(3, during === 3 ? 2 : 1));
  });

  it('is tried last on the very state that is upgraded, while a follower keeps sending', async () => {
    const cluster = await new Deployed({ core: core(), state: first }).start();
    const seen: unknown[] = [];
    const state = { ...broken, upgrade: ({ email }: User) => seen.push(email) };
    await cluster.deploy(state, ['a', 'b']);
    await cluster.lead('a');
    await cluster.send('a', { email: 'A' });
    await cluster.close('c');
    await cluster.open('c', { state });
    await cluster.world.until(() => seen.length > 0);
    const sent: Promise<unknown>[] = [];
    for (let i = 0; i < 100; i++, await cluster.advance(0.05)) sent.push(cluster.get('b').execute({ email: `${i}` } as never));
    await cluster.world.run(Promise.all(sent));
    // After the followers' first trials come the leader's two, the followers' second ones if the state has changed, and the upgrades.
    expect([5, 7].map((count) => times(count, seen[2]))).toContainEqual(seen.slice(2));
  });

  it('lets a new cluster serve', async () => {
    const cluster = await new Deployed({ core: core(), state: { ...broken, initial: { email: null } } }).start();
    await cluster.send('a', { email: null });
    expect(cluster.versions()).toEqual([1, 1, 1]);
    expect(cluster.errors[0]).toContain('version 2 of user is not activated');
  });
});

describe('a trial', () => {
  const create = () => ({
    list: [{ n: 1 }],
    fixed: Object.freeze({}),
    bare: Object.create(null) as object,
    more: null as unknown,
  });
  type State = ReturnType<typeof create>;
  function problemOf(upgrade: (state: State, version: number) => unknown, more: () => unknown = () => null): string | undefined {
    const state = { ...create(), more: more() };
    const steps = tryUpgrade({ definition: { upgrade }, state, from: 1, to: 3 });
    let step = steps.next();
    while (step.done !== true) step = steps.next();
    expect(state).toEqual({ ...create(), more: more() });
    return step.value.problem;
  }

  it.each<[string, Parameters<typeof problemOf>[0]]>([
    ['2) returned a new state', (state) => ({ ...state, added: 1 })],
    ['2) returned a promise', () => Promise.reject(new Error('later'))],
    ['3) threw SyntaxError', (_, version) => version === 3 && JSON.parse('')],
    ['2) threw TypeError', (state) => Object.assign(state.fixed, { added: 1 })],
    ['2) threw TypeError', (state) => state.bare.valueOf()],
    ['state.more is a Map', (state) => void (state.more = new Map())],
  ])('finds that %s', (text, upgrade) => expect(problemOf(upgrade)).toContain(text));

  it.each<Parameters<typeof problemOf>[0]>([
    (state) => (state.more = {}),
    (state) => Object.assign(state, { more: 1 }),
    (state) => state.list.pop(),
    (state) => state.list.map((item) => ++item.n),
  ])('takes no accidental result for a new state (%#)', (upgrade) => expect(problemOf(upgrade)).toBeUndefined());

  it('does not blame the upgrade for an invalid value that was there before', () => {
    expect(
      problemOf(
        (state) => (state.more as Date).setTime(5),
        () => new Date(0),
      ),
    ).toBeUndefined();
  });
});

it("a lone voter's second run of an upgrade waits for no other timer", async () => {
  const cluster = await new Deployed({ state: first }, ['a']).start();
  await cluster.send('a', { email: null });
  await cluster.close('a');
  await cluster.world.run((await cluster.open('a', { state: repaired })).ready());
  await cluster.advance(15);
  expect(cluster.versions()).toEqual([2]);
});
