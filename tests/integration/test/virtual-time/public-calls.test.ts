import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { defineState } from '@quorate/member';
import type { LeaderTask, Member, StateMember } from '@quorate/member';
import type { CapturedState } from '@quorate/replica';
import { inspectBackup, openMember, openNode } from '@quorate/server';
import type { Space } from '@quorate/shards';
import { testCluster, testNodes } from '@quorate/testing';
import type { TestCluster, TestNodeParts, TestNodes } from '@quorate/testing';
import { expect, onTestFinished, test } from 'vitest';
import { appendLog } from '../fixtures/append-log.ts';
import { allOf, calledBack, inTenure, walk } from './walk.ts';

// A call that does not move virtual time never settles, so these tests then end with their timeout.

const counter = defineState({
  name: 'counter',
  initial: { total: 0 },
  commands: {
    add(state, _command: object, _stamp, out) {
      out.emit({ total: state.total + 1 });
      return (state.total += 1);
    },
  },
  queries: { total: (state) => state.total },
});
const add = { type: 'add' } as const;
const total = (state: { readonly total: number }): number => state.total;
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const text = (reply: Uint8Array | undefined): string => new TextDecoder().decode(reply);
const stopped = { code: 'E_STOPPED' };
const never = Number.MAX_SAFE_INTEGER;

type AnyMember = Member | StateMember<{ total: number }, typeof add, number>;

/** The steps for the calls that both kinds of members have. */
function sharedSteps(cluster: Pick<TestCluster<AnyMember, unknown>, 'members' | 'until' | 'leader'>, member: AnyMember) {
  const idOf = (name: string): number =>
    Object.values(cluster.members)
      .find((one) => one.name === name)
      ?.status().identity?.member ?? 0;
  const added = async (): Promise<number> => (await member.listMembers()).learners[0] ?? 0;
  return {
    ready: () => expect(member.ready()).resolves.toBeUndefined(),
    changeProtocol: () => expect(member.changeProtocol('raft')).resolves.toBeUndefined(),
    transferLeadership: async () => expect(await member.transferLeadership('n2')).toBe('n2'),
    async transfer() {
      (await cluster.leader()).transfer(idOf('n1'));
      await cluster.until(async () => (await cluster.leader()).name === 'n1');
    },
    leader: () => expect(member.leader()?.name).toBe('n1'),
    metrics: () => expect(member.metrics()).toContain('quorate_has_leader 1'),
    status: () => expect(member.status().state).toBe('running'),
    peers: async () => expect(await member.peers()).toMatchObject([{ reachable: true }, { reachable: true }]),
    snapshot: async () => expect((await member.snapshot()).index).toBeGreaterThan(0),
    listMembers: async () => expect((await member.listMembers()).voters).toHaveLength(3),
    addMember: async () =>
      expect((await member.addMember({ name: 'n4', peerUrls: ['sim://n4'], learner: true })).learners).toHaveLength(1),
    updateMember: async () =>
      expect(JSON.stringify(await member.updateMember(await added(), ['sim://n5']))).toContain('sim://n5'),
    removeMember: async () => expect((await member.removeMember(await added())).learners).toEqual([]),
    reconfigure: async () =>
      expect((await member.reconfigure({ voters: [idOf('n1'), idOf('n2')], learners: [idOf('n3')] })).voters).toHaveLength(2),
    promoteMember: async () => expect((await member.promoteMember(idOf('n3'))).voters).toHaveLength(3),
  };
}

async function closes(subject: { close(): Promise<void> }, call: () => Promise<unknown>): Promise<void> {
  await subject.close();
  await expect(call()).rejects.toMatchObject(stopped);
}

test('every call of a member with a plain state and of its client works in virtual time', async () => {
  await using cluster = await testCluster({ state: counter });
  const member = cluster.members.n1;
  const client = cluster.connect();
  await walk(client, {
    execute: async () => expect(await client.execute(add)).toBe(1),
    read: async () => expect(await client.read(total)).toBe(1),
    status: () => expect(client.status()).toBeTypeOf('object'),
    watch: () => watches(client),
    events: () => receives(client),
    follow: async () => expect((await client.follow(total).next()).value).toMatchObject({ value: await client.read(total) }),
    close: () => closes(client, () => client.read(total)),
  });
  await walk(member, {
    ...sharedSteps(cluster, member),
    imposeState: () => expect(member.imposeState()).resolves.toBeUndefined(),
    execute: async () => expect(await member.execute(add)).toBe(3),
    read: async () => expect(await member.read(total)).toBe(3),
    watch: () => watches(member),
    events: () => receives(member),
    follow: async () => expect((await member.follow(total).next()).value).toMatchObject({ value: await member.read(total) }),
    async subscribe() {
      const heard: unknown[] = [];
      const unsubscribe = member.subscribe((events) => heard.push(...events));
      expect(heard).toEqual([{ total: await member.execute(add) }]);
      unsubscribe();
    },
    whileLeader: () => inTenure(member, (task: Task) => walk(task, { execute: () => appliesOnce(task, member) })),
    close: () => closes(member, () => member.read(total)),
  });
});

