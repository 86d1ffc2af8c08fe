import { cpSync, existsSync, globSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeHost } from '@quorate/host/node';
import { failure } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import { fileSharedStorage, fileStorage, nodeDisk } from '@quorate/storage-file';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { refuse } from '../../../../tests/support/refuse-files.ts';
import { inspectBackup, openMember, openNode } from '../../src/index.ts';

const state = { name: 'counter', initial: { total: 0 }, apply: (counter, _padding: string) => ++counter.total };
const call = { timeoutMs: 30_000 };
let root: string;
let logs: string[];
let disk: Disk;
const at = (name = 'data'): string => join(root, name);
beforeEach(() => void ([root, logs] = [mkdtempSync(join(tmpdir(), 'quorate-test-')), []]));
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true, maxRetries: 5 });
});

/** The storage's clock runs twenty times as fast, and so do its checks. */
function optionsWith(create) {
  const host = nodeHost();
  const fast = { ...host, monotonicMs: () => 20 * host.monotonicMs(), at: (ms, run) => host.at(ms / 20, run) };
  const storage = create({
    directory: at(),
    disk: (disk = nodeDisk()),
    segmentBytes: 65_536,
    report: (text) => logs.push(text),
    host: { endOfTurn: setImmediate, ...fast },
  });
  const onEvent = ({ type, level, text }) => void (type === 'log' && logs.push(`${level} ${text}`));
  return { name: 'a', members: { a: 'memory://a' }, transport: 'memory', storage, onEvent };
}

async function member(more = {}) {
  const opened = await openMember({ ...optionsWith(fileStorage), state, ...more });
  return {
    counter: opened,
    close: () => opened.close(),
    closeInTime: () => opened.close(),
    backUp: (file) => opened.backup(file, { consistency: 'local' }),
  };
}

async function node(more = {}) {
  const opened = await openNode({ ...optionsWith(fileSharedStorage), machines: { state }, ...more });
  const counter = await opened.createGroup('counter', { machine: 'state', ...call });
  const backUp = (file) => opened.backupGroup('counter', file, { consistency: 'local' });
  return { counter, close: () => opened.close({ timeoutMs: 200 }), closeInTime: () => opened.close(), backUp };
}

const logged = (words: RegExp) => expect.poll(() => logs.join('\n')).toMatch(words);

const kinds = [
  ['a member', member],
  ['a node', node],
] as const;
const find = (pattern: string): string[] => globSync(pattern, { cwd: at() });
const erase = (pattern: string): void => {
  expect(find(pattern)).not.toEqual([]);
  for (const path of find(pattern)) rmSync(join(at(), path), { recursive: true });
};
const copy = (from: string, to: string): void =>
  cpSync(from, to, { recursive: true, filter: (name) => !/lock[^/]*$/u.test(name) });
const losses = [
  ['**/*.snapshot', '**/*.snapshot'],
  ['{snapshots,replicas}', '**/*.snapshot'],
  ['identity', 'identity'],
];

// Windows moves no folder that has open files.
describe.skipIf(process.platform === 'win32').each(kinds)('%s', (_, open) => {
  test('says why it refuses calls while its directory is moved, and has every write after its return and a restart', async () => {
    const { counter, close } = await open();
    await counter.execute('', call);
    renameSync(at(), at('moved'));
    await logged(/^error E_DISK_STALLED: the journal .*journal was deleted or moved.*Move the directory back/mu);
    const refusal = { outcome: 'not-applied', message: expect.stringContaining('was deleted or moved') };
    await expect(counter.execute('', call)).rejects.toMatchObject(refusal);
    renameSync(at('moved'), at());
    await logged(/^info the journal is back/mu);
    expect(await counter.execute('', call)).toBe(2);
    await close();
    const again = await open();
    expect(await again.counter.execute('', call)).toBe(3);
    await again.close();
  });

  test('refuses the commands of a leader task', async () => {
    const { counter, close } = await open();
    const stop = new AbortController();
    let running;
    const tenure = await new Promise((resolve) => {
      const task = (own) => (resolve(own), new Promise((end) => own.signal.addEventListener('abort', end)));
      running = counter.whileLeader(task, { signal: stop.signal });
    });
    rmSync(at(), { recursive: true, maxRetries: 5 });
    await logged(/deleted or moved/u);
    await expect(tenure.execute('', { timeoutMs: 200 })).rejects.toThrow(/./u);
    stop.abort();
    await running.catch(() => undefined);
    await close();
  });

  test('outlives a deletion for which its journal waits, saves every acknowledged write, and closes', async () => {
    const { counter, close, backUp } = await open();
    await counter.execute('', call);
    rmSync(at(), { recursive: true, maxRetries: 5 });
    // The second command fits into no segment that exists.
    const large = () => counter.execute('x'.repeat(40_000), { timeoutMs: 500 }).catch(() => 1);
    const acknowledged = Math.max(await large(), await large());
    await logged(/deleted or moved/u);
    await backUp(at('saved'));
    expect((await inspectBackup(at('saved'), { state })).state).toEqual({ total: acknowledged });
    await close();
    expect(existsSync(at())).toBe(false);
  });

  test('closes without an error just after its directory was removed', async () => {
    const { counter, close } = await open();
    await counter.execute('', call);
    rmSync(at(), { recursive: true, maxRetries: 5 });
    await expect(close()).resolves.toBeUndefined();
    expect(existsSync(at())).toBe(false);
  });
});

