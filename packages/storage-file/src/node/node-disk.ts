import fs from 'node:fs';
import { performance } from 'node:perf_hooks';
import zlib from 'node:zlib';
import { at, invariant, isFailure } from '@quorate/interface';
import type { Crc32, Disk, Failure } from '@quorate/interface';
import { HeldFileRetries, mayBeHeld } from '@quorate/interface/internal';
import { CpuWait } from './cpu-wait.ts';
import { DescriptorReserve } from './descriptor-reserve.ts';
import { DirectFile, readDirect } from './direct-file.ts';
import { DirectoryNames } from './directory-names.ts';
import { lockDirectory } from './directory-lock.ts';
import type { DirectoryLock } from './directory-lock.ts';
import { deniedAccess, diskFailure } from './disk-failures.ts';
import { resolveSyncLimits, warnOfUnknown } from './disk-options.ts';
import { defaultLeaseLimits } from './lock-lease.ts';
import type { Lease } from './lock-lease.ts';
import { callBack, whileValid } from './while-valid.ts';
import { pageBytes } from '../format/batch-format.ts';
import { createSyncGauge } from '../io/sync-mode.ts';
import type { SyncGauge, SyncLimits, SyncMode } from '../io/sync-mode.ts';
import type { Done } from '../io/whole-file.ts';

/** The options of {@link nodeDisk}. */
export interface NodeDiskOptions {
  /** The thresholds at which syncs move between the event loop and the thread pool. See `SyncLimits` for the defaults. */
  readonly syncLimits?: Partial<SyncLimits>;
  /**
   * Receives a warning if the disk cannot guarantee durability, for example because the file system cannot sync directories.
   * Default: warnings are dropped.
   */
  readonly report?: (text: string) => void;
  /** Computes the CRC-32 of stored data, such as `nodeHost().crc32`. Default: that of `node:zlib`. */
  readonly crc32?: Crc32;
}

/**
 * Writes and syncs above this size always run in the thread pool, and so do syncs of a file that has grown. Such syncs are left
 * out of the latency measurement.
 */
const smallBytes = 524_288;

/**
 * Creates a `Disk` for the local file system, using `node:fs`. Writes are positional and syncs use fdatasync. Both run
 * synchronously in the event loop while the disk is fast, and in the thread pool otherwise. An open, a rename or a removal that meets a file
 * which another program holds is repeated for five seconds.
 */
export function nodeDisk(options: NodeDiskOptions = {}): Disk {
  const { syncLimits, report = () => undefined, crc32 = zlib.crc32 } = options;
  warnOfUnknown(options, ['syncLimits', 'report', 'crc32']);
  return new NodeDisk(resolveSyncLimits(syncLimits), report, crc32);
}

/**
 * An open file. Callers get a handle that is never reused, unlike a descriptor, so that a late call cannot reach another file.
 */
interface OpenFile {
  readonly fd: number;
  readonly path: string;
  /** The lease on the file's directory, if that needs one. */
  readonly lease: Lease | undefined;
  /** The number of calls in the thread pool: the descriptor is closed after the last of them. */
  pending: number;
  closing: boolean;
  unsyncedBytes: number;
  bytes: number;
  /** True if the file's size has changed since the last sync, so that the next sync must also write metadata. */
  grown: boolean;
  direct: DirectFile | undefined;
  /** The time that direct writes have waited for the device since the last sync. */
  writingMs: number;
}

type Written = (written: number | Failure) => void;

class NodeDisk implements Disk {
  readonly crc32: Crc32;
  readonly #gauge: SyncGauge;
  readonly #files = new Map<number, OpenFile>();
  readonly #locks = new Map<string, DirectoryLock>();
  readonly #descriptors = new DescriptorReserve();
  readonly #cpuWait = new CpuWait();
  readonly #retries = new HeldFileRetries((delayMs, run) => void setTimeout(run, delayMs));
  readonly #names: DirectoryNames;
  readonly #directBuffers: Uint8Array[] = [];
  #nextFile = 1;

  constructor(limits: SyncLimits, report: (text: string) => void, crc32: Crc32) {
    this.crc32 = crc32;
    this.#gauge = createSyncGauge(limits, () => this.#cpuWait.sinceMarkMs(performance.now()));
    this.#names = new DirectoryNames(this.#descriptors, report, (name) => this.#locks.has(`${name}/lock`));
  }

  get syncMode(): SyncMode {
    return this.#gauge.mode;
  }

