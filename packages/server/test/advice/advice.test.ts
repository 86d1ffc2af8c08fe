import { hash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { lacks } from '../../../../tests/support/posix.ts';
import { openMember } from '../../src/index.ts';
import { notifySystemd } from '../../src/service/notify-systemd.ts';
import { freePorts } from '../fixtures/member.ts';

// Each test provokes a failed start, follows the error's advice, and checks that the member then serves.

const times = { electionTimeoutMs: 50, heartbeatMs: 10 };
const state = { name: 'counter', initial: { total: 0 }, apply: (counter: { total: number }) => (counter.total += 1) };

async function alone() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-advice-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [n1 = '', otherUrl = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const directory = join(folder, 'n1');
  const open = (other: object) =>
    openMember({ name: 'n1', members: { n1 }, directory, state, core: raft(times), onEvent: () => undefined, ...other });
  /** Runs the member for one command, and returns how many it has applied in all. */
  const count = async (other: object = {}) => {
    const member = await open(other);
    return member.execute('add').finally(() => member.close());
  };
  return { n1, directory, spare: join(folder, 'spare'), otherUrl, open, count };
}

/** Makes the next `listen` fail with `code`. This is simulated because the real errors depend on the machine and the user. */
function refuseNextListener(code: string): void {
  const realListen = Reflect.get(Server.prototype, 'listen');
  const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server, ...given: unknown[]) {
    if ((given[0] as { port?: number }).port === undefined)
      return Reflect.apply<Server, unknown[], Server>(realListen as () => Server, this, given);
    listen.mockRestore();
    setImmediate(() => this.emit('error', Object.assign(new Error(code), { code })));
    return this;
  });
  onTestFinished(() => listen.mockRestore());
}

describe('an address that the system refuses', () => {
  test('a member that has run moves with its data', async () => {
    const { count, otherUrl } = await alone();
    await count();
    for (const [code, text] of [
      ['EADDRINUSE', /^E_ADDRESS_IN_USE: .*choose another address/u],
      ['EACCES', /^E_ADDRESS_DENIED: .*netsh interface ipv4 show excludedportrange protocol=tcp/u],
      ['EADDRNOTAVAIL', /^E_ADDRESS_UNAVAILABLE: .*Use the address of one of its network interfaces/u],
      ['ENOTFOUND', /^E_ADDRESS_UNKNOWN: .*use an IP address/u],
      ['EINVAL', /^E_LISTEN: .*Choose another address/u],
    ] as const) {
      refuseNextListener(code);
      await expect(count()).rejects.toThrow(text);
    }
    expect(await count({ members: { n1: otherUrl } })).toBe(2);
  });

  test('a member that has never run keeps its directory too', async () => {
    const { count, otherUrl } = await alone();
    refuseNextListener('EADDRINUSE');
    await expect(count()).rejects.toThrow(/^E_ADDRESS_IN_USE: .*choose another address\.$/u);
    expect(await count({ members: { n1: otherUrl } })).toBe(1);
  });
});

test('a refused start writes no genesis into a directory that it did not create', async () => {
  const { count, directory } = await alone();
  await count();
  const genesis = join(directory, 'genesis.json');
  rmSync(genesis);
  await expect(count({ core: zab(times) })).rejects.toThrow(/^E_PROTOCOL/u);
  expect(existsSync(genesis)).toBe(false);
});

test('a file in the way of the directory: another path, or the file is moved', async () => {
  const { count, directory, spare } = await alone();
  writeFileSync(directory, 'mine');
  await expect(count()).rejects.toThrow(/^E_DATA_DIR: .*Choose another path, or move the file away/u);
  expect(await count({ directory: spare })).toBe(1);
  renameSync(directory, `${directory}.moved`);
  expect(await count()).toBe(1);
});

test('E_PROTOCOL: the protocol that wrote the directory, or another directory', async () => {
  const { count, spare } = await alone();
  await count();
  await expect(count({ core: zab(times) })).rejects.toThrow(/^E_PROTOCOL: .*that wrote it, or another data directory/u);
  expect([await count(), await count({ core: zab(times), directory: spare })]).toEqual([2, 1]);
});

test('E_CLUSTER_STATE: a new cluster is forced from the corrected directory', async () => {
  const { count, spare } = await alone();
  await count();
  await expect(count({ forceNewCluster: true, directory: spare })).rejects.toThrow(
    /^E_CLUSTER_STATE: .*Correct the option "directory"/u,
  );
  expect(await count({ forceNewCluster: true })).toBe(2);
});