type Watched = Pick<StateMember<{ total: number }, typeof add, number>, 'watch' | 'events' | 'execute' | 'read'>;

type Task = LeaderTask<Watched['execute']>;

async function appliesOnce(task: Task, other: Pick<Watched, 'execute'>): Promise<void> {
  const first = await task.execute(add, { id: 'once' });
  expect(await other.execute(add, { id: 'once' })).toBe(first);
}

async function watches(subject: Watched): Promise<void> {
  const values = subject.watch(total);
  expect((await values.next()).value).toBe(await subject.read(total));
  await values.return?.();
}

async function receives(subject: Watched): Promise<void> {
  const events = subject.events();
  const reply = await subject.execute(add);
  expect((await events.next()).value).toMatchObject({ event: { total: reply } });
  await events.return?.();
}

test('every call of a member with a state machine and of its client works in virtual time', async () => {
  const emitting = (): ReturnType<typeof appendLog> => {
    const log = appendLog();
    return { ...log, apply: (command, stamp, out) => (log.apply(command, stamp, out), out.emit({ line: text(command) })) };
  };
  await using cluster = await testCluster({ stateMachine: emitting });
  const member = cluster.members.n1;
  const client = cluster.connect();
  await walk(client, {
    execute: async () => expect(text(await client.execute(bytes('a')))).toBe('1'),
    submit: async () => expect(text(await calledBack((done) => client.submit(bytes('b'), never, done)))).toBe('2'),
    read: async () => expect(text(await client.read(bytes('all')))).toBe('a\nb'),
    async query() {
      const options = { consistency: 'linearizable', deadlineMs: never } as const;
      expect(text(await calledBack((done) => client.query(bytes('all'), options, done)))).toBe('a\nb');
    },
    status: () => expect(client.status()).toBeTypeOf('object'),
    close: () => closes(client, () => client.read(bytes('all'))),
  });
  await walk(member, {
    ...sharedSteps(cluster, member),
    imposeState: () => expect(member.imposeState()).rejects.toMatchObject({ code: 'E_USAGE' }),
    execute: async () => expect(text(await member.execute(bytes('c')))).toBe('3'),
    submit: async () => expect(text(await calledBack((done) => member.submit(bytes('d'), never, done)))).toBe('4'),
    read: async () => expect(text(await member.read(bytes('all')))).toBe('a\nb\nc\nd'),
    query: async () =>
      expect(text(await calledBack((done) => member.query(bytes('all'), 'linearizable', never, done)))).toBe('a\nb\nc\nd'),
    clusterTime: async () => expect(await calledBack<number>((done) => member.clusterTime(never, done))).toBeGreaterThan(0),
    async capture() {
      const state = await calledBack<CapturedState>((done) => member.capture?.('linearizable', never, done));
      expect(state?.index).toBe(member.status().applied);
      state?.close();
    },
    changeMembers: async () =>
      expect(await calledBack((done) => member.changeMembers({ do: 'list' }, never, done))).toMatchObject({ learners: [] }),
    takesMore: () => expect(member.takesMore()).toBe(true),
    queues: () => expect(member.queues()).toBeTypeOf('object'),
    async events() {
      const events = member.events();
      await member.execute(bytes('e'));
      expect((await events.next()).value).toMatchObject({ event: { line: 'e' } });
      await events.return?.();
    },
    async subscribe() {
      const heard: unknown[] = [];
      const unsubscribe = member.subscribe((events) => heard.push(...events));
      await member.execute(bytes('f'));
      unsubscribe();
      expect(heard).toEqual([{ line: 'f' }]);
    },
    whileLeader: () =>
      inTenure(member, (task: LeaderTask<Member['execute']>) =>
        walk(task, { execute: async () => expect(text(await task.execute(bytes('g')))).toBe('7') }),
      ),
    close: () => closes(member, () => member.read(bytes('all'))),
  });
});

