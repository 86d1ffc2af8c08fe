import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeText } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { afterAll, expect, expectTypeOf, test, vi } from 'vitest';
import { connect, openMember } from '../../src/index.ts';
import type { StateMemberOptions } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';
import { register } from '../fixtures/register-service.ts';
import { visits } from '../fixtures/visits.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-state-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

async function urlsOf(count: number): Promise<readonly string[]> {
  return (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);
}

const core = raft({ electionTimeoutMs: 200, heartbeatMs: 40 });

const counter = {
  name: 'counter',
  initial: { total: 0 },
  apply(state: { total: number }, { add }: { add: number }): number {
    state.total += add;
    return state.total;
  },
};

test('three members and a client share a state of plain data', async () => {
  const [n1 = '', n2 = '', n3 = '', ...clientUrls] = await urlsOf(6);
  const open = (name: string, i: number) =>
    openMember({
      name,
      members: { n1, n2, n3 },
      core,
      clientUrl: clientUrls[i] ?? '',
      directory: join(directory, name),
      state: counter,
    });
  const members = await Promise.all(['n1', 'n2', 'n3'].map(open));
  await Promise.all(members.map((member) => member.execute({ add: 1 }, { timeoutMs: 10_000 })));
  for (const member of members) expect(await member.read((state) => state.total)).toBe(3);
  const client = connect<{ total: number }, { add: number }, number>(clientUrls.join(', '));
  expect(await client.execute({ add: 2 })).toBe(5);
  await members[0]?.close();
  expect(await client.execute({ add: 2 }, { timeoutMs: 10_000 })).toBe(7);
  expect(await client.read((state) => state)).toEqual({ total: 7 });
  await expect(client.execute({ add: Number.NaN })).rejects.toMatchObject({ code: 'E_USAGE', outcome: 'not-applied' });
  await client.close();
  await Promise.all(members.map((member) => member.close()));
});

test('a member restarts from a snapshot, and refuses a different initial state', async () => {
  const [n1 = ''] = await urlsOf(1);
  const options = { name: 'n1', members: { n1 }, directory: join(directory, 'alone'), snapshotCount: 5 };
  const first = await openMember({ ...options, state: counter });
  for (let i = 0; i < 20; i++) await first.execute({ add: 1 });
  await vi.waitFor(() => expect(first.status().snapshot.index).toBeGreaterThan(0));
  await first.close();
  await expect(openMember({ ...options, state: { ...counter, initial: { total: 1 } } })).rejects.toMatchObject({
    code: 'E_SERVICE',
    message: expect.stringContaining(
      'the state machine counter from {"total":0}, but this program runs the state machine counter from {"total":1}',
    ) as unknown,
  });
  const second = await openMember({ ...options, state: counter });
  expect(await second.read(({ total }) => total)).toBe(20);
  await expect(second.read((state) => (state.total = 1))).rejects.toMatchObject({ code: 'E_USAGE' });
  await expect(second.read('total' as never)).rejects.toThrow(/look must be a function, got a string/u);
  await second.close();
});

test('a new version changes the state once all members have it, and not before', async () => {
  const [n1 = '', n2 = ''] = await urlsOf(2);
  const open = (name: string, version: number) =>
    openMember({ name, members: { n1, n2 }, core, directory: join(directory, `visits-${name}`), state: { ...visits, version } });
  let members = await Promise.all([open('n1', 1), open('n2', 1)]);
  await members[0]?.execute({ page: 'start' }, { timeoutMs: 10_000 });
  const restart = async (i: 0 | 1): Promise<void> => {
    await members[i].close();
    members[i] = await open(`n${i + 1}`, 2);
    await members[i].execute({ page: 'start' }, { timeoutMs: 10_000 });
  };
  await restart(0);
  expect(await members[0].read((state) => state)).toEqual({ total: 2 });
  await restart(1);
  await vi.waitFor(() => expect(members.map((member) => member.status().machine.versionInForce)).toEqual([2, 2]), 10_000);
  const before = await members[0].read(({ total }) => total);
  await members[0].execute({ page: 'end' });
  for (const member of members)
    expect(await member.read((state) => state)).toMatchObject({ total: before + 1, byPage: { 'page end': 1 } });
  await Promise.all(members.map((member) => member.close()));
});

test('a member whose apply diverges is reported', async () => {
  const [n1 = '', n2 = '', n3 = ''] = await urlsOf(3);
  const open = (name: string) =>
    openMember({
      name,
      members: { n1, n2, n3 },
      core,
      directory: join(directory, `diverging-${name}`),
      compareStatesEvery: 1,
      onEvent: () => undefined,
      state: { name: 'diverging', initial: { last: 0 }, apply: (state) => void (state.last = name === 'n3' ? 3 : 1) },
    });
  const members = await Promise.all(['n1', 'n2', 'n3'].map(open));
  await members[0]?.execute('draw', { timeoutMs: 10_000 });
  await vi.waitFor(() => expect(members[0]?.status().differing).toHaveLength(1), 10_000);
  await Promise.all(members.map((member) => member.close()));
});