test('E_JOURNAL_FOREIGN: the own files are put back', async () => {
  const [own, other] = [await alone(), await alone()];
  await Promise.all([own.count(), other.count()]);
  const journal = join(own.directory, 'journal');
  renameSync(journal, own.spare);
  renameSync(join(other.directory, 'journal'), journal);
  await expect(own.count()).rejects.toThrow(/^E_JOURNAL_FOREIGN: .*Put/u);
  rmSync(journal, { recursive: true });
  renameSync(own.spare, journal);
  expect(await own.count()).toBe(2);
});

test.each<[string, (file: string) => void]>([
  ['E_SNAP_DAMAGED', (file) => truncateSync(file, 50)],
  ['E_SNAP_MISSING', (file) => rmSync(file)],
])('%s: a copy made since the member last ran', async (code, damage) => {
  const { open, count, directory, spare } = await alone();
  const member = await open({ snapshotCount: 5 });
  for (let i = 0; i < 20; i++) await member.execute('add');
  await expect.poll(() => member.status().snapshot.index).toBeGreaterThan(0);
  await member.close();
  cpSync(directory, spare, { recursive: true });
  for (const file of readdirSync(join(directory, 'snapshots'))) damage(join(directory, 'snapshots', file));
  await expect(count()).rejects.toThrow(new RegExp(`^${code}: .*a copy of its data directory`, 'u'));
  expect(await count({ directory: spare })).toBe(21);
});

test.skipIf(lacks.pathErrors)('E_DISK_TYPE: a corrected path', async () => {
  const { count, directory, spare } = await alone();
  mkdirSync(join(directory, 'identity'), { recursive: true });
  await expect(count()).rejects.toThrow(/^E_DISK_TYPE: .*Correct the path/u);
  expect(await count({ directory: spare })).toBe(1);
});

test('a joiner corrects a directory that cannot be written, and a name that is taken', async () => {
  const { n1, open, count, otherUrl, spare } = await alone();
  const first = await open({});
  onTestFinished(() => first.close());
  await first.addMember({ peerUrls: [otherUrl], learner: true });
  const joiner = { name: 'n2', members: { n1, n2: otherUrl }, existing: true, directory: spare };
  writeFileSync(`${spare}.file`, '');
  await expect(count({ ...joiner, directory: `${spare}.file` })).rejects.toThrow(
    /^E_DATA_DIR: .*cannot be written.*Correct the option "directory"/u,
  );
  await expect(count({ ...joiner, name: 'n1', members: { first: n1, n1: otherUrl } })).rejects.toThrow(
    /^E_MEMBER_ID: .*choose another "name"/u,
  );
  expect(await count(joiner)).toBe(1);
});

test('E_SERVICE between members: each gets a cluster of its own', async () => {
  const { n1, open, count, otherUrl, spare } = await alone();
  const members = { n1, n2: otherUrl };
  const log: unknown[] = [];
  const shared = {
    members,
    core: raft({ electionTimeoutMs: 200, heartbeatMs: 40 }),
    onEvent: (event: unknown) => void log.push(event),
  };
  const first = await open(shared);
  onTestFinished(() => first.close());
  const outsider = { name: 'n2', state: { ...state, name: 'other' } };
  const other = await open({ ...shared, ...outsider, directory: `${spare}.first` });
  onTestFinished(() => other.close());
  await expect.poll(() => JSON.stringify(log)).toMatch(/E_SERVICE: .*Run each service as a separate cluster/u);
  await other.close();
  const own = await open({ ...outsider, members: { n2: otherUrl }, token: 'other', directory: `${spare}.own` });
  onTestFinished(() => own.close());
  expect(await own.execute('add')).toBe(1);
  // The first member has founded nothing yet, and must not take the other service for a cluster that it should join.
  await expect.poll(() => JSON.stringify(log)).toContain('E_CLUSTER_ID: the two ends belong to different');
  await own.close();
  expect(await count({ ...shared, name: 'n2', directory: spare })).toBe(1);
});

