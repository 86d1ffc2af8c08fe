import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeCommand, plainMachine } from '@quorate/member/internal';
import { fileSharedStorage, fileStorage } from '@quorate/storage-file';
import { memorySharedStorage, memoryStorage } from '@quorate/storage-memory';
import { tcpTransport } from '@quorate/transport-tcp';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { connect, openMember, openNode } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';
import { register } from '../fixtures/register-service.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-reused-parts-'));
afterAll(() => rmSync(folder, { recursive: true }));

const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
const call = { timeoutMs: 30_000 };
const freeUrls = async (count: number): Promise<string[]> => (await freePorts(count)).map((port) => `tcp://127.0.0.1:${port}`);
const usedUp = /^E_USAGE: .*this transport has been used.*Create a new one/u;
const inUse = (option: string): RegExp => new RegExp(`^E_USAGE: the object in the option "${option}" is already in use`, 'u');

interface Counter {
  add(): Promise<number>;
  close(): Promise<void>;
}

async function member(n1: string, parts: object): Promise<Counter> {
  const opened = await openMember({ name: 'n1', members: { n1 }, state, storage: 'memory', ...parts });
  onTestFinished(() => opened.close());
  return { add: () => opened.execute(1, call), close: () => opened.close() };
}

async function node(n1: string, parts: object): Promise<Counter> {
  const opened = await openNode({ name: 'n1', members: { n1 }, machines: { state }, storage: 'memory', ...parts });
  onTestFinished(() => opened.close());
  const add = async (): Promise<number> => {
    if ((await opened.listGroups(call)).length === 0) await opened.createGroup('one', { machine: 'state', ...call });
    return opened.group('one', { machine: 'state' }).execute(1, call);
  };
  return { add, close: () => opened.close() };
}

test.each([
  ['member', member],
  ['node', node],
])('a transport serves one %s, which a second one does not disturb', async (_, open) => {
  const [url = ''] = await freeUrls(1);
  const transport = tcpTransport({ listen: [url] });
  const both = [open(url, { transport }), open(url, { transport })];
  await expect(Promise.all(both)).rejects.toThrow(inUse('transport'));
  const first = await Promise.any(both);
  const late = tcpTransport({ listen: [url] });
  await expect(open(url, { transport: late })).rejects.toMatchObject({ code: 'E_ADDRESS_IN_USE' });
  expect(await first.add()).toBe(1);
  await first.close();
  for (const used of [transport, late]) await expect(open(url, { transport: used })).rejects.toThrow(usedUp);
});

test.each([
  ['files of a member', member, () => fileStorage({ directory: join(folder, 'member'), segmentBytes: 65_536 })],
  ['memory of a member', member, () => memoryStorage()],
  ['files of a node', node, () => fileSharedStorage({ directory: join(folder, 'node'), segmentBytes: 65_536 })],
  ['memory of a node', node, () => memorySharedStorage()],
])('the %s can be opened again, but not twice at once', async (_, open, create) => {
  const [url = ''] = await freeUrls(1);
  const storage = create();
  const closed = tcpTransport();
  await new Promise<void>((resolve) => closed.close(resolve));
  await expect(open(url, { storage, transport: closed })).rejects.toThrow(usedUp);
  for (const total of [1, 2, 3]) {
    const running = await open(url, { storage });
    await expect(open(url, { storage })).rejects.toThrow(inUse('storage'));
    expect(await running.add()).toBe(total);
    expect(storage.freeBytes?.() ?? 0).toBeLessThan(Number.POSITIVE_INFINITY);
    await running.close();
  }
});

test('the transports for clients and for joining serve once too', async () => {
  const [url = '', clientUrl = '', other = ''] = await freeUrls(3);
  const clientTransport = tcpTransport({ listen: [clientUrl] });
  await expect(member(url, { transport: clientTransport, clientTransport })).rejects.toThrow(inUse('clientTransport'));
  const first = await member(url, { clientTransport });
  const transport = tcpTransport();
  const client = connect(clientUrl, { state, transport });
  onTestFinished(() => client.close());
  expect(() => connect(clientUrl, { transport })).toThrow(usedUp);
  await expect(member(other, { join: url, joinTransport: transport })).rejects.toThrow(usedUp);
  await expect(member(other, { name: 'n2', members: { n1: url, n2: other }, existing: transport })).rejects.toThrow(usedUp);
  expect(await client.execute(1, call)).toBe(1);
  await client.close();
  await first.close();
  await expect(member(url, { clientTransport })).rejects.toThrow(usedUp);
});

test('a state machine that has served a member is reset, so that the log is not applied to it twice', async () => {
  const [url = ''] = await freeUrls(1);
  const stateMachine = plainMachine(state);
  const options = { name: 'n1', members: { n1: url }, stateMachine, storage: memoryStorage() };
  for (const total of [1, 2, 3]) {
    await using opened = await openMember(options);
    await opened.execute(encodeCommand(1), call);
    expect(stateMachine.state()).toEqual({ total });
  }
});

test('a state machine that serves another member is refused', async () => {
  const [url = '', other = ''] = await freeUrls(2);
  const parts = { state: undefined, stateMachine: register() };
  await member(url, { ...parts, storage: memoryStorage() });
  await expect(member(other, { ...parts, storage: memoryStorage() })).rejects.toThrow(/E_USAGE.*has served a member before/u);
  await member(other, { ...parts, stateMachine: register(), storage: memoryStorage() });
});

test('a state machine that has served a member, and cannot be reset, is refused', async () => {
  const [url = ''] = await freeUrls(1);
  const restore = (): never => {
    throw new Error('this state machine cannot be reset');
  };
  const stateMachine = Object.assign(plainMachine(state), { restore });
  const options = { name: 'n1', members: { n1: url }, stateMachine, storage: memoryStorage() };
  await (await openMember(options)).close();
  await expect(openMember(options)).rejects.toThrow(/E_USAGE.*has served a member before/u);
});
