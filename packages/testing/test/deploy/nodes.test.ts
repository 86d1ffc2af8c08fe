import { openNode } from '@quorate/groups';
import { defineState } from '@quorate/member';
import { expect, test } from 'vitest';
import { testNodes } from '../../src/index.ts';
import type { TestNodeParts } from '../../src/index.ts';

const base = { name: 'counter', initial: { total: 0 } };
const adding = (factor: number) => ({
  add: (state: { total: number }, { amount }: { amount: number }) => (state.total += factor * amount),
});
const withCommands = defineState({ ...base, commands: adding(1) });
const withMutations = defineState({ ...base, mutations: adding(1) });
const broken = defineState({
  ...base,
  mutations: adding(1),
  version: 2,
  minVersion: 1,
  initialVersion: 1,
  upgrade: () => void JSON.parse(''),
});
const kind = { machine: 'counter' } as const;
const opening = (counter: typeof withCommands) => (parts: TestNodeParts) =>
  openNode({ ...parts, machines: { counter }, onEvent() {} });

async function started(counter: typeof withCommands) {
  const programs: Record<string, typeof counter> = {};
  const cluster = await testNodes({ open: (parts) => opening(programs[parts.name] ?? counter)(parts) });
  for (const name of ['busy', 'idle']) await (await cluster.nodes.n1.createGroup(name, kind)).execute({ type: 'add', amount: 1 });
  const deploy = (next: typeof counter) =>
    cluster.deploy({
      open: opening(next),
      group: (node) => node.group('busy', kind),
      command: (random) => ({ type: 'add', amount: random.integer(1, 9) }),
      commandsPerStep: 8,
    });
  return Object.assign(cluster, { programs, roll: deploy });
}

test('a deploy resolves once all groups have the new version, and restarts keep the new code', async () => {
  await using cluster = await started(withMutations);
  await cluster.roll(
    defineState({
      ...base,
      mutations: adding(2),
      version: 2,
      minVersion: 1,
      initialVersion: 1,
      upgrade: (state) => void (state.total += 100),
    }),
  );
  await cluster.restart('n2');
  expect(await cluster.nodes.n2.group('idle', kind).execute({ type: 'add', amount: 1 })).toBe(103);
  expect(cluster.nodes.n1.status()).toEqual({});
});

test('a deploy that changes what a command does fails', async () => {
  await using cluster = await started(withCommands);
  await expect(cluster.roll(defineState({ ...base, commands: adding(2) }))).rejects.toThrow(
    'n1 and n2 differ after n1 has crashed',
  );
});

test('a deploy that changes what a command does fails also for a group with one replica', async () => {
  await using cluster = await testNodes({ open: opening(withCommands) });
  // Each node gets one of the groups, so the first restart meets one.
  for (const [name, node] of Object.entries(cluster.nodes))
    await (await node.createGroup(name, { ...kind, placement: { replicas: 1 } })).execute({ type: 'add', amount: 1 });
  await cluster.nodes.n1.createGroup('busy', kind);
  await cluster.advance(3000);
  const deployed = cluster.deploy({
    open: opening(defineState({ ...base, commands: adding(2) })),
    group: (node) => node.group('busy', kind),
    command: () => ({ type: 'add', amount: 0 }),
    commandsPerStep: 8,
  });
  await expect(deployed).rejects.toThrow(/n1 has a wrong state after n1 has crashed.*, in the group n\d\./u);
});

test('a failed upgrade fails the deploy, and nodes show it for each group', async () => {
  await using cluster = await started(withMutations);
  await expect(cluster.roll(broken)).rejects.toThrow(/version 2 of the group \w+ did not become active: .*SyntaxError/u);
  await cluster.advance(10_000);
  const failures = Object.values(cluster.nodes).flatMap((node) => node.status().failedUpgrade ?? []);
  for (const group of ['busy', 'idle']) {
    expect(failures).toContainEqual({ group, version: 2, member: expect.stringMatching(/^n\d$/u), problem: expect.any(String) });
    expect(cluster.nodes.n1.status().pendingUpgrade).toContainEqual({ group, version: 2, versionInForce: 1 });
  }
});

