import { once } from 'node:events';
import { createWriteStream, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Writable } from 'node:stream';
import { encodeText, failure } from '@quorate/interface';
import { connect, inspectBackup, openMember, restoreBackup, verifyBackup } from '@quorate/server';
import { openBackup, sendBackup } from '@quorate/server/service';
import { tcpTransport } from '@quorate/transport-tcp';
import { expect, onTestFinished, test } from 'vitest';
import {
  cores,
  recordingMachine,
  embeddedCluster,
  linesOf,
  callOptions,
  scratch,
  textsOf,
  write,
} from '../fixtures/embedded-cluster.ts';

/** Takes a backup of a single-member cluster that has applied one command. */
async function backedUp(text = 'one') {
  const file = scratch();
  const member = await embeddedCluster(['old']).open('old');
  await write(member, text);
  await member.backup(file('backup'));
  return { file, member, path: file('backup') };
}

test.each([
  ['raft', 'multi-paxos'],
  ['multi-paxos', 'zab'],
  ['zab', 'raft'],
] as const)(
  'a backup from a follower under %s is restored to %s, whose first new command is the recovery command',
  async (from, to) => {
    const path = scratch()('backup');
    const source = embeddedCluster(['a', 'b', 'c'], cores[from]);
    const old = await Promise.all([source.open('a'), source.open('b'), source.open('c')]);
    await write(old[0], 'one');
    await write(old[0], 'two');
    const follower = old.find((member) => !member.status().ready) ?? old[0];
    const info = await follower.backup(path, { timeoutMs: 30_000 });
    await write(old[0], 'lost');
    const target = embeddedCluster(['x', 'y', 'z'], cores[to]);
    const ids = await Promise.all(
      ['x', 'y', 'z'].map(async (name) => (await restoreBackup(path, target.options(name))).clusterId),
    );
    expect(new Set([...ids, info.clusterId]).size).toBe(2);
    const [x, y] = await Promise.all([target.open('x'), target.open('y')]);
    await write(x, 'three');
    const lines = await linesOf(y);
    expect(lines.map(({ text }) => text)).toEqual(['one', 'two', 'restore', 'three']);
    expect(lines[2]).toMatchObject({ version: 2, ordinal: info.ordinal + 2, clusterMs: info.clusterMs });
    expect(await linesOf(await target.open('z'))).toEqual(lines);
  },
);

test('a plain state is inspected, and restored into a directory that has only myid', async () => {
  const file = scratch();
  const state = {
    name: 'ä'.repeat(600),
    initial: { total: 0 },
    apply: (now: { total: number }, add: number) => (now.total += add),
  };
  const options = (name: string) => {
    const { members, core = cores.raft, transport } = embeddedCluster([name]).options(name);
    return { name, members, core, state, directory: file(name), ...(transport && { transport }) };
  };
  const old = await openMember(options('old'));
  onTestFinished(() => old.close());
  await old.execute(5);
  await old.backup(createWriteStream(file('backup')));
  expect((await inspectBackup(file('backup'), { state })).state).toEqual({ total: 5 });
  await expect(restoreBackup(file('backup'), options('old'))).rejects.toThrow(/^E_DATA_DIR: .*choose another directory/u);
  mkdirSync(file('new'));
  writeFileSync(file('new/myid'), '1\n');
  await restoreBackup(file('backup'), options('new'));
  const restored = await openMember(options('new'));
  onTestFinished(() => restored.close());
  expect(await restored.execute(1)).toBe(6);
});

test('a backup is a point-in-time copy while commands continue', async () => {
  const { file, member } = await backedUp('x'.repeat(300_000));
  const chunks: Uint8Array[] = [];
  const slow = new Writable({
    write: (chunk: Uint8Array, _encoding, done) =>
      member.submit(encodeText(`chunk ${chunks.push(chunk)}`), performance.now() + callOptions.timeoutMs, (error) => done(error)),
  });
  await member.backup(slow);
  writeFileSync(file('streamed'), Buffer.concat(chunks));
  const stateMachine = recordingMachine();
  await inspectBackup(file('streamed'), { stateMachine });
  expect(JSON.parse(Buffer.from(stateMachine.query(Uint8Array.of(1))).toString())).toHaveLength(1);
  expect((await textsOf(member)).length).toBeGreaterThan(5);
});

test('a backup file is private and never overwrites another, and a failed backup leaves no file', async () => {
  const { file, member, path } = await backedUp();
  expect(statSync(path).mode & 0o777).toBe(0o600);
  await expect(member.backup(path)).rejects.toMatchObject({ code: 'E_BACKUP_FILE' });
  await expect(member.backup(file('missing/backup'))).rejects.toMatchObject({ code: 'E_BACKUP_FILE' });
  const full = new Writable({ write: (_chunk, _encoding, done) => done(new Error('no space left')) });
  await expect(member.backup(full)).rejects.toThrow('no space left');
  await member.close();
  await expect(member.backup(file('late'))).rejects.toMatchObject({ code: 'E_STOPPED' });
  expect(readdirSync(file('.'))).toEqual(['backup']);
  await expect(verifyBackup(path)).resolves.toMatchObject({ stateMachine: 'diary' });
});

test('without a majority only a local backup succeeds', async () => {
  const file = scratch();
  const cluster = embeddedCluster(['a', 'b']);
  const [a, b] = await Promise.all([cluster.open('a'), cluster.open('b')]);
  await write(a, 'one');
  await b.close();
  await expect(a.backup(file('backup'), { timeoutMs: 100 })).rejects.toMatchObject({ outcome: 'not-applied' });
  expect((await a.backup(file('backup'), { consistency: 'local' })).ordinal).toBe(a.status().ordinal);
});