test('without onEvent, a state that cannot be snapshotted causes a process warning', async () => {
  const [n1 = ''] = await urlsOf(1);
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  const member = await openMember({
    name: 'n1',
    members: { n1 },
    directory: join(directory, 'unfit'),
    snapshotCount: 1,
    state: { name: 'log', initial: { last: {} }, apply: (state) => void (state.last = new Date(0)) },
  });
  // Each member waits a little longer than the others before a snapshot: here by one entry, or by none.
  for (let i = 0; i < 2; i++) await expect(member.execute('now')).rejects.toThrow(/After this command state\.last is a Date/u);
  const text = expect.stringMatching(/^E_STATE_MACHINE: snapshot of .* threw: TypeError: state\.last is a Date/u) as string;
  await vi.waitFor(() => expect(warn).toHaveBeenCalledWith(text, 'QuorateWarning'));
  await member.close();
  expect(warn).toHaveBeenLastCalledWith(expect.stringContaining('closes without a snapshot'), 'QuorateWarning');
  warn.mockRestore();
});

test('a bytes client receives replies of many megabytes, and an error for those that are too large', async () => {
  const [n1 = '', clientUrl = ''] = await urlsOf(2);
  const options = { name: 'n1', members: { n1 }, clientUrl, directory: join(directory, 'large') };
  let bytes = 0;
  const stateMachine = { ...register(), query: () => new Uint8Array(bytes) };
  const member = await openMember({ ...options, stateMachine });
  const client = connect([clientUrl], { bytes: true });
  expect(await client.execute(encodeText('value'))).toEqual(encodeText('1'));
  bytes = 16 * 1024 * 1024;
  expect(await client.read(new Uint8Array(0))).toHaveLength(bytes);
  bytes += 1;
  await expect(client.read(new Uint8Array(0))).rejects.toMatchObject({ code: 'E_TOO_LARGE', outcome: 'not-applied' });
  bytes = 1;
  expect(await client.read(new Uint8Array(0))).toHaveLength(1);
  expect(member.status().state).toBe('running');
  await client.close();
  await member.close();
});

test.each<[string, object, RegExp]>([
  [
    'a state machine beside it',
    { stateMachine: register() },
    /stateMachine is an object \(allowed: no value, because the option "state" is set\)/u,
  ],
  ['a list of options', { state: [] }, /state\.name is missing .*; state\.initial is missing .*; state\.apply is missing/u],
  ['a misspelt name', { state: { ...counter, intial: {} } }, /unknown option state\.intial/u],
  ['a number', { state: { ...counter, initial: 0 } }, /initial is 0 \(allowed: an object or a list, such as \{ total: 0 \}\)/u],
  [
    'a Map',
    { state: { ...counter, initial: { all: new Map() } } },
    /state\.initial\.all is a Map \(only JSON values are allowed/u,
  ],
  [
    'an async apply',
    { state: { ...counter, apply: async () => 1 } },
    /state\.apply must be a synchronous function, but is async/u,
  ],
  ['a bad URL for clients', { clientUrl: '127.0.0.1:1' }, /the URL of clientUrl, "127\.0\.0\.1:1", is not a URL/u],
  [
    'a distant URL for clients',
    { clientUrl: 'tcp://10.0.0.1:1' },
    /clientUrl is not a loopback address .*: pass \{ insecure: true \}/u,
  ],
  [
    'two client listeners',
    { clientUrl: 'tcp://127.0.0.1:1', clientTransport: { start() {}, close() {} } },
    /cannot be used together/u,
  ],
])('openMember refuses a state with %s', async (_what, change, text) => {
  const options = { name: 'n1', members: { n1: 'tcp://127.0.0.1:1' }, directory: join(directory, 'never'), state: counter };
  await expect(openMember({ ...options, ...change })).rejects.toThrow(text);
});

test.each<[string, unknown, RegExp]>([
  ['no URL', undefined, /endpoints is missing/u],
  ['an empty list', [], /endpoints is \[\]/u],
  ['one without a port', 'tcp://127.0.0.1', /E_USAGE: connect: the URL "tcp:\/\/127\.0\.0\.1" has no port/u],
  ['an address of HTTP', ['http://127.0.0.1:1'], /has the unsupported scheme http\. Use tcp/u],
  ['one of two that is no text', ['tcp://127.0.0.1:1', 5], /the URL 5 is not a URL/u],
])('connect refuses %s', (_what, urls, text) => {
  expect(() => connect(urls as string)).toThrow(text);
});

test('types follow from the state, the annotated command and the reply', () => {
  const open = () =>
    openMember({
      name: 'n1',
      members: {},
      state: {
        name: 'counter',
        initial: { total: 0 },
        apply(state, command: { readonly add: number }) {
          expectTypeOf(state).toEqualTypeOf<{ total: number }>();
          return { sum: (state.total += command.add) };
        },
      },
    });
  type Opened = Awaited<ReturnType<typeof open>>;
  expectTypeOf<Parameters<Opened['execute']>[0]>().toEqualTypeOf<{ readonly add: number }>();
  expectTypeOf<Awaited<ReturnType<Opened['execute']>>>().toEqualTypeOf<{ sum: number }>();
  expectTypeOf<StateMemberOptions<object, unknown, unknown>['stateMachine']>().toEqualTypeOf<undefined>();
});
