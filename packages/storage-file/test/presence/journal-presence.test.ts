import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { sampleEntries, sampleIdentity, sampleMeta } from '@quorate/conformance/internal';
import { failure, isFailure } from '@quorate/interface';
import type { Failure, Recovered } from '@quorate/interface';
import { refuse } from '../../../../tests/support/refuse-files.ts';
import { fileSharedStorage, fileStorage, nodeDisk } from '../../src/index.ts';

async function ask<T>(call: (done: (result: T | Failure) => void) => void): Promise<T> {
  const result = await new Promise<T | Failure>(call);
  if (isFailure(result)) throw new Error(`${result.code}: ${result.text}`);
  return result;
}

function scratch(): string {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'quorate-presence-'));
  onTestFinished(() => {
    vi.restoreAllMocks();
    fs.rmSync(root, { recursive: true, force: true, maxRetries: 10 });
  });
  return path.join(root, 'data');
}

/** Opens a storage with one batch. Its checks run only when the test calls `check`. */
async function watched({ directory = scratch(), create = fileStorage, ...options } = {}) {
  const [reports, warnings] = [[] as (string | undefined)[], [] as string[]];
  let due: (() => void) | undefined;
  let onScheduled = (): void => undefined;
  const at = (deadlineMs: number, run: () => void) => {
    if (deadlineMs !== 1000) return { cancel: clearImmediate.bind(undefined, setImmediate(run)) };
    due = run;
    onScheduled();
    return { cancel: () => (due = undefined) };
  };
  const host = { at, endOfTurn: setImmediate, monotonicMs: () => 0 };
  const disk = nodeDisk({ syncLimits: { stallMs: Infinity, slowMs: Infinity } });
  const storage = create({ directory, disk, host, segmentBytes: 65_536, report: (text) => warnings.push(text), ...options });
  const close = (): Promise<unknown> => new Promise((done) => storage.close(done));
  await ask((done) => storage.open(sampleIdentity, done));
  onTestFinished(async () => void (await close()));
  let last = (await ask<Recovered>((done) => storage.journal.open(done))).runs.at(-1)?.to ?? 0;
  const append = (bytes = 10): Promise<number> =>
    ask((done) => {
      storage.journal.onFailure = done;
      storage.journal.onDurable = () => done(last);
      storage.journal.append({ entries: [sampleEntries(++last, ['x'.repeat(bytes)])], commit: 0 });
      storage.journal.flush();
    });
  const remember = (peer: number) => ask((done) => storage.rememberPeer(peer, 'disk', done));
  await append();
  // This waits for the record of the first batch too.
  await remember(7);
  const stop = storage.watchFiles((problem) => reports.push(problem?.code));
  const check = async (times = 1): Promise<void> => {
    for (let left = times; left > 0; left--)
      await new Promise<void>((resolve) => {
        onScheduled = resolve;
        due();
      });
  };
  const segment = `${directory}/journal/0000000000000001.seg`;
  const move = (): void => fs.renameSync(directory, `${directory}.old`);
  const moveBack = (): void => fs.renameSync(`${directory}.old`, directory);
  const isTicking = (): boolean => due !== undefined;
  return {
    storage,
    disk,
    directory,
    segment,
    reports,
    warnings,
    append,
    remember,
    check,
    close,
    stop,
    isTicking,
    move,
    moveBack,
  };
}

const erase = (name: string): void => fs.rmSync(name, { recursive: true });
const copy = (from: string, to: string): void =>
  fs.cpSync(from, to, { recursive: true, filter: (name) => !/lock[^/]*$/u.test(name) });