/** Opens a counter at 1 that has a snapshot, which the close before has taken. */
async function withSnapshot(open, more = {}) {
  const first = await open();
  await first.counter.execute('', call);
  await first.closeInTime();
  const second = await open(more);
  expect(await second.counter.read(({ total }) => total, call)).toBe(1);
  return second;
}

describe.skipIf(process.platform === 'win32').each(kinds)('%s that loses files which its memory can replace', (_, open) => {
  test.each(losses)('writes %s anew while it is idle, without a scrub', async (pattern, needed) => {
    const { closeInTime } = await withSnapshot(open, { scrubIntervalMs: 0 });
    const count = find(needed).length;
    erase(pattern);
    await logged(/was deleted, so it is written anew/u);
    await expect.poll(() => find(needed).length).toBe(count);
    await closeInTime();
    const again = await open();
    expect(await again.counter.execute('', call)).toBe(2);
    await again.close();
  });

  test.each(losses)('writes %s anew if it closes at once', async (pattern) => {
    const { closeInTime } = await withSnapshot(open);
    erase(pattern);
    await closeInTime();
    const again = await open();
    expect(await again.counter.execute('', call)).toBe(2);
    await again.close();
  });

  /** Deletes the snapshot of a disk that takes no new one, and waits until the counter refuses commands. */
  async function withdrawn() {
    const opened = await withSnapshot(open);
    const { rename } = disk;
    const fault = vi
      .spyOn(disk, 'rename')
      .mockImplementation((from, to, done) =>
        to.endsWith('.snapshot') ? done(failure('E_DISK_IO', 'no rename', 74)) : rename.call(disk, from, to, done),
      );
    erase('**/*.snapshot');
    await logged(/^error .*E_SNAP_MISSING: the deleted snapshot could not be written anew.*take a local backup/mu);
    await expect(opened.counter.execute('', { timeoutMs: 300 })).rejects.toMatchObject({ outcome: 'not-applied' });
    return { ...opened, repairDisk: () => fault.mockRestore() };
  }

  test('withdraws while it cannot replace its deleted snapshot, and returns once it has', async () => {
    const { counter, backUp, repairDisk, closeInTime } = await withdrawn();
    await backUp(at('saved'));
    expect((await inspectBackup(at('saved'), { state })).state).toEqual({ total: 1 });
    repairDisk();
    await expect.poll(() => counter.execute('', call).catch(() => 0), { timeout: 20_000 }).toBe(2);
    await closeInTime();
    const again = await open();
    expect(await again.counter.execute('', call)).toBe(3);
    await again.close();
  });

  test('saves its state if it is closed before it has noticed that the disk works again', async () => {
    const { repairDisk, closeInTime } = await withdrawn();
    repairDisk();
    await closeInTime();
    const again = await open();
    expect(await again.counter.execute('', call)).toBe(2);
    await again.close();
  });

  test('fails its close if it cannot replace its deleted snapshot', async () => {
    const { closeInTime } = await withSnapshot(open, { onFailure() {} });
    erase('**/*.snapshot');
    vi.spyOn(disk, 'rename').mockImplementation((_from, _to, done) => done(failure('E_DISK_IO', 'no rename', 74)));
    await expect(closeInTime()).rejects.toThrow(/E_SNAP_MISSING: .+ was not written anew/u);
  });
});

test.skipIf(process.platform === 'win32').each(['raft', 'multi-paxos', 'zab'])(
  'a member replaces at its close a deleted snapshot that no entry has followed, with %s',
  async (core) => {
    const { counter, closeInTime } = await member({ core });
    await counter.execute('', call);
    await counter.snapshot(call);
    erase('snapshots');
    await closeInTime();
    const again = await member({ core });
    expect(await again.counter.execute('', call)).toBe(2);
    await again.close();
  },
);

describe.skipIf(process.platform === 'win32').each(kinds)('%s that loses its journal', (_, open) => {
  test('withdraws from a copy of its directory, also after a new segment there', async () => {
    const { counter, close, backUp } = await open();
    await counter.execute('', call);
    renameSync(at(), at('moved'));
    copy(at('moved'), at());
    const large = () => counter.execute('x'.repeat(40_000), { timeoutMs: 500 }).catch(() => 1);
    const acknowledged = Math.max(await large(), await large());
    await logged(/deleted or moved.*in place of any copy/u);
    await expect(counter.execute('', call)).rejects.toMatchObject({ outcome: 'not-applied' });
    await backUp(at('saved'));
    expect((await inspectBackup(at('saved'), { state })).state.total).toBeGreaterThanOrEqual(acknowledged);
    await close();
  });

  test('fails its close just after its journal alone was removed', async () => {
    const { counter, closeInTime } = await open({ onFailure() {} });
    await counter.execute('', call);
    erase('journal');
    // On a slow machine, the member has withdrawn first.
    const told = await closeInTime().then(() => logs.join('\n'), String);
    expect(told).toContain('was deleted or moved');
  });
});

// Only Linux uses a lease.
test.runIf(process.platform === 'linux')('a lost lease ends a member that has withdrawn', async () => {
  refuse('statfs', () => 'ENOSYS');
  const onFailure = vi.fn<() => void>();
  const { counter, close } = await member({ onFailure });
  onTestFinished(close);
  await counter.execute('', call);
  rmSync(at('data/journal'), { recursive: true, maxRetries: 5 });
  await logged(/deleted or moved/u);
  writeFileSync(at('data/lock'), '1 - - another\n');
  await expect.poll(() => onFailure.mock.calls).toMatchObject([[{ code: 'E_DATA_LOCKED' }]]);
});