test('a crash rejects the pending command of a leader task with E_STOPPED', async () => {
  await using cluster = await testCluster({ state: counter, size: 1 });
  const ended = await inTenure(cluster.members.n1, (task: Task) => {
    const pending = task.execute(add).catch((error: unknown) => error);
    cluster.crash('n1');
    return pending;
  });
  expect(ended).toMatchObject({ ...stopped, outcome: 'unknown' });
});

test('a member of @quorate/server has only one more call, and backs up in virtual time', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-calls-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using portable = await testCluster({ state: counter, size: 1 });
  await using cluster = await testCluster({ state: counter, open: openMember });
  const { n1 } = cluster.members;
  expect(Object.keys(n1).filter((key) => !(key in portable.members.n1))).toEqual(['backup']);
  await n1.execute(add);
  // The deadline of the backup must follow the virtual clock, which is now far ahead of the real one.
  await cluster.advance(performance.now() + 10_000);
  await n1.backup(join(folder, 'backup'));
  expect((await inspectBackup(join(folder, 'backup'), { state: counter })).state).toEqual({ total: 1 });
});

test('a crash calls a pending callback with E_STOPPED', async () => {
  await using cluster = await testCluster({ stateMachine: appendLog });
  const pending = calledBack((done) => cluster.members.n1.submit(bytes('a'), never, done));
  cluster.crash('n1');
  await expect(pending).rejects.toMatchObject({ ...stopped, outcome: 'unknown' });
});

const account = { apply: (balance: number | undefined, amount: number) => ({ record: (balance ?? 0) + amount }) };
const open = (parts: TestNodeParts) => openNode({ ...parts, machine: parts.name, machines: { counter }, records: { account } });
type Node = Awaited<ReturnType<typeof open>>;
const [kind, ofAccounts] = [{ machine: 'counter' }, { records: 'account' }] as const;

type Nodes = TestNodes<Node, 'n1' | 'n2' | 'n3' | 'n4'>;

test('every call of a node and of its groups, spaces and snapshots works in virtual time', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-calls-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using cluster = await testNodes({ open, size: 4 });
  const node = cluster.nodes.n1;
  const names = async (): Promise<string[]> => (await node.listNodes()).map(({ name }) => name);
  const isDraining = async (): Promise<unknown> => (await node.listNodes()).find(({ name }) => name === 'n4')?.isDraining;
  await walk(node, {
    ready: () => expect(node.ready()).resolves.toBeUndefined(),
    ...groupSteps(cluster, join(folder, 'group')),
    ...spaceSteps(cluster, join(folder, 'spaces')),
    listNodes: async () => expect(await names()).toEqual(['n1', 'n2', 'n3', 'n4']),
    drain: async () => expect(await node.drain('n4').then(isDraining)).toBe(true),
    undrain: async () => expect(await node.undrain('n4').then(isDraining)).toBe(false),
    changeProtocol: () => expect(node.changeProtocol('zab')).rejects.toThrow('nodes cannot change their protocol'),
    imposeState: () => expect(node.imposeState('none')).rejects.toMatchObject({ code: 'E_NO_GROUP' }),
    addNode: async () => expect(await node.addNode({ name: 'n5', peerUrls: ['sim://n5'] }).then(names)).toContain('n5'),
    removeNode: async () => expect(await node.removeNode('n5').then(names)).not.toContain('n5'),
    metrics: () => expect(node.metrics()).toContain('quorate_'),
    status: () => expect(node.status().memory).toBeDefined(),
    close: () => closes(node, () => node.listGroups()),
  });
});

function groupSteps(cluster: Nodes, file: string) {
  const node = cluster.nodes.n1;
  const info = async (name = 'g') => (await node.listGroups()).find((group) => group.name === name);
  const holders = async (): Promise<string[]> => (await info())?.replicas.flatMap((replica) => replica.node ?? []) ?? [];
  return {
    createGroup: async () => expect(await (await node.createGroup('g', kind)).execute(add)).toBe(1),
    listGroups: async () => expect(await info()).toMatchObject({ health: 'ok' }),
    async group() {
      const leader = (await info())?.leader;
      const group = (Object.values<Node>(cluster.nodes).find(({ name }) => name === leader) ?? node).group('g', kind);
      await walk(group, {
        execute: async () => expect(await group.execute(add)).toBe(2),
        read: async () => expect(await group.read(total)).toBe(2),
        watch: async () => expect(await group.watch({ type: 'total' }).next()).toEqual({ done: false, value: 2 }),
        whileLeader: () => inTenure(group, (task: Task) => walk(task, { execute: () => appliesOnce(task, group) })),
      });
    },
    backupGroup: async () => expect(await node.backupGroup('g', file)).toBeTypeOf('object'),
    async restoreGroup() {
      await node.restoreGroup('copy', file, kind);
      expect(await node.group('copy', kind).read(total)).toBe(await node.group('g', kind).read(total));
    },
    dropGroup: async () => expect(await node.dropGroup('copy').then(() => info('copy'))).toBeUndefined(),
    async move() {
      const before = await holders();
      const to = Object.keys(cluster.nodes).find((name) => !before.includes(name)) ?? '';
      await node.move('g', { from: before[0] ?? '', to }, { timeoutMs: 60_000 });
      expect(await holders()).toContain(to);
    },
    async setPlacement() {
      await node.setPlacement('g', { replicas: 1 });
      await cluster.until(async () => (await holders()).length === 1);
    },
    reviveGroup: () => expect(node.reviveGroup('g')).rejects.toThrow(/quorum/u),
  };
}

