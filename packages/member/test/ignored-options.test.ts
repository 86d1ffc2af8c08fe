import type { ReplicaEvent } from '@quorate/replica';
import { expect, test, vi } from 'vitest';
import { reportIgnoredOptions } from '../src/options/ignored-options.ts';
import { Cluster } from './fixtures/cluster.ts';

test.each([{ after: 0 }, { after: 1, consistency: 'session' }])('events and watch refuse %o', async (options: object) => {
  const member = (await new Cluster({}, ['a']).start()).get('a');
  expect(() => member.events(options)).toThrow(/^after must be the "position"/u);
  expect(() => member.watch((state) => state, options)).toThrow(/unknown option.* "?after/u);
});

const refusal = (text: string): object => ({
  code: 'E_USAGE',
  outcome: 'not-applied',
  message: expect.stringContaining(text) as string,
});

test('a command with an unknown option is rejected, and is not applied', async () => {
  const cluster = await new Cluster({}, ['a']).start();
  const [member, client] = [cluster.get('a'), cluster.connect(['a'])];
  const options: object = { idempotencyKey: 'order-17' };
  const text = 'unknown option idempotencyKey (allowed: timeoutMs, signal, id), perhaps meant to be id.';
  for (const caller of [member, client]) {
    await expect(cluster.world.run(caller.execute({ add: 1 }, options))).rejects.toMatchObject(refusal(text));
    await expect(cluster.world.run(caller.execute({ add: 1 }, { ...options, id: 'a' }))).rejects.toMatchObject(refusal(text));
  }
  const task = member.whileLeader(({ execute }) => execute({ add: 1 }, options));
  await expect(cluster.world.run(task)).rejects.toMatchObject(refusal(text));
  expect(await cluster.world.run(client.execute({ add: 1 }, { idempotencyKey: undefined } as object))).toBe(1);
});

test('every call refuses an unknown option, and names the nearest one', async () => {
  const cluster = await new Cluster({}, ['a']).start();
  const [member, client] = [cluster.get('a'), cluster.connect(['a'])];
  const options: object = { sigal: new AbortController().signal };
  const expected = refusal('perhaps meant to be signal');
  const calls = [
    () => member.read((state) => state, options),
    () => client.read((state) => state, options),
    () => member.ready(options),
    () => member.peers(options),
    () => member.snapshot(options),
    () => member.imposeState(options),
    () => member.changeProtocol('zab', options),
    () => member.transferLeadership(undefined, options),
    () => member.listMembers(options),
    () => member.removeMember('a', options),
    () => member.addMember({ name: 'b', peerUrls: ['memory://b'] }, options),
  ];
  for (const call of calls) await expect(cluster.world.run<unknown>(call())).rejects.toMatchObject(expected);
  for (const caller of [member, client]) {
    expect(() => caller.events(options)).toThrow(expect.objectContaining(expected));
    expect(() => caller.watch((state) => state, options)).toThrow(expect.objectContaining(expected));
  }
});

test('a signal in place of the options is refused', async () => {
  const member = (await new Cluster({}, ['a']).start()).get('a');
  await expect(member.execute({ add: 1 }, AbortSignal.abort() as object)).rejects.toMatchObject(refusal('unknown option'));
});

test('close refuses an unknown option, but may be the listener of an event', async () => {
  const cluster = await new Cluster({}, ['a']).start();
  const member = cluster.get('a');
  expect(() => member.close({ timeout: 5 } as object)).toThrow('perhaps meant to be timeoutMs');
  await cluster.execute('a', { add: 1 });
  for (const given of [new Event('close'), { port: 80, listen() {} }]) await cluster.world.run(member.close(given as object));
  expect(member.status().state).toBe('stopped');
});

test.each(['endpoints', 'codec'])('connect refuses the option %s of createClient', (name) => {
  expect(() => new Cluster().connect(['a'], { [name]: [] })).toThrow(`connect has no option "${name}"`);
});

test('a member logs the options that have no effect', async () => {
  const onEvent = vi.fn<(event: ReplicaEvent) => void>();
  await new Cluster({ healAfterMs: 1000, onEvent }, ['a']).start();
  const text = 'ignored: the option "healAfterMs", because the option "standbys" is not set';
  expect(onEvent).toHaveBeenCalledWith(expect.objectContaining({ level: 'warn', text }));
});

test.each([
  ['directory', { storage: {} }, {}],
  ['scrubIntervalMs', { storage: {} }, { storage: { scrub() {} } }],
  ['clientGuard', {}, { clientUrl: 'url' }],
  ['healAfterMs', {}, { standbys: ['d'] }],
  ['healAfterMs', {}, { machines: {} }],
  ['joinTimeoutMs', {}, { join: 'url' }],
  ['joinTransport', {}, { existing: true }],
  ['join', { forceNewCluster: true }, {}],
])('%s is ignored beside %o, but not beside %o', (name, ignoring, using) => {
  const onEvent = vi.fn<(event: ReplicaEvent) => void>();
  reportIgnoredOptions({ [name]: 1, ...using, onEvent });
  expect(onEvent).not.toHaveBeenCalled();
  reportIgnoredOptions({ [name]: 1, ...ignoring, onEvent });
  expect(onEvent.mock.calls).toMatchObject([[{ text: expect.stringContaining(`"${name}", because`) as string }]]);
});
