// @module-tag large
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runtimeCodec } from '@quorate/codec-protobuf';
import { isFailure } from '@quorate/interface';
import type { Recovered, Storage } from '@quorate/interface';
import { createReplica } from '@quorate/replica';
import type { ReplicaEvent } from '@quorate/replica';
import { tcpTransport } from '@quorate/transport-tcp';
import { expect, onTestFinished, test } from 'vitest';
import { loadProtocol, loadStorage } from '../../src/bootstrap/load-parts.ts';
import { nodeHost, openMember } from '../../src/index.ts';
import { plainMachine } from '@quorate/member/internal';
import { freePorts } from '../fixtures/member.ts';

// Each test provokes an error in one member of a cluster, follows the error's advice, and checks that the member then serves.

const times = { electionTimeoutMs: 150, heartbeatMs: 20 };
const state = { name: 'counter', initial: { total: 0 }, apply: (counter: { total: number }) => (counter.total += 1) };

/** Starts a cluster whose only member is n1. */
async function startCluster(protocol = 'raft') {
  const parts = await loadProtocol(protocol, times);
  if (isFailure(parts)) throw new Error(parts.text);
  const folder = mkdtempSync(join(tmpdir(), 'quorate-advice-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [n1 = '', n2 = '', n3 = ''] = (await freePorts(3)).map((port) => `tcp://127.0.0.1:${port}`);
  const log: string[] = [];
  const onEvent = (event: ReplicaEvent) => void (event.type === 'log' && log.push(event.text));
  const open = async (directory: string, other: object = {}) => {
    const member = await openMember({
      name: 'n2',
      members: { n1, n2 },
      existing: true,
      directory: join(folder, directory),
      state,
      ...parts,
      onEvent,
      onFailure: ({ code, text }) => void log.push(`${code}: ${text}`),
      ...other,
    });
    onTestFinished(() => member.close());
    return member;
  };
  const logged = (text: RegExp) => expect.poll(() => log.join('\n')).toMatch(text);
  const copy = (from: string, to: string) => cpSync(join(folder, from), join(folder, to), { recursive: true });
  const one = await open('n1', { name: 'n1', members: { n1 }, existing: false });
  // Without a vote, so that n1 leads throughout.
  const add = async () => (await one.addMember({ name: 'n2', peerUrls: [n2], learner: true })).learners[0] ?? 0;
  return { parts, folder, n1, n2, n3, one, log, onEvent, open, logged, copy, add };
}

/**
 * Simulates what a faulty storage would report. Really damaging the files would trigger their checksums first, with other error
 * codes.
 */
function recovering(change: (journal: Storage['journal']) => Partial<Recovered>): (storage: Storage) => void {
  return ({ journal }) => {
    const open = journal.open.bind(journal);
    journal.open = (done) => open((found) => done(isFailure(found) ? found : { ...found, ...change(journal) }));
  };
}

/** Returns a file storage into which `inject` puts a fault once it is open. */
async function faultyStorage(directory: string, inject: (storage: Storage) => void): Promise<Storage> {
  const storage = await loadStorage('file', { directory, host: nodeHost(), report: () => {} });
  const openStorage = storage.open.bind(storage);
  storage.open = (expected, done) =>
    openStorage(expected, (identity) => {
      inject(storage);
      done(identity);
    });
  return storage;
}

const damaged = recovering(() => ({ damaged: [{ from: 1, to: 1 }] }));
const compacted = recovering((journal) => {
  journal.read = (_range, _bytes, done) => done('compacted');
  return {};
});
// A storage that records incarnations would fail earlier, with E_DATA_OLD.
const withoutIncarnations = (storage: Storage) => void Object.assign(storage, { readLives: undefined });

test.each([
  ['E_DATA_DAMAGED', 'raft', 'n2', damaged],
  ['E_DATA_DAMAGED', 'multi-paxos', 'n2', damaged],
  ['E_DATA_DAMAGED', 'zab', 'n2', damaged],
  ['E_COMPACTED', 'raft', 'n2', compacted],
  ['E_LOG_LOST', 'raft', 'older', withoutIncarnations],
])(
  '%s in %s: a copy made since the member last ran, or a replacement',
  { tags: 'large' },
  async (code, protocol, directory, inject) => {
    const { folder, one, log, open, logged, copy, add } = await startCluster(protocol);
    const id = await add();
    for (const name of ['older', 'newest']) {
      const two = await open('n2');
      await two.execute('add');
      await two.read(({ total }) => total);
      // Without time for a snapshot, so that the next start reads the journal.
      await two.close({ timeoutMs: 0 });
      copy('n2', name);
    }
    const storage = await faultyStorage(join(folder, directory), inject);
    const faulty = await open(directory, { storage }).catch((error: unknown) => void log.push((error as Error).message));
    await logged(
      new RegExp(`^${code}: .*a copy of its data directory that was made since it last ran.*replace the member`, 'mu'),
    );
    await faulty?.close();
    const restored = await open('newest');
    expect(await restored.execute('add')).toBe(3);
    await restored.close();
    await one.removeMember(id);
    await add();
    expect(await (await open('empty')).execute('add')).toBe(4);
  },
);

test('E_DUP_NODE: the older process is stopped', async () => {
  const { n1, n3, open, logged, copy, add } = await startCluster();
  await add();
  const first = await open('n2');
  await first.execute('add');
  await first.close();
  copy('n2', 'copy');
  await (await open('n2')).close();
  const later = await open('n2');
  await later.execute('add');
  const older = await open('copy', { members: { n1, n2: n3 } });
  await logged(/E_DUP_NODE: .*Stop the older process/u);
  await older.close();
  expect(await later.execute('add')).toBe(3);
});

test.each([
  // A refusal is in the terms of the member that refuses.
  [/E_NOT_MEMBER: .*addMember.*an empty directory and the option "existing"/u, 1],
  [/E_DUP_NODE: .*Give every member its own name and URLs/u, 0],
])('%s', async (text, distance) => {
  const { parts, folder, n1, n2, one, onEvent, open, logged, add } = await startCluster();
  const { clusterId = '', member = 0 } = one.status().identity ?? {};
  // Only a program that chooses ids itself can have the id of the cluster without being a member of it.
  const self = member + distance;
  const members = [
    { id: self - 1, name: 'n1', peerUrls: [n1], diskId: '' },
    { id: self, name: 'n2', peerUrls: [n2], diskId: '' },
  ];
  const host = nodeHost();
  const outsider = createReplica({
    ...parts,
    host,
    runtimeCodec,
    transport: tcpTransport({ listen: [n2] }),
    storage: await loadStorage('memory', { directory: folder, host, report: () => {} }),
    stateMachine: plainMachine(state),
    self,
    name: 'n2',
    clusterId,
    genesis: { id: 0, voters: [self - 1, self], learners: [], members },
    snapshotCount: 1000,
    newDiskId: 'outsider',
    onEvent,
  });
  outsider.start(() => {});
  try {
    await logged(text);
  } finally {
    await new Promise((resolve) => outsider.stop({ handOver: false, deadlineMs: host.monotonicMs() + 1000 }, resolve));
  }
  await add();
  expect(await (await open('empty')).execute('add')).toBe(1);
});

test('E_REMOVED: the member is added again', async () => {
  const { one, open, logged, add } = await startCluster();
  const id = await add();
  const removed = await open('n2');
  await one.removeMember(id);
  await logged(/^E_REMOVED: .*addMember.*an empty directory/mu);
  await removed.close();
  await add();
  expect(await (await open('empty')).execute('add')).toBe(1);
});

test('membership calls succeed later, with each member named once, or at another member', async () => {
  const { one, open, add } = await startCluster();
  const id = await add();
  const { voters } = one.status().config;
  const calls = Array.from({ length: 1024 }, () => one.listMembers());
  await expect(one.listMembers()).rejects.toThrow(/^E_OVERLOADED: .*Try again later/u);
  await Promise.all(calls);
  await expect(one.reconfigure({ voters, learners: [id, id] })).rejects.toThrow(/^E_USAGE: .*List each member once/u);
  await one.reconfigure({ voters, learners: [id] });
  const two = await open('n2');
  await two.close();
  await expect(two.listMembers()).rejects.toThrow(/^E_STOPPED: .*Ask another member/u);
  expect((await one.listMembers()).learners).toEqual([id]);
});

test('the last voter leaves once another one is added, and the absent one is started', async () => {
  const { one, n2, open } = await startCluster();
  const [first = 0] = one.status().config.voters;
  await expect(one.removeMember(first)).rejects.toThrow(/^E_NO_QUORUM: .*Add another one first/u);
  const { learners } = await one.addMember({ name: 'n2', peerUrls: [n2] });
  const two = await open('n2');
  await expect.poll(async () => (await two.listMembers()).voters).toHaveLength(2);
  await two.close();
  await expect(one.removeMember(first, { timeoutMs: 50 })).rejects.toThrow(
    /^E_NO_QUORUM: no leader .*Start the members that are down/u,
  );
  const back = await open('n2');
  expect((await back.removeMember(first)).voters).toEqual(learners);
  expect(await back.execute('add')).toBe(1);
});

test('E_CONFIG_ID: the member list shows the change that superseded this one', async () => {
  const { one, n2 } = await startCluster();
  const { voters } = await one.listMembers();
  const waiting = one.reconfigure({ voters: [...voters, { peerUrls: [n2] }] }).catch(String);
  await expect.poll(async () => (await one.listMembers()).learners).toHaveLength(1);
  await one.reconfigure({ voters, expectedConfigId: (await one.listMembers()).id });
  expect(await waiting).toMatch(/E_CONFIG_ID: another membership change superseded this one\. List the members/u);
  expect(await one.listMembers()).toMatchObject({ voters, learners: [] });
});

test('E_DATA_DAMAGED: a new cluster is forced from a backup', async () => {
  const { folder, one, n1, open, copy } = await startCluster();
  await one.execute('add');
  await one.close();
  copy('n1', 'backup');
  const forced = { name: 'n1', members: { n1 }, existing: false, forceNewCluster: true };
  const storage = await faultyStorage(join(folder, 'n1'), damaged);
  await expect(open('n1', { ...forced, storage })).rejects.toThrow(
    /^E_DATA_DAMAGED: .*from another member’s data directory, or restore a backup/u,
  );
  expect(await (await open('backup', forced)).execute('add')).toBe(2);
});

test('E_NOT_CAUGHT_UP: removing the new member keeps the old voters; starting it completes the change', async () => {
  const { one, n2, n3, open } = await startCluster();
  const { voters } = await one.listMembers();
  const stalled = async (name: string, url: string) => {
    const change = one.reconfigure({ voters: [{ name, peerUrls: [url] }] }, { timeoutMs: 1000 });
    await expect(change).rejects.toThrow(
      /^E_NOT_CAUGHT_UP: .*Start each of them; if you remove one instead, the old voters stay/u,
    );
    return (await one.listMembers()).learners[0] ?? 0;
  };
  await one.removeMember(await stalled('n3', n3));
  expect(await one.listMembers()).toMatchObject({ voters, learners: [] });
  expect(await one.execute('add')).toBe(1);

  const wanted = { voters: [await stalled('n2', n2)] };
  await expect(one.reconfigure(wanted)).rejects.toThrow(/^E_CHANGE_IN_PROGRESS: .*Wait for it/u);
  const two = await open('n2');
  await expect.poll(() => two.status().config.members).toHaveLength(1);
  expect(await two.reconfigure(wanted)).toMatchObject(wanted);
});

test('a joiner gets the name of another member once that one is removed, by the id from the list', async () => {
  const { one, n2, n3, open } = await startCluster();
  await one.addMember({ name: 'n2', peerUrls: [n3], learner: true });
  await one.addMember({ peerUrls: [n2], learner: true });
  await expect(open('n2')).rejects.toThrow(/^E_MEMBER_ID: the cluster already has a member named n2\. Remove that member/u);
  await expect(one.removeMember(7)).rejects.toThrow(/^E_NOT_MEMBER: .*List the members to find its id/u);
  await one.removeMember((await one.listMembers()).members.find(({ name }) => name === 'n2')?.id ?? 0);
  // The refused directory still lists the removed member.
  expect(await (await open('empty')).execute('add')).toBe(1);
});

test('E_MEMBER_ID: a member with a new name and address moves once it names the others', async () => {
  const { n1, n3, open, add } = await startCluster();
  await add();
  const before = await open('n2');
  await before.execute('add');
  await before.close();
  const moved = { name: 'moved', existing: false };
  await expect(open('n2', { ...moved, members: { moved: n3 } })).rejects.toThrow(/^E_MEMBER_ID: .*list the other members/u);
  expect(await (await open('n2', { ...moved, members: { n1, moved: n3 } })).execute('add')).toBe(2);
});

test('another new cluster is forced after one start without the flag', async () => {
  const { one, n1, open, log } = await startCluster();
  await one.execute('add');
  await one.close();
  const clusterAfterStart = async (forceNewCluster: boolean) => {
    const member = await open('n1', { name: 'n1', members: { n1 }, existing: false, forceNewCluster });
    await member.close();
    return member.status().identity?.clusterId;
  };
  const first = await clusterAfterStart(true);
  expect(await clusterAfterStart(true)).toBe(first);
  expect(log.join('\n')).toContain('To force another new cluster, start once without it.');
  expect(await clusterAfterStart(false)).toBe(first);
  expect(await clusterAfterStart(true)).not.toBe(first);
});