  open(name: string, mode: 'read' | 'write' | 'create', done: (file: number | Failure) => void): void {
    const denied = deniedAccess('open', name, mode === 'read' ? 'fs.read' : 'fs.write');
    if (denied !== undefined) return done(denied);
    const flags = mode === 'read' ? 'r' : mode === 'write' ? 'r+' : 'wx+';
    const lease = this.#lockOf(name)?.lease;
    const open = (settle: (file: number | Failure, isHeld?: boolean) => void): void =>
      this.#descriptors.open(name, flags, (error, fd) => {
        if (error) return settle(diskFailure('open', name, error), mayBeHeld(error, process.platform));
        const { size } = fs.fstatSync(fd);
        const file = this.#nextFile++;
        this.#files.set(file, {
          fd,
          path: name,
          lease,
          pending: 0,
          closing: false,
          unsyncedBytes: 0,
          bytes: size,
          grown: mode === 'create',
          direct: undefined,
          writingMs: 0,
        });
        settle(file);
      });
    this.#retries.run([name], mode === 'create' ? (settle) => whileValid(lease, () => open(settle), settle) : open, done);
  }

  write(file: number, offset: number, chunks: readonly Uint8Array[], done: Written): void {
    const open = this.#file(file);
    if (open.lease?.isValid() === false) return whileValid(open.lease, () => this.write(file, offset, chunks, done), done);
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
    const began = performance.now();
    if (bypass !== undefined) this.#cpuWait.mark(began);
    const finish = (error: NodeJS.ErrnoException | null, count: number): void => {
      this.#settle(open);
      const written = error ? 0 : Math.max(0, count - headBytes);
      if (written < bytes) direct?.forget();
      if (bypass !== undefined) open.writingMs += performance.now() - began;
      bypass?.written();
      if (!error) return done(written);
      if (error.code !== 'EINVAL' || bypass === undefined || open.closing) return done(diskFailure('write', open.path, error));
      // EINVAL means that the device needs a larger alignment than a page, so this file falls back to the page cache.
      this.bypassCache(file, false);
      this.write(file, offset, chunks, done);
    };
    const isInline = this.#gauge.mode === 'inline' && bytes <= smallBytes && (bypass === undefined || !open.grown);
    open.pending++;
    if (isInline) writeInline(bypass?.fd ?? open.fd, pages ?? chunks, offset - headBytes, finish);
    else fs.writev(bypass?.fd ?? open.fd, pages ?? chunks, offset - headBytes, finish);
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
    const next = (): void =>
      fs.read(open.fd, buffer, held, bytes - held, offset + held, (error, count) => {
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

  sync(file: number, done: Done): void {
    const open = this.#file(file);
    const bytes = open.unsyncedBytes;
    const small = !open.grown && bytes <= smallBytes;
    open.unsyncedBytes = 0;
    open.grown = false;
    // The time of direct writes counts as sync time, because they already wait for the device.
    const began = performance.now() - open.writingMs;
    if (open.writingMs === 0) this.#cpuWait.mark(began);
    open.writingMs = 0;
    if (small && this.#gauge.mode === 'inline') {
      try {
        fs.fdatasyncSync(open.fd);
      } catch (error) {
        return done(diskFailure('fdatasync', open.path, error as NodeJS.ErrnoException));
      }
      const now = performance.now();
      this.#gauge.record(now - began, now, bytes);
      return whileValid(open.lease, done, done);
    }
    open.pending++;
    fs.fdatasync(open.fd, (error) => {
      this.#settle(open);
      if (error) return done(diskFailure('fdatasync', open.path, error));
      const now = performance.now();
      if (small) this.#gauge.record(now - began, now, bytes);
      whileValid(open.lease, done, done);
    });
  }

  syncDirectory(name: string, done: Done): void {
    const denied = deniedAccess('sync', name, 'fs.read');
    if (denied !== undefined) return done(denied);
    this.#names.sync(name, (error) => done(error ? diskFailure(error.syscall ?? 'fsync', name, error) : undefined));
  }

  truncate(file: number, bytes: number, done: Done): void {
    const open = this.#file(file);
    open.direct?.forget();
    open.pending++;
    const finish: Done = (failed) => {
      this.#settle(open);
      done(failed);
    };
    const truncate = (): void =>
      fs.ftruncate(open.fd, bytes, (error) => finish(error ? diskFailure('truncate', open.path, error) : undefined));
    whileValid(open.lease, truncate, finish);
  }

  size(file: number, done: (bytes: number | Failure) => void): void {
    const open = this.#file(file);
    open.pending++;
    fs.fstat(open.fd, (error, stats) => {
      this.#settle(open);
      done(error ? diskFailure('stat', open.path, error) : stats.size);
    });
  }

  close(file: number): void {
    const open = this.#files.get(file);
    if (open === undefined) return;
    this.bypassCache(file, false);
    this.#files.delete(file);
    open.closing = true;
    if (open.pending === 0) this.#descriptors.close(open.fd);
  }

  rename(from: string, to: string, done: Done): void {
    this.#change('rename', [from, to], (finish) => fs.rename(from, to, finish), done);
  }

  remove(name: string, done: Done): void {
    this.#change('remove', [name], (finish) => fs.unlink(name, finish), done);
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

  list(name: string, done: (names: readonly string[] | Failure) => void): void {
    const denied = deniedAccess('list', name, 'fs.read');
    if (denied !== undefined) return done(denied);
    this.#descriptors.list(name, (error, names) => done(error ? diskFailure('list', name, error) : names));
  }

  makeDirectory(name: string, done: Done): void {
    const denied = deniedAccess('create directory', name, 'fs.write') ?? deniedAccess('stat', name, 'fs.read');
    if (denied !== undefined) return done(denied);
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
    this.#change('remove directory', [name], (finish) => fs.rmdir(name, finish), done);
  }

  lock(name: string, done: Done): void {
    void callBack(this.#lock(name), done, done);
  }

  unlock(name: string, done: Done): void {
    const lock = this.#locks.get(name);
    const guarded = <Result>(call: () => Result): Result | Failure => {
      try {
        return call();
      } catch (error) {
        return diskFailure('unlock', name, error as NodeJS.ErrnoException);
      }
    };
    const release = (): void => {
      this.#locks.delete(name);
      if (this.#locks.size === 0) for (const held of [this.#descriptors, this.#cpuWait]) held.end();
      const result = guarded(() => lock?.release());
      done(isFailure(result) ? result : undefined);
    };
    // The socket stays open between the attempts, so that no other process takes the lock file over. `release` reports any other error.
    this.#retries.run(
      this.#retries.guardedBy(name),
      (settle) => settle(undefined, guarded(() => lock?.removeFile()) === false),
      release,
    );
  }

  /** Changes a name. Each attempt checks the lease, because another process may take the directory while a file is held. */
  #change(
    operation: string,
    paths: readonly [string, ...string[]],
    call: (finish: fs.NoParamCallback) => void,
    done: Done,
  ): void {
    const [name] = paths;
    const lease = this.#lockOf(name)?.lease;
    const attempt = (settle: (failed?: Failure, isHeld?: boolean) => void): void => {
      const finish: fs.NoParamCallback = (error) =>
        settle(error ? diskFailure(operation, paths.join(' to '), error) : undefined, mayBeHeld(error, process.platform));
      whileValid(lease, () => call(finish), settle);
    };
    this.#retries.run(paths, attempt, done);
  }

  async #lock(name: string): Promise<Failure | undefined> {
    try {
      const lock = await lockDirectory(name, { limits: defaultLeaseLimits, descriptors: this.#descriptors });
      if (isFailure(lock)) return lock;
      this.#locks.set(name, lock);
      this.#descriptors.begin();
      this.#cpuWait.begin();
      return undefined;
    } catch (error) {
      return diskFailure('lock', name, error as NodeJS.ErrnoException);
    }
  }

  #lockOf(name: string): DirectoryLock | undefined {
    for (const [file, lock] of this.#locks) if (name.startsWith(file.slice(0, file.lastIndexOf('/') + 1))) return lock;
    return undefined;
  }

  #file(file: number): OpenFile {
    const open = this.#files.get(file);
    invariant(open !== undefined, 'the file is not open');
    return open;
  }

  #settle(open: OpenFile): void {
    open.pending--;
    if (open.closing && open.pending === 0) this.#descriptors.close(open.fd);
  }
}

/** Works like `fs.writev`, but blocks the event loop. */
function writeInline(
  fd: number,
  chunks: readonly Uint8Array[],
  offset: number,
  done: (error: NodeJS.ErrnoException | null, count: number) => void,
): void {
  let count: number;
  try {
    if (chunks.length === 1) count = fs.writeSync(fd, at(chunks, 0), 0, at(chunks, 0).length, offset);
    else count = fs.writevSync(fd, chunks, offset);
  } catch (error) {
    return done(error as NodeJS.ErrnoException, 0);
  }
  done(null, count);
}