// Windows moves no folder that has open files.
describe.skipIf(process.platform === 'win32')('a journal', () => {
  it.each([
    ['its directory is deleted', ({ directory }) => erase(directory)],
    ['its directory is moved', ({ move }) => move()],
    ['a file takes the place of its directory', ({ move, directory }) => (move(), fs.writeFileSync(directory, ''))],
    ['its segment is renamed', ({ segment }) => fs.renameSync(segment, `${segment}.old`)],
    ['a copy replaces its segment', ({ segment }) => (copy(segment, `${segment}.new`), fs.renameSync(`${segment}.new`, segment))],
  ])('is reported missing once, at the second check after %s', async (_, harm) => {
    const subject = await watched();
    const { check, reports, warnings, close } = subject;
    await check(2);
    harm(subject);
    await check();
    expect(reports).toEqual([]);
    await check();
    expect(reports).toEqual(['E_DISK_MISSING']);
    await check(2);
    expect([reports.length, warnings]).toEqual([1, []]);
    if (fs.statSync(subject.directory, { throwIfNoEntry: false })?.isFile()) erase(subject.directory);
    expect(await close()).toBeUndefined();
  });

  it('is reported missing without an older segment', async () => {
    const { append, check, segment, reports } = await watched();
    for (const bytes of [40_000, 40_000]) await append(bytes);
    erase(segment);
    await check(2);
    expect(reports).toEqual(['E_DISK_MISSING']);
  });

  it('is not reported after misses that are not in a row', async () => {
    const { check, move, moveBack, reports } = await watched();
    for (const change of [move, moveBack, move, moveBack]) {
      change();
      await check();
    }
    expect(reports).toEqual([]);
  });

  it('is not reported for other errors, which warn once each time that they begin', async () => {
    const { check, disk, reports, warnings } = await watched();
    for (const call of ['list', 'checkName'] as const) {
      const spy = vi.spyOn(disk, call).mockImplementation((_, done) => done(failure('E_DISK_IO', `no ${call}`, 74)));
      await check(3);
      spy.mockRestore();
      await check();
    }
    expect(reports).toEqual([]);
    expect(warnings).toEqual(
      ['list', 'checkName'].map((call) => expect.stringMatching(`^E_DISK_IO: could not check .*no ${call}`)),
    );
  });

  it('is not reported on a file system that counts no links, and changes all other numbers', async () => {
    let number = 0;
    for (const name of ['statSync', 'fstatSync'] as const) {
      const original = fs[name];
      vi.spyOn(fs, name).mockImplementation((file, options) => {
        const stats = original(file, options);
        return stats?.isFile() ? Object.assign(stats, { nlink: 0, ino: ++number, dev: number, ctimeMs: number }) : stats;
      });
    }
    const { check, reports, warnings } = await watched();
    await check(3);
    expect([reports, warnings]).toEqual([[], []]);
  });

  it('is not reported for a segment that is recycled during a check', async () => {
    const { storage, disk, append, check, segment, move, moveBack, reports } = await watched();
    move();
    await check();
    moveBack();
    const answer = new Promise<(found: Failure) => void>((resolve) => {
      vi.spyOn(disk, 'checkName').mockImplementationOnce((_, done) => resolve(done));
    });
    const checked = check();
    for (const bytes of [40_000, 40_000, 40_000]) await append(bytes);
    storage.journal.append({ entries: [], commit: 4, compactBelow: 5 });
    await append();
    await append();
    expect(storage.journal.stats()).toMatchObject({ segments: 1 });
    fs.rmSync(segment, { force: true });
    (await answer)(failure('E_DISK_MISSING', 'it has a new name', 74));
    await checked;
    expect(reports).toEqual([]);
  });

  it.each([
    ['a member', fileStorage],
    ['a node', fileSharedStorage],
  ])('of %s postpones a new segment and the identity until its directory is moved back', async (_, create) => {
    const { directory, append, remember, check, move, moveBack, reports, close } = await watched({ create });
    move();
    await append(40_000);
    const ended: unknown[] = [];
    const work = [append(40_000), remember(8)].map((promise) => promise.finally(() => ended.push(promise)));
    await check(5);
    expect([ended, fs.existsSync(directory)]).toEqual([[], false]);
    moveBack();
    await check();
    await Promise.all(work);
    expect(reports).toEqual(['E_DISK_MISSING', undefined]);
    expect(await close()).toBeUndefined();
    expect(await (await watched({ directory, create })).append()).toBe(5);
  });

  it('stays missing if only a copy comes back, which new writes would not reach', async () => {
    const { directory, segment, check, move, moveBack, reports } = await watched();
    const changedMs = fs.statSync(segment).ctimeMs;
    move();
    await check(2);
    // The clock of a file system may advance in steps of several milliseconds.
    await expect.poll(() => (copy(`${directory}.old`, directory), fs.statSync(segment).ctimeMs)).toBeGreaterThan(changedMs);
    await check(2);
    expect(reports).toEqual(['E_DISK_MISSING']);
    erase(directory);
    moveBack();
    await check();
    expect(reports).toEqual(['E_DISK_MISSING', undefined]);
  });

  it('fails its close just after a copy has replaced it', async () => {
    const { directory, segment, move, append, close } = await watched();
    move();
    copy(`${directory}.old`, directory);
    const changedMs = (name: string): number => fs.statSync(name).ctimeMs;
    const original = segment.replace(directory, `${directory}.old`);
    await expect.poll(() => append().then(() => changedMs(original) > changedMs(segment))).toBe(true);
    expect(await close()).toMatchObject({ code: 'E_DISK_MISSING' });
  });

  it('changes nothing in the directory of a new member at the same path', async () => {
    const old = await watched();
    erase(old.directory);
    await old.check(2);
    await (await watched({ directory: old.directory })).close();
    fs.writeFileSync(`${old.directory}/snapshots/theirs.snapshot`, '');
    const contents = () =>
      fs
        .readdirSync(old.directory, { recursive: true, withFileTypes: true })
        .map((entry) => [entry.name, entry.isFile() && fs.readFileSync(path.join(entry.parentPath, entry.name), 'latin1')]);
    const before = contents();
    const remembered = old.remember(8).catch(({ message }) => message);
    old.storage.snapshots.removeAllBut([]);
    await expect(ask((done) => old.storage.snapshots.writer(sampleMeta(1), false, done))).rejects.toThrow('deleted or moved');
    await old.check();
    expect(await old.close()).toBeUndefined();
    expect(await remembered).toMatch(/^E_DISK_MISSING/u);
    expect(contents()).toEqual(before);
  });

  it('of a node does not create its moved directory anew for a snapshot', async () => {
    const { storage, directory, move } = await watched({ create: fileSharedStorage });
    await ask((done) => storage.createReplica({ member: 5, description: Uint8Array.of(1) }, 1, done));
    move();
    await expect(ask((done) => storage.storageOf(5).snapshots.writer(sampleMeta(1), false, done))).rejects.toThrow('ENOENT');
    expect(fs.existsSync(directory)).toBe(false);
  });

  it.each(['before', 'after'])('of a node lets a replica close %s its write is postponed', async (when) => {
    const { storage, directory, append, check, close } = await watched({ create: fileSharedStorage });
    await ask((done) => storage.createReplica({ member: 5, description: Uint8Array.of(1) }, 1, done));
    const { journal } = storage.storageOf(5);
    await ask((done) => journal.open(done));
    erase(directory);
    await append(40_000);
    journal.append({ entries: [sampleEntries(1, ['x'.repeat(40_000)])], commit: 0 });
    journal.flush();
    if (when === 'after') await check(5);
    expect(await new Promise((done) => journal.close(done))).toBeUndefined();
    expect(await close()).toBeUndefined();
  });

  it('leaves a failure to its caller if that recurs beside an intact journal', async () => {
    const { disk, remember, check } = await watched();
    const renames = vi.spyOn(disk, 'rename').mockImplementation((_, __, done) => done(failure('E_DISK_MISSING', 'no file', 74)));
    const failed = remember(8).catch(({ message }) => message);
    for (const count of [1, 2]) {
      await expect.poll(() => renames.mock.calls.length).toBe(count);
      await check();
    }
    expect(await failed).toBe('E_DISK_MISSING: no file');
  });

  it.each([true, false])('closes without an error just after its directory was removed (reserve: %s)', async (reserve) => {
    const { directory, close, warnings, isTicking } = await watched({ reserve });
    erase(directory);
    expect([await close(), warnings, fs.existsSync(directory), isTicking()]).toEqual([undefined, [], false, false]);
  });

  it('is not taken for damaged by a scrub that meets its missing files first', async () => {
    const { storage, move, moveBack, check, directory } = await watched();
    const pass = (): Promise<string[]> =>
      new Promise((resolve) => {
        const events: string[] = [];
        const stop = storage.scrub(1, ({ type }) => (events.push(type), type === 'passed' && (stop(), resolve(events))));
      });
    move();
    expect(await pass()).toEqual(['passed']);
    await check(2);
    expect(await pass()).toEqual(['passed']);
    moveBack();
    await check();
    erase(`${directory}/identity`);
    expect(await pass()).toEqual(['skipped', 'passed']);
  });

  it('keeps no timer once its member has ended', async () => {
    const { stop, isTicking } = await watched();
    stop();
    expect(isTicking()).toBe(false);
  });
});

