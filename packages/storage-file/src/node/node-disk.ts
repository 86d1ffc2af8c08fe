import fs from 'node:fs';
import { performance } from 'node:perf_hooks';
import zlib from 'node:zlib';
import { checkOptionNames, HeldFileRetries, invariant, isFailure, mayBeHeld } from '@quorate/interface';
import type { Crc32, Disk, Failure } from '@quorate/interface';
import { absolutePath } from './absolute-path.ts';
import { checkName } from './check-name.ts';
import { CpuWait } from './cpu-wait.ts';
import { DescriptorReserve } from './descriptor-reserve.ts';
import { DirectFile, readDirect } from './direct-file.ts';
import { DirectoryCalls } from './directories/directory-calls.ts';
import { LockedDirectories } from './directories/locked-directories.ts';
import { DirectoryNames } from './directory-names.ts';
import { lockDirectory } from './directory-lock.ts';
import { deniedAccess, diskFailure } from './disk-failures.ts';
import { hasSyncLimits, resolveSyncLimits } from './disk-options.ts';
import { inPool, writeInline } from './file-calls.ts';
import type { FileCall, FileCalls, Finished } from './file-calls.ts';
import { defaultLeaseLimits } from './lock-lease.ts';
import { openFile } from './open-file.ts';
import type { OpenFile } from './open-file.ts';
import { callBack, whileValid } from './while-valid.ts';
import { pageBytes } from '../format/batch-format.ts';
import { LoopShare } from '../io/loop-share.ts';
import { createSyncGauge } from '../io/sync-mode.ts';
import type { SyncGauge, SyncLimits, SyncMode } from '../io/sync-mode.ts';
import type { Done } from '../io/whole-file.ts';

/** The options of {@link nodeDisk}. */
export interface NodeDiskOptions {
  /** The thresholds at which syncs move between the event loop and the journal's thread. See `SyncLimits` for the defaults. */
  readonly syncLimits?: Partial<SyncLimits>;
  /**
   * Receives a warning if the disk cannot guarantee durability, for example because Windows refuses to sync a directory, or if
   * the journal's thread cannot start. Default: warnings are dropped.
   */
  readonly report?: (text: string) => void;
  /** Computes the CRC-32 of stored data, such as `nodeHost().crc32`. Default: that of `node:zlib`. */
  readonly crc32?: Crc32;
}

/**
 * Writes and syncs above this size never run in the event loop. Such syncs are left out of the latency measurement, and so are
 * those of a file that has grown, unless they stall in the event loop.
 */
const smallBytes = 524_288;

/**
 * Creates a `Disk` for the local file system, using `node:fs`. Writes are positional and syncs use fdatasync. Both run
 * synchronously in the event loop while the disk is fast, and on another thread otherwise. The journal then has a thread of its own. An
 * open, a rename or a removal that meets a file which another program holds is repeated for five seconds.
 */
export function nodeDisk(options: NodeDiskOptions = {}): Disk {
  const { syncLimits, report = () => undefined, crc32 = zlib.crc32 } = options;
  checkOptionNames('nodeDisk', options, ['syncLimits', 'report', 'crc32']);
  // A runtime that does not measure its idle time reports 0, so its loop counts as busy.
  const share = hasSyncLimits(syncLimits) ? undefined : new LoopShare(() => performance.eventLoopUtilization().idle);
  return new NodeDisk(resolveSyncLimits(syncLimits), share, report, crc32);
}

type Written = (written: number | Failure) => void;
type Synced = (failed?: Failure, waitedMs?: number) => void;

class NodeDisk implements Disk {
  readonly crc32: Crc32;
  readonly #gauge: SyncGauge;
  readonly #files = new Map<number, OpenFile>();
  readonly #directories = new LockedDirectories();
  readonly #newPriority: () => DirectoryCalls;
  readonly #descriptors = new DescriptorReserve();
  readonly #cpuWait = new CpuWait();
  readonly #retries = new HeldFileRetries((delayMs, run) => void setTimeout(run, delayMs));
  readonly #names: DirectoryNames;
  readonly #directBuffers: Uint8Array[] = [];
  #nextFile = 1;

  constructor(limits: SyncLimits, share: LoopShare | undefined, report: (text: string) => void, crc32: Crc32) {
    this.crc32 = crc32;
    this.#gauge = createSyncGauge(limits, () => this.#cpuWait.sinceMarkMs(performance.now()), share);
    this.#newPriority = () => new DirectoryCalls(this.#gauge, limits.stallMs, report);
    this.#names = new DirectoryNames(this.#descriptors, report, (name) => this.#directories.locks.has(`${name}/lock`));
  }

