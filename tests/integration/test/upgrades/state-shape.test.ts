import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { testCluster } from '@quorate/testing';
import { memoryNetwork } from '@quorate/transport-memory';
import { afterAll, expect, test } from 'vitest';
import { defineState, inspectBackup, nodeHost, openMember, openNode, restoreBackup } from '@quorate/server';
import { freePorts } from '../../../../packages/server/test/fixtures/member.ts';
import { pageViews } from '../../../../packages/server/test/fixtures/page-views.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-shape-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const initial = { total: 0, note: 'x'.repeat(100) };
const functions = { visit: (state: { total: number }) => ++state.total };
const members = { n1: 'memory://n1' };
const lone = () => ({ name: 'n1', members, transport: memoryNetwork({ host: nodeHost() }).transport(members.n1) });
const visit = { type: 'visit' } as const;

test("the manual's renaming keeps every visit of a rolling deploy", async () => {
  await using cluster = await testCluster({
    state: defineState({ name: 'pages', initial: { total: 0 }, mutations: functions }) as unknown as typeof pageViews,
  });
  const replies = new Set<unknown>();
  await cluster.deploy({
    state: pageViews,
    commandsPerStep: 8,
    command: (_, { calls }) => (replies.add(calls.at(-1)?.reply), visit),
  });
  const views = await cluster.members.n1.execute(visit);
  expect(await cluster.members.n2.read((state) => state)).toEqual({ views });
  expect(await cluster.members.n3.read({ type: 'views' })).toBe(views);
  expect(views).toBeGreaterThan(Math.max(...[...replies].filter((reply) => typeof reply === 'number')));
});

test.each(['mutations', 'commands'] as const)('a backup of %s meets an edited initial', async (kind) => {
  const path = join(directory, `${kind}.backup`);
  const state = defineState({ name: 'pages', initial, ...({ [kind]: functions } as { mutations: typeof functions }) });
  {
    await using member = await openMember({ ...lone(), state, directory: join(directory, kind) });
    await member.execute(visit);
    await member.backup(path);
  }
  const edited = defineState({ name: 'pages', initial: { ...initial, total: 7, limit: 5 }, mutations: functions });
  const options = { state: edited, directory: join(directory, `${kind}-restored`) };
  if (kind === 'commands')
    return expect(restoreBackup(path, { ...lone(), ...options })).rejects.toThrow(/E_BACKUP_FOREIGN.*with the previous program/u);
  const expected = { ...initial, total: 1, limit: 5 };
  expect((await inspectBackup(path, { state: edited })).state).toEqual(expected);
  await restoreBackup(path, { ...lone(), ...options });
  await using restored = await openMember({ ...lone(), ...options });
  expect(await restored.read((now) => now)).toEqual(expected);
});

test('a backup without known fields gets the new ones as a group', async () => {
  const path = join(directory, 'short.backup');
  {
    const state = defineState({ name: 'pages', initial: { total: 0 }, commands: functions });
    await using member = await openMember({ ...lone(), state, directory: join(directory, 'short') });
    await member.execute(visit);
    await member.backup(path);
  }
  const machines = { pages: defineState({ name: 'pages', initial: { total: 0, limit: 5 }, mutations: functions }) };
  const nodes = { n1: `tcp://127.0.0.1:${(await freePorts(1))[0]}` };
  await using node = await openNode({ name: 'n1', members: nodes, machines, directory: join(directory, 'node') });
  await node.restoreGroup('copy', path, { machine: 'pages' });
  expect(await node.group('copy', { machine: 'pages' }).read((now) => now)).toEqual({ total: 1, limit: 5 });
});