test('a file that is damaged, foreign or newer is refused before anything is written', async () => {
  const { file, path } = await backedUp();
  const whole = readFileSync(path);
  const etcd = Buffer.alloc(4096);
  etcd.writeUInt32LE(0xed0cdaed, 16);
  const cases = [
    [whole.subarray(0, -1), recordingMachine(), /^E_BACKUP_DAMAGED: .*truncated/u],
    [whole.subarray(0, 3), recordingMachine(), /^E_BACKUP_FOREIGN/u],
    [Buffer.from(whole).fill(0, 520, 521), recordingMachine(), /^E_BACKUP_DAMAGED: .*SHA-256/u],
    [whole, recordingMachine(1), /^E_VERSION/u],
    [whole, { ...recordingMachine(), name: 'other' }, /^E_BACKUP_FOREIGN: .*of the state machine diary/u],
    [Buffer.from('quorate backup 3\n'), recordingMachine(), /^E_VERSION/u],
    [Buffer.from('quorate-kv backup 1\n'), recordingMachine(), /^E_BACKUP_FOREIGN: .*a file written by quorate-kv/u],
    [Buffer.from('ZKSN\0\0\0\u0002'), recordingMachine(), /^E_BACKUP_FOREIGN: .*quorate-lock migrate/u],
    [etcd, recordingMachine(), /^E_BACKUP_FOREIGN: .*quorate-kv migrate/u],
  ] as const;
  const target = embeddedCluster(['n']);
  for (const [bytes, stateMachine, error] of cases) {
    writeFileSync(file('bad'), bytes);
    await expect(verifyBackup(file('bad'), { stateMachine })).rejects.toThrow(error);
    await expect(restoreBackup(file('bad'), target.options('n', { stateMachine }))).rejects.toThrow(error);
  }
  await restoreBackup(path, target.options('n'));
  await expect(restoreBackup(path, target.options('n'))).rejects.toThrow(/^E_DATA_DIR: the storage is not empty/u);
  expect(await textsOf(await target.open('n'))).toEqual(['one', 'restore']);
});

test('no member starts from a restore that ran out of space', async () => {
  const { path } = await backedUp();
  const target = embeddedCluster(['n']);
  const storage = target.storage('n');
  storage.rememberGenesis = (_genesis, done) => done(failure('E_DISK_FULL', 'the disk is full.', 74));
  await expect(restoreBackup(path, target.options('n', { storage }))).rejects.toThrow(/^E_DISK_FULL: .*Empty the storage/u);
  await expect(target.open('n')).rejects.toMatchObject({ code: 'E_RESTORE_UNFINISHED' });
});

test('a backup is not loaded into the state machine of a running member', async () => {
  const { path } = await backedUp();
  const stateMachine = recordingMachine();
  await embeddedCluster(['n']).open('n', { stateMachine });
  await expect(verifyBackup(path, { stateMachine })).rejects.toThrow(/^E_USAGE: .*running member/u);
  await expect(inspectBackup(path, {} as never)).rejects.toThrow(/^E_USAGE: .*stateMachine/u);
});

test("a client that outlives a second restore of one file does not write in another client's session", async () => {
  const { path } = await backedUp();
  const restored = async (url: string) => {
    const cluster = embeddedCluster(['n']);
    await restoreBackup(path, cluster.options('n'));
    const clientTransport = tcpTransport({ listen: [url] });
    return { member: await cluster.open('n', { clientTransport }), url: clientTransport.addresses.join() };
  };
  const first = await restored('tcp://127.0.0.1:0');
  const connected = () => {
    const client = connect(first.url, { bytes: true });
    onTestFinished(() => client.close());
    return client;
  };
  const early = connected();
  await early.execute(encodeText('lost'), callOptions);
  await first.member.close();
  const { member } = await restored(first.url);
  const late = connected();
  for (const text of ['late 1', 'late 2']) await late.execute(encodeText(text), callOptions);
  const refusal = { code: 'E_CLUSTER_ID', outcome: 'not-applied' };
  await expect(early.execute(encodeText('early'), callOptions)).rejects.toMatchObject(refusal);
  expect((await textsOf(member)).slice(2)).toEqual(['late 1', 'late 2']);
});

test("the manual's example moves a state to another protocol", async () => {
  const file = scratch();
  const path = file('backup');
  const { network } = embeddedCluster([]);
  const counter = { name: 'counter', initial: { total: 0 }, apply: (now: { total: number }) => ++now.total };
  const common = { name: 'n', members: { n: 'memory://n' }, state: counter };
  const options = { ...common, core: cores.raft, directory: file('old'), transport: network.transport('memory://n') };
  const newOptions = { ...common, core: cores.zab, directory: file('new'), transport: network.transport('memory://n') };
  const member = await openMember(options);
  await member.execute('add', callOptions);

  await member.backup(path);
  const { state, wallMs } = await inspectBackup(path, options);
  await member.close();

  // On each member of the new cluster:
  await restoreBackup(path, newOptions);
  const restored = await openMember(newOptions);
  onTestFinished(() => restored.close());
  expect([state.total, await restored.execute('add', callOptions), wallMs <= Date.now()]).toEqual([1, 2, true]);
});

test('a route of a service sends a backup', async () => {
  const { file, member: replica } = await backedUp();
  const route = async (response: ServerResponse): Promise<void> => {
    await sendBackup(await openBackup(replica), response);
  };
  const server = createServer((_request, response) => void route(response)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const answer = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  writeFileSync(file('fetched'), Buffer.from(await answer.arrayBuffer()));
  expect(await verifyBackup(file('fetched'), { stateMachine: recordingMachine() })).toMatchObject({
    ordinal: replica.status().ordinal,
  });
});