function spaceSteps(cluster: Nodes, file: string) {
  const node = cluster.nodes.n1;
  const opened = () => node.openSpace('accounts', ofAccounts);
  return {
    createSpace: async () => walkSpace(await node.createSpace('accounts', ofAccounts), node),
    openSpace: async () => expect(await (await opened()).read('ann')).toMatchObject({ record: 6 }),
    listSpaces: async () => expect(await node.listSpaces()).toMatchObject([{ name: 'accounts' }]),
    transact: async () => expect(await node.transact([(await opened()).step('ann', 1)])).toHaveLength(1),
    readTogether: async () => expect(await node.readTogether([(await opened()).key('ann')])).toMatchObject([{ record: 7 }]),
    async snapshot() {
      // Another node holds the partition, so that the reads of the snapshot need the network and therefore time.
      const [partition] = await (await opened()).partitions();
      const remote = Object.values<Node>(cluster.nodes).find(({ name }) => name !== partition?.leader) ?? node;
      const snapshot = await remote.snapshot([await remote.openSpace('accounts', ofAccounts)]);
      const [space] = snapshot.spaces;
      await walk(space, {
        info: () => expect(space.info().name).toBe('accounts'),
        read: async () => expect(await space.read('ann')).toMatchObject({ record: 7 }),
        scan: async () => expect(await allOf(space.scan())).toMatchObject([{ key: 'ann', record: 7 }]),
      });
      await walk(snapshot, { close: () => snapshot.close() });
      await expect(space.read('ann')).rejects.toMatchObject({ code: 'E_USAGE' });
      expect(await remote.listSpaces()).toHaveLength(1);
    },
    backupSpaces: async () => expect(await node.backupSpaces(file)).toBeTypeOf('object'),
    async dropSpace() {
      await node.dropSpace('accounts', { ifUnchanged: (await opened()).info() });
      expect(await node.listSpaces()).toEqual([]);
    },
    async restoreSpaces() {
      await node.restoreSpaces(file);
      expect(await (await opened()).read('ann')).toMatchObject({ record: 7 });
    },
  };
}

function walkSpace(space: Space<string, number, number, undefined>, node: Node): Promise<void> {
  return walk(space, {
    execute: () => space.execute('ann', 5),
    step: () => node.transact([space.step('ann', 1)]),
    read: async () => expect(await space.read('ann')).toMatchObject({ record: 6 }),
    key: async () => expect(await node.readTogether([space.key('ann')])).toMatchObject([{ record: 6 }]),
    scan: async () => expect(await allOf(space.scan())).toMatchObject([{ key: 'ann', record: 6 }]),
    update: () => space.update({ settings: 'new' }),
    info: () => expect(space.info().settings).toBe('new'),
    partitions: async () => expect(await space.partitions()).toHaveLength(1),
    ledRanges: () => expect(space.ledRanges().length).toBeLessThan(2),
  });
}

test('a snapshot can be closed after its node has crashed', async () => {
  await using cluster = await testNodes({ open, size: 1 });
  const { n1 } = cluster.nodes;
  await using snapshot = await n1.snapshot([await n1.createSpace('accounts', ofAccounts)]);
  cluster.crash(n1);
  await expect(snapshot.spaces[0].read('ann')).rejects.toMatchObject(stopped);
});

test('virtual time does not run ahead of a slow target of a backup', async () => {
  await using cluster = await testNodes({ open, size: 1 });
  await cluster.nodes.n1.createGroup('g', kind);
  const [virtualMs, realMs] = [cluster.now(), performance.now()];
  await cluster.nodes.n1.backupGroup('g', new Writable({ write: (_chunk, _encoding, done) => void setTimeout(done, 20) }));
  expect(cluster.now() - virtualMs).toBeLessThanOrEqual(performance.now() - realMs);
});