it('an existing directory gets no .gitignore because its listing has failed', async () => {
  const [directory, disk] = [scratch(), nodeDisk()];
  fs.mkdirSync(directory);
  vi.spyOn(disk, 'list').mockImplementationOnce((_, done) => done(failure('E_DISK_IO', 'no listing', 74)));
  await watched({ directory, disk, reserve: false });
  expect(fs.readdirSync(directory)).not.toContain('.gitignore');
});

// Only Linux uses a lease.
describe.runIf(process.platform === 'linux')('a journal on shared storage', () => {
  async function leased() {
    refuse('statfs', () => 'ENOSYS');
    const subject = await watched();
    const now = performance.now.bind(performance);
    const expire = (): void => void vi.spyOn(performance, 'now').mockImplementation(() => now() + 3000);
    return { ...subject, expire };
  }

  it('acknowledges nothing while its directory is away, and goes on with the lock that returns', async () => {
    const { append, check, move, moveBack, expire, reports } = await leased();
    move();
    expire();
    const durable = vi.fn<() => void>();
    const written = append().then(durable);
    await check(2);
    expect([reports, durable.mock.calls]).toEqual([['E_DISK_MISSING'], []]);
    moveBack();
    await check();
    await written;
    expect(reports).toEqual(['E_DISK_MISSING', undefined]);
  });

  it('acknowledges nothing once a renewal has missed its lock, although the lease has not run out', async () => {
    const { append, check, move, moveBack } = await leased();
    const exists = vi.spyOn(fs, 'existsSync');
    move();
    await expect.poll(() => exists.mock.calls.length).toBeGreaterThan(0);
    const durable = vi.fn<() => void>();
    const written = append().then(durable);
    await check();
    expect(durable).not.toHaveBeenCalled();
    moveBack();
    await expect.poll(() => check().then(() => durable.mock.calls.length)).toBe(1);
    await written;
  });

  it.each([
    ['names another holder', (lock: string) => fs.writeFileSync(lock, '1 - - another\n')],
    ['is gone from a directory that exists', erase],
  ])('reports a lost lease if its lock %s, although its segment is missing too', async (_, takeOver) => {
    const { directory, segment, check, expire, reports } = await leased();
    takeOver(`${directory}/lock`);
    erase(segment);
    expire();
    await check();
    expect(reports).toEqual(['E_DATA_LOCKED']);
  });
});