  get syncMode(): SyncMode {
    return this.#gauge.mode;
  }

  prioritize(folder: string): void {
    this.#directories.prioritize(folder);
  }

  isQueued(folder: string): boolean {
    return this.#directories.callsIn(folder)?.isQueued === true;
  }

  open(name: string, mode: 'read' | 'write' | 'create', done: (file: number | Failure) => void, isUnneeded = false): void {
    const denied = deniedAccess('open', name, mode === 'read' ? 'fs.read' : 'fs.write');
    if (denied !== undefined) return done(denied);
    const flags = mode === 'read' ? 'r' : mode === 'write' ? 'r+' : 'wx+';
    const lease = this.#directories.lockOf(name)?.lease;
    // The scrub opens files only to read them. On Windows its open file would keep a writer from replacing that file.
    const isBackground = isUnneeded || (mode === 'read' && process.platform !== 'win32');
    const open = (settle: (file: number | Failure, isHeld?: boolean) => void): void =>
      this.#descriptors.open(this.#directories.callsFor({ path: name, isBackground }), name, flags, (error, fd) => {
        if (error) return settle(diskFailure('open', name, error), mayBeHeld(error, process.platform));
        const { size, nlink } = fs.fstatSync(fd);
        const file = this.#nextFile++;
        this.#files.set(
          file,
          openFile({ fd, path: name, lease, isBackground, hadLinks: nlink > 0, bytes: size, grown: mode === 'create' }),
        );
        settle(file);
      });
    this.#retries.run([name], mode === 'create' ? (settle) => whileValid(lease, () => open(settle), settle) : open, done);
  }

  write(file: number, offset: number, chunks: readonly Uint8Array[], done: Written, syncFollows = false): void {
    const open = this.#file(file);
    if (open.lease?.isValid() === false)
      return whileValid(open.lease, () => this.write(file, offset, chunks, done, syncFollows), done);
    let bytes = 0;
    for (const chunk of chunks) bytes += chunk.length;
    open.unsyncedBytes += bytes;
    if (offset + bytes > open.bytes) {
      open.bytes = offset + bytes;
      open.grown = true;
    }
    const { direct } = open;
    const pages = direct?.pagesFor(offset, chunks, bytes);
    const bypass = pages && direct;
    const headBytes = bypass === undefined ? 0 : offset % pageBytes;
    const isInline = this.#gauge.mode === 'inline' && bytes <= smallBytes && (bypass === undefined || !open.grown);
    const began = performance.now();
    // Another thread measures its own waits.
    if (isInline && bypass !== undefined) this.#cpuWait.mark(began);
    const finish: Finished<number> = (error, count, report) => {
      this.#settle(open);
      const written = error ? 0 : Math.max(0, count - headBytes);
      if (written < bytes) direct?.forget();
      if (report !== undefined) {
        open.writingMs += report.diskMs;
        open.waitedMs += performance.now() - began - report.diskMs;
      } else if (bypass !== undefined) open.writingMs += performance.now() - began;
      if (!open.syncedAhead?.error) open.syncedAhead = report?.sync;
      bypass?.written();
      if (!error) return done(written);
      if (error.code !== 'EINVAL' || bypass === undefined || open.closing) return done(diskFailure('write', open.path, error));
      // EINVAL means that the device needs a larger alignment than a page, so this file falls back to the page cache.
      this.bypassCache(file, false);
      this.write(file, offset, chunks, done, syncFollows);
    };
    open.pending++;
    if (isInline) return writeInline(bypass?.fd ?? open.fd, pages ?? chunks, offset - headBytes, finish);
    const args = [bypass?.fd ?? open.fd, pages ?? chunks, offset - headBytes];
    const thenSync = syncFollows ? open.fd : undefined;
    this.#directories.callsFor(open, syncFollows).run({ name: 'writev', args, isLong: bytes > smallBytes, thenSync }, finish);
  }

  bypassCache(file: number, isWanted: boolean): void {
    const open = this.#file(file);
    if (isWanted) open.direct ??= DirectFile.beside(open.fd, this.#directBuffers);
    else {
      open.direct?.close();
      open.direct = undefined;
    }
  }

  read(file: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void {
    // The buffer need not be zeroed, because only the part that the read fills is returned.
    this.readInto(file, offset, new Uint8Array(Buffer.allocUnsafeSlow(bytes).buffer, 0, bytes), done);
  }

  readInto(file: number, offset: number, buffer: Uint8Array, done: (data: Uint8Array | Failure) => void): void {
    const open = this.#file(file);
    const bytes = buffer.length;
    open.pending++;
    let held = 0;
    const isLong = bytes > smallBytes;
    const next = (): void =>
      this.#directories
        .callsFor(open)
        .run<number>({ name: 'read', args: [open.fd, buffer, held, bytes - held, offset + held], isLong }, (error, count) => {
          if (!error && count > 0 && held + count < bytes) {
            held += count;
            return next();
          }
          this.#settle(open);
          if (error) return done(diskFailure('read', open.path, error));
          held += count;
          done(held === bytes ? buffer : buffer.subarray(0, held));
        });
    next();
  }

  readUncached(file: number, offset: number, bytes: number, done: (data: Uint8Array | Failure) => void): void {
    const { fd, path } = this.#file(file);
    readDirect(fd, { offset, bytes }, (error, data) => {
      if (error !== undefined) done(diskFailure('read', path, error));
      else if (data === undefined) this.read(file, offset, bytes, done);
      else done(data);
    });
  }

  sync(file: number, done: Synced): void {
    const open = this.#file(file);
    const bytes = open.unsyncedBytes;
    const small = !open.grown && bytes <= smallBytes;
    open.unsyncedBytes = 0;
    open.grown = false;
    // The time of direct writes counts as sync time, because they already wait for the device.
    const { writingMs, waitedMs, syncedAhead } = open;
    const began = performance.now() - writingMs;
    if (writingMs === 0) this.#cpuWait.mark(began);
    open.writingMs = open.waitedMs = 0;
    open.syncedAhead = undefined;
    const finish = (error: NodeJS.ErrnoException | null, netMs?: number): void => {
      if (error) return done(diskFailure('fdatasync', open.path, error));
      const now = performance.now();
      let diskMs = netMs ?? now - began;
      if (small) diskMs = this.#gauge.record(diskMs, now, bytes, netMs !== undefined);
      whileValid(open.lease, () => done(undefined, waitedMs + (now - began - diskMs)), done);
    };
    if (syncedAhead !== undefined) return finish(syncedAhead.error, writingMs);
    if (small && this.#gauge.mode === 'inline') {
      try {
        fs.fdatasyncSync(open.fd);
      } catch (error) {
        return finish(error as NodeJS.ErrnoException);
      }
      return finish(null);
    }
    open.pending++;
    this.#directories
      .callsFor(open)
      .run({ name: 'fdatasync', args: [open.fd], isLong: bytes > smallBytes }, (error, _, report) => {
        this.#settle(open);
        finish(error, report && writingMs + report.diskMs);
      });
  }

  syncDirectory(name: string, done: Done): void {
    const denied = deniedAccess('sync', name, 'fs.read');
    if (denied !== undefined) return done(denied);
    this.#names.sync(this.#directories.callsIn(name)?.others ?? inPool, name, (error) =>
      done(error ? diskFailure(error.syscall ?? 'fsync', name, error) : undefined),
    );
  }

  truncate(file: number, bytes: number, done: Done): void {
    const open = this.#file(file);
    open.direct?.forget();
    open.pending++;
    const finish: Done = (failed) => {
      this.#settle(open);
      if (!open.syncedAhead?.error) open.syncedAhead = undefined;
      done(failed);
    };
    const truncate = (): void =>
      this.#directories
        .callsFor(open)
        .run({ name: 'ftruncate', args: [open.fd, bytes] }, (error) =>
          finish(error ? diskFailure('truncate', open.path, error) : undefined),
        );
    whileValid(open.lease, truncate, finish);
  }

  size(file: number, done: (bytes: number | Failure) => void): void {
    const open = this.#file(file);
    open.pending++;
    this.#directories.callsFor(open).run<{ size: number }>({ name: 'fstat', args: [open.fd] }, (error, stats) => {
      this.#settle(open);
      done(error ? diskFailure('stat', open.path, error) : stats.size);
    });
  }

  checkName(file: number, done: (isSame: boolean | Failure) => void): void {
    const open = this.#file(file);
    open.pending++;
    const finish = (result: boolean | Failure): void => {
      this.#settle(open);
      done(result);
    };
    whileValid(open.lease, () => checkName(this.#directories.callsFor(open), open, finish), finish);
  }

  close(file: number): void {
    const open = this.#files.get(file);
    if (open === undefined) return;
    this.bypassCache(file, false);
    this.#files.delete(file);
    open.closing = true;
    if (open.pending === 0) this.#descriptors.close(this.#directories.callsFor(open), open.fd);
  }

  rename(from: string, to: string, done: Done): void {
    this.#change('rename', [from, to], 'rename', (failed) => {
      if (failed === undefined) for (const open of this.#files.values()) if (open.path === from) open.path = to;
      done(failed);
    });
  }

  remove(name: string, done: Done): void {
    this.#change('remove', [name], 'unlink', done);
  }

  freeBytes(name: string): number | undefined {
    try {
      const { blocks, bavail, bsize } = fs.statfsSync(name);
      // Some user-space and memory file systems report no size at all.
      return blocks > 0 ? bavail * bsize : undefined;
    } catch {
      return undefined; // The next write reports what is wrong with the directory.
    }
  }

  absolutePath(name: string): string {
    return absolutePath(name);
  }

  list(name: string, done: (names: readonly string[] | Failure) => void): void {
    const denied = deniedAccess('list', name, 'fs.read');
    if (denied !== undefined) return done(denied);
    this.#descriptors.list(this.#directories.callsIn(name)?.others ?? inPool, name, (error, names) =>
      done(error ? diskFailure('list', name, error) : names),
    );
  }

  makeDirectory(name: string, done: Done): void {
    const denied = deniedAccess('create directory', name, 'fs.write') ?? deniedAccess('stat', name, 'fs.read');
    if (denied !== undefined) return done(denied);
    // A folder that is in use exists.
    if (this.#directories.callsIn(name) !== undefined) return done();
    this.#names.make(name, (error) => {
      if (error) return done(diskFailure('create directory', name, error));
      fs.stat(name, (statError, stats) => {
        if (statError) done(diskFailure('stat', name, statError));
        else
          done(
            stats.isDirectory()
              ? undefined
              : diskFailure('create directory', name, { code: 'ENOTDIR', message: 'not a directory' }),
          );
      });
    });
  }

  removeDirectory(name: string, done: Done): void {
    this.#change('remove directory', [name], 'rmdir', done);
  }

  lock(name: string, done: Done): void {
    void callBack(this.#lock(name), done, done);
  }

  unlock(name: string, done: Done): void {
    const lock = this.#directories.locks.get(name);
    const guarded = <Result>(call: () => Result): Result | Failure => {
      try {
        return call();
      } catch (error) {
        return diskFailure('unlock', name, error as NodeJS.ErrnoException);
      }
    };
    const release = (): void => {
      this.#directories.locks.delete(name);
      if (this.#directories.locks.size === 0) for (const held of [this.#descriptors, this.#cpuWait]) held.end();
      const result = guarded(() => lock?.release());
      done(isFailure(result) ? result : undefined);
    };
    const calls = this.#directories.calls.get(name);
    // The socket stays open between the attempts, so that no other process takes the lock file over. `release` reports any other error.
    const removeFile = (): void =>
      this.#retries.run(
        this.#retries.guardedBy(name),
        (settle) => settle(undefined, guarded(() => lock?.removeFile()) === false),
        release,
      );
    this.#directories.calls.delete(name);
    if (calls === undefined) removeFile();
    else calls.end(removeFile);
  }

  /** Changes a name. Each attempt checks the lease, because another process may take the directory while a file is held. */
  #change(operation: string, paths: readonly [string, ...string[]], call: FileCall['name'], done: Done): void {
    const [name] = paths;
    const lease = this.#directories.lockOf(name)?.lease;
    const attempt = (settle: (failed?: Failure, isHeld?: boolean) => void): void => {
      const finish: fs.NoParamCallback = (error) =>
        settle(error ? diskFailure(operation, paths.join(' to '), error) : undefined, mayBeHeld(error, process.platform));
      whileValid(lease, () => this.#directories.callsFor({ path: name }).run({ name: call, args: paths }, finish), settle);
    };
    this.#retries.run(paths, attempt, done);
  }

  async #lock(name: string): Promise<Failure | undefined> {
    try {
      const calls = (): FileCalls => this.#directories.callsFor({ path: name });
      const lock = await lockDirectory(name, { limits: defaultLeaseLimits, descriptors: this.#descriptors, calls });
      if (isFailure(lock)) return lock;
      this.#directories.locks.set(name, lock);
      this.#directories.calls.set(name, this.#newPriority());
      this.#descriptors.begin();
      this.#cpuWait.begin();
      return undefined;
    } catch (error) {
      return diskFailure('lock', name, error as NodeJS.ErrnoException);
    }
  }

  #file(file: number): OpenFile {
    const open = this.#files.get(file);
    invariant(open !== undefined, 'the file is not open');
    return open;
  }

  #settle(open: OpenFile): void {
    open.pending--;
    if (open.closing && open.pending === 0) this.#descriptors.close(this.#directories.callsFor(open), open.fd);
  }
}