test('E_DISK_MISSING: the folder is put back, or the path corrected', async () => {
  const { count, directory, spare } = await alone();
  await count();
  renameSync(directory, `${spare}.away`);
  symlinkSync(spare, directory, 'junction');
  await expect(count()).rejects.toThrow(/^E_DISK_MISSING: .*Put it back, or correct the path/u);
  expect(await count({ directory: `${spare}.away` })).toBe(2);
  renameSync(`${spare}.away`, spare);
  expect(await count()).toBe(3);
});

test('E_VERSION: the version that wrote the directory still opens it', async () => {
  const { count } = await alone();
  const newer = { core: { ...raft(times), formatVersion: raft(times).formatVersion + 1 } };
  await count(newer);
  await expect(count()).rejects.toThrow(/^E_VERSION: .*Start the version that wrote it/u);
  expect(await count(newer)).toBe(2);
});

test('E_CLUSTER_STATE: a member of a new cluster starts as new, an existing one with its directory', async () => {
  const { count } = await alone();
  await expect(count({ existing: true })).rejects.toThrow(
    /^E_CLUSTER_STATE: .*Correct the option "directory".*without the option "existing"/u,
  );
  expect([await count(), await count({ existing: true })]).toEqual([1, 2]);
});

test.skipIf(lacks.shebangs)('E_NOTIFY: systemd-notify is installed, or the unit expects no notification', async () => {
  const { spare } = await alone();
  mkdirSync(spare);
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PATH', spare);
  const warn = vi.fn<(text: string) => void>();
  // With Type=exec, systemd names no socket.
  for (const socket of ['', join(spare, 'told')]) {
    vi.stubEnv('NOTIFY_SOCKET', socket);
    notifySystemd('READY=1', { warn });
  }
  await expect.poll(() => warn.mock.lastCall?.[0]).toMatch(/^E_NOTIFY: .*Install systemd-notify, or use Type=exec/u);
  writeFileSync(join(spare, 'systemd-notify'), '#!/bin/sh\necho "$1" > "$NOTIFY_SOCKET"\n', { mode: 0o755 });
  notifySystemd('READY=1', { warn });
  await expect.poll(() => readFileSync(join(spare, 'told'), 'utf8')).toBe('READY=1\n');
  expect(warn).toHaveBeenCalledTimes(1);
});

/** Raises the format of a file by `step`, with a fitting checksum. */
const formats: Record<string, (bytes: Buffer, step: number) => void> = {
  journal(bytes, step) {
    // A segment that is only prepared has no header.
    if (bytes.length < 64 || bytes[0] === 0) return;
    bytes.writeUInt8(bytes.readUInt8(4) + step, 4);
    bytes.writeUInt32LE(crc32(bytes.subarray(0, 60)), 60);
  },
  snapshots(bytes, step) {
    const footer = bytes.subarray(-40);
    footer.writeUInt8(footer.readUInt8(4) + step, 4);
    footer.writeUInt32LE(crc32(footer.subarray(0, 36)), 36);
  },
  lives(bytes, step) {
    const fields = JSON.parse(bytes.toString('utf8', 0, bytes.indexOf('\n'))) as { format: number };
    const line = JSON.stringify({ ...fields, format: fields.format + step });
    bytes.write(`${line}\n${crc32(line).toString(16).padStart(8, '0')}`);
  },
};

// No newer program exists, so the test checks the refused files by changing their format number back.
test.each(Object.entries(formats))('E_VERSION of %s: the data stays for a program that knows the format', async (part, shift) => {
  const { open, count, directory } = await alone();
  const member = await open({ snapshotCount: 5 });
  for (let i = 0; i < 10; i++) await member.execute('add');
  await expect.poll(() => member.status().snapshot.index).toBeGreaterThan(0);
  await member.close();
  const files = () =>
    readdirSync(directory, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.startsWith(part) && /^lives$|\.(?:seg|snapshot)$/u.test(name))
      .map((name) => join(directory, name));
  const shiftAll = (step: number) => {
    for (const file of files()) {
      const bytes = readFileSync(file);
      shift(bytes, step);
      writeFileSync(file, bytes);
    }
  };
  const checksums = () => files().map((file) => [file, hash('sha1', readFileSync(file))]);
  shiftAll(1);
  const before = checksums();
  await expect(count()).rejects.toThrow(/^E_VERSION: .*Start the version that wrote it; nothing was changed/u);
  expect(checksums()).toEqual(before);
  shiftAll(-1);
  expect(await count()).toBe(11);
});
