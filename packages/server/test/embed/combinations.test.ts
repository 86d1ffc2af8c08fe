import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openMember, openNode } from '../../src/index.ts';
import type { StateMemberOptions, WithParts } from '../../src/index.ts';
import { freePorts } from '../fixtures/member.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-combinations-'));
afterAll(() => rmSync(folder, { recursive: true }));
const newPath = (): string => mkdtempSync(join(folder, 'member-'));
const state = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }, add: number) => (now.total += add) };
const call = { timeoutMs: 30_000 };
/** Takes the warnings about options that a part does not need. */
const onEvent = (): void => undefined;
const urls = (await freePorts(3 * 18)).map((port) => `tcp://127.0.0.1:${port}`);
const combinations = (['raft', 'multi-paxos', 'zab'] as const).flatMap((core) =>
  (['tcp', 'zeromq', 'memory'] as const).flatMap((transport) =>
    (['file', 'memory'] as const).map((storage) => ({ core, transport, storage })),
  ),
);

test.concurrent.each(combinations)(
  'one program runs on $core, $transport and $storage',
  async (words) => {
    const members = Object.fromEntries(urls.splice(0, 3).map((url, i) => [`n${i}`, url]));
    const all = await Promise.all(
      Object.keys(members).map((name) => openMember({ name, members, state, directory: newPath(), onEvent, ...words })),
    );
    try {
      for (const [i, member] of all.entries()) expect(await member.execute(1, call)).toBe(i + 1);
    } finally {
      await Promise.all(all.map((member) => member.close()));
    }
  },
  120_000,
);

const urlsInMemory = [
  ['memory://n1', 'memory://n2', 'memory://n3'],
  ['tcp://n1.invalid:1', 'tcp://n2.invalid:1', 'tcp://n3.invalid:1'],
] as const;

async function open(options: WithParts<StateMemberOptions<{ total: number }, number, number>>) {
  const member = await openMember({
    transport: 'memory',
    onEvent,
    directory: newPath(),
    listenUrl: 'tcp://127.0.0.1:1',
    ...options,
  });
  onTestFinished(() => member.close());
  return member;
}

test.each(urlsInMemory)(
  'in memory, %s is only a name, under which members join, are added and restart',
  async (n1, n2, n3) => {
    const first = await open({ state, name: 'n1', members: { n1 }, allowJoin: true });
    await expect(open({ state, name: 'n1', members: { n1 } })).rejects.toMatchObject({ code: 'E_ADDRESS_IN_USE' });
    const joining = { state, name: 'n2', members: { n2 }, join: n1, joinAsLearner: true, directory: newPath() };
    const joined = await open(joining);
    expect(await joined.execute(1, call)).toBe(1);
    await joined.close();
    expect(await (await open(joining)).execute(1, call)).toBe(2);
    await first.addMember({ name: 'n3', peerUrls: [n3], learner: true }, call);
    expect(await (await open({ state, name: 'n3', members: { n1, n3 }, existing: true })).execute(1, call)).toBe(3);
  },
  60_000,
);

test.each(urlsInMemory)(
  'nodes reach each other in memory, at URLs such as %s',
  async (n1, n2, n3) => {
    const options = { members: { n1, n2, n3 }, machines: { counter: state }, transport: 'memory', storage: 'memory' } as const;
    const nodes = await Promise.all(Object.keys(options.members).map((name) => openNode({ ...options, name })));
    onTestFinished(async () => void (await Promise.all(nodes.map((node) => node.close()))));
    await nodes[0]?.createGroup('a', { machine: 'counter', ...call });
    for (const [i, node] of nodes.entries()) expect(await node.group('a', { machine: 'counter' }).execute(1, call)).toBe(i + 1);
  },
  60_000,
);

test('a member in memory forces a new cluster without opening a port', async () => {
  const options = { state, name: 'n1', members: { n1: 'memory://n1' }, directory: newPath() };
  const first = await open(options);
  await first.execute(1, call);
  await first.close();
  expect(await (await open({ ...options, forceNewCluster: true })).execute(1, call)).toBe(2);
});