test('nodes show which nodes keep their idle groups from moving to mutations', async () => {
  await using cluster = await started(withCommands);
  for (const [name, ...waitsFor] of [['n1', 'n2', 'n3'], ['n2', 'n3'], ['n3']] as const) {
    cluster.programs[name] = withMutations;
    await cluster.restart(name);
    await cluster.advance(20_000);
    const pending = waitsFor.length === 0 ? undefined : [{ feature: 'mutations', waitsFor, groups: ['busy', 'idle'] }];
    for (const node of Object.values(cluster.nodes))
      if (node.name <= name) expect(node.status().pendingFeatures).toEqual(pending);
  }
});

test('a deploy needs its options, and all nodes up', async () => {
  await using cluster = await started(withMutations);
  await expect(cluster.deploy({} as never)).rejects.toMatchObject({ code: 'E_USAGE' });
  cluster.crash('n2');
  await expect(cluster.roll(withMutations)).rejects.toThrow("cluster.restart('n2')");
});

const limited = defineState({ ...base, initial: { total: 9, limits: { daily: 5 } }, mutations: adding(1) });

test('a new field reaches busy and idle groups, and stays after a rollback', async () => {
  await using cluster = await started(withMutations);
  await cluster.roll(limited);
  await cluster.roll(withMutations);
  expect(await cluster.nodes.n2.group('idle', kind).read((state) => state)).toEqual({ total: 1, limits: { daily: 5 } });
});

test('a node with a new field sees it without a replica, and gets a replica of a group that began with commands', async () => {
  const programs: Record<string, typeof withCommands> = {};
  await using cluster = await testNodes({ size: 4, open: (parts) => opening(programs[parts.name] ?? withCommands)(parts) });
  const { n1 } = cluster.nodes;
  await (await n1.createGroup('g', kind)).execute({ type: 'add', amount: 1 });
  const hosts = async () => (await n1.listGroups()).flatMap(({ replicas }) => replicas.map(({ node }) => node));
  const before = await hosts();
  const [to, node] = Object.entries(cluster.nodes).find(([name]) => !before.includes(name))!;
  for (const name of ['n1', 'n2', 'n3', 'n4'] as const) {
    programs[name] = name === to ? limited : withMutations;
    await cluster.restart(name);
    await cluster.advance(3000);
  }
  const expected = { total: 1, limits: { daily: 5 } };
  expect(await node.group('g', kind).read((state) => state)).toEqual(expected);
  await n1.move('g', { from: before[0]!, to });
  await cluster.advance(10_000);
  expect(await hosts()).toContain(to);
  expect(await node.group('g', kind).read((state) => state, { consistency: 'local' })).toEqual(expected);
});

test('the first read of a new group sees the newest shape', async () => {
  const state = defineState({
    ...base,
    mutations: adding(1),
    version: 2,
    minVersion: 1,
    initialVersion: 1,
    upgrade: (old) => void (old.total = 100),
  });
  await using cluster = await testNodes({ open: opening(state) });
  for (const [name, node] of Object.entries(cluster.nodes))
    expect(await (await node.createGroup(name, kind)).read(({ total }) => total)).toBe(100);
});

test('a deploy passes although the new code refuses calls until its minVersion is active', async () => {
  await using cluster = await started(withMutations);
  const counter = defineState({
    ...base,
    version: 2,
    minVersion: 2,
    initialVersion: 2,
    mutations: { add: (state, { amount }: { amount: number }, { version }) => (state.total += version < 3 ? amount : 0) },
  });
  await cluster.deploy({
    open: (parts) => openNode({ ...parts, machines: { counter }, onEvent() {} }),
    group: (node) => node.group('busy', kind),
    command: () => ({ type: 'add', amount: 1 }),
    commandsPerStep: 8,
  });
  expect(await cluster.nodes.n2.group('idle', kind).execute({ type: 'add', amount: 1 })).toBe(2);
});
