import fs from 'node:fs';
import { performance } from 'node:perf_hooks';
import zlib from 'node:zlib';
import { at, invariant, isFailure } from '@quorate/interface';
import type { Crc32, Disk, Failure } from '@quorate/interface';
import { DescriptorReserve } from './descriptor-reserve.ts';
import { DirectFile } from './direct-file.ts';
import { DirectoryNames } from './directory-names.ts';
import { lockDirectory } from './directory-lock.ts';
import type { DirectoryLock } from './directory-lock.ts';
import { diskFailure } from './disk-failures.ts';
import { defaultLeaseLimits } from './lock-lease.ts';
import type { Lease } from './lock-lease.ts';
import { pageBytes } from '../batch-format.ts';
import { createSyncGauge, defaultSyncLimits } from '../sync-mode.ts';
import type { SyncGauge, SyncLimits, SyncMode } from '../sync-mode.ts';
import type { Done } from '../whole-file.ts';

/** The options of {@link nodeDisk}. */
export interface NodeDiskOptions {
  /** When syncs move from the event loop to the thread pool and back, in milliseconds; see `SyncLimits`. */
  readonly syncLimits?: Partial<SyncLimits>;
  /** Writes one line to the operator's log where the disk cannot keep a promise completely, such as "directories cannot be synced here". */
  readonly report?: (text: string) => void;
  /** Computes the CRC-32 of stored data, such as `nodeHost().crc32`. Default: that of `node:zlib`. */
  readonly crc32?: Crc32;
}

/**
 * Larger writes and syncs, and syncs of a file that has grown, always run in the thread pool, and do not count when the speed of syncs is
 * measured.
 */
const smallBytes = 524_288;

/**
 * Creates a disk on the files of this machine, through `node:fs`. Writes are positional and syncs use fdatasync; both run in the event loop
 * while that is fast.
 */
export function nodeDisk(options: NodeDiskOptions = {}): Disk {
  const { syncLimits, report = () => undefined, crc32 = zlib.crc32 } = options;
  return new NodeDisk(createSyncGauge({ ...defaultSyncLimits, ...syncLimits }), report, crc32);
}

/** An open file. The number that callers get is never reused, so that a late call cannot reach another file. */
interface OpenFile {
  readonly fd: number;
  readonly path: string;
  /** The lease of the file's directory, where it needs one. */
  readonly lease: Lease | undefined;
  /** The number of calls in the thread pool: the descriptor is closed after the last of them. */
  pending: number;
  closing: boolean;
  unsyncedBytes: number;
  bytes: number;
  /** True where the file's size has changed since the last sync, so that the next one must write metadata. */
  grown: boolean;
  direct: DirectFile | undefined;
  /** The time that direct writes have waited for the device since the last sync. */
  writingMs: number;
}

/** One call of the kernel. */
interface Write {
  readonly fd: number;
  readonly offset: number;
  readonly chunks: readonly Uint8Array[];
  readonly isInline: boolean;
}

type Written = (written: number | Failure) => void;
/** `written` is 0 beside an error. */
type Wrote = (error: NodeJS.ErrnoException | null, written: number) => void;

class NodeDisk implements Disk {
  readonly crc32: Crc32;
  readonly #gauge: SyncGauge;
  readonly #files = new Map<number, OpenFile>();
  readonly #locks = new Map<string, DirectoryLock>();
  readonly #descriptors = new DescriptorReserve();
  readonly #names: DirectoryNames;
  readonly #directBuffers: Uint8Array[] = [];
  #nextFile = 1;

  constructor(gauge: SyncGauge, report: (text: string) => void, crc32: Crc32) {
    this.crc32 = crc32;
    this.#gauge = gauge;
    this.#names = new DirectoryNames(this.#descriptors, report);
  }

  get syncMode(): SyncMode {
    return this.#gauge.mode;
  }

  open(name: string, mode: 'read' | 'write' | 'create', done: (file: number | Failure) => void): void {
    const flags = mode === 'read' ? 'r' : mode === 'write' ? 'r+' : 'wx+';
    const lease = this.#leaseOf(name);
    const open = (): void =>
      this.#descriptors.open(name, flags, (error, fd) => {
        if (error !== null) return done(diskFailure('open', name, error));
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
        done(file);
      });
    if (mode === 'create') whileValid(lease, open, done);
    else open();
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
    const isInline = this.#gauge.mode === 'inline' && bytes <= smallBytes;
    const finish: Wrote = (error, written) => {
      if (written < bytes) direct?.forget();
      done(error === null ? written : diskFailure('write', open.path, error));
    };
    if (direct === undefined || pages === undefined) return this.#write(open, { fd: open.fd, offset, chunks, isInline }, finish);
    const headBytes = offset % pageBytes;
    const began = performance.now();
    this.#write(
      open,
      { fd: direct.fd, offset: offset - headBytes, chunks: [pages], isInline: isInline && !open.grown },
      (error, written) => {
        open.writingMs += performance.now() - began;
        direct.written();
        if (error?.code !== 'EINVAL' || open.closing) return finish(error, Math.max(0, written - headBytes));
        // The device wants larger blocks than pages.
        this.bypassCache(file, false);
        this.write(file, offset, chunks, done);
      },
    );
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
    // Not zeroed first, because only the part that the read fills is handed out.
    this.readInto(file, offset, new Uint8Array(Buffer.allocUnsafeSlow(bytes).buffer, 0, bytes), done);
  }

  readInto(file: number, offset: number, buffer: Uint8Array, done: (data: Uint8Array | Failure) => void): void {
    const open = this.#file(file);
    const bytes = buffer.length;
    open.pending++;
    let held = 0;
    const next = (): void =>
      fs.read(open.fd, buffer, held, bytes - held, offset + held, (error, count) => {
        if (error === null && count > 0 && held + count < bytes) {
          held += count;
          return next();
        }
        this.#settle(open);
        if (error !== null) return done(diskFailure('read', open.path, error));
        held += count;
        done(held === bytes ? buffer : buffer.subarray(0, held));
      });
    next();
  }

  sync(file: number, done: Done): void {
    const open = this.#file(file);
    const small = !open.grown && open.unsyncedBytes <= smallBytes;
    open.unsyncedBytes = 0;
    open.grown = false;
    // A direct write does part of the work of the sync.
    const began = performance.now() - open.writingMs;
    open.writingMs = 0;
    if (small && this.#gauge.mode === 'inline') {
      try {
        fs.fdatasyncSync(open.fd);
      } catch (error) {
        return done(diskFailure('fdatasync', open.path, error as NodeJS.ErrnoException));
      }
      const now = performance.now();
      this.#gauge.record(now - began, now);
      return whileValid(open.lease, done, done);
    }
    open.pending++;
    fs.fdatasync(open.fd, (error) => {
      this.#settle(open);
      if (error !== null) return done(diskFailure('fdatasync', open.path, error));
      const now = performance.now();
      if (small) this.#gauge.record(now - began, now);
      whileValid(open.lease, done, done);
    });
  }

  syncDirectory(name: string, done: Done): void {
    this.#names.sync(name, (error) => done(error === null ? undefined : diskFailure(error.syscall ?? 'fsync', name, error)));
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
      fs.ftruncate(open.fd, bytes, (error) => finish(error === null ? undefined : diskFailure('truncate', open.path, error)));
    whileValid(open.lease, truncate, finish);
  }

  size(file: number, done: (bytes: number | Failure) => void): void {
    const open = this.#file(file);
    open.pending++;
    fs.fstat(open.fd, (error, stats) => {
      this.#settle(open);
      done(error === null ? stats.size : diskFailure('stat', open.path, error));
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
    const rename = (): void =>
      fs.rename(from, to, (error) => done(error === null ? undefined : diskFailure('rename', from, error)));
    whileValid(this.#leaseOf(from), rename, done);
  }

  remove(name: string, done: Done): void {
    const remove = (): void => fs.unlink(name, (error) => done(error === null ? undefined : diskFailure('remove', name, error)));
    whileValid(this.#leaseOf(name), remove, done);
  }

  list(name: string, done: (names: readonly string[] | Failure) => void): void {
    this.#descriptors.list(name, (error, names) => done(error === null ? names : diskFailure('list', name, error)));
  }

  makeDirectory(name: string, done: Done): void {
    this.#names.make(name, (error) => {
      if (error !== null) return done(diskFailure('make directory', name, error));
      fs.stat(name, (unread, stats) => {
        if (unread !== null) done(diskFailure('stat', name, unread));
        else
          done(
            stats.isDirectory()
              ? undefined
              : diskFailure('make directory', name, { code: 'ENOTDIR', message: 'not a directory' }),
          );
      });
    });
  }

  lock(name: string, done: Done): void {
    void answer(this.#lock(name), done, done);
  }

  unlock(name: string, done: Done): void {
    const lock = this.#locks.get(name);
    this.#locks.delete(name);
    if (this.#locks.size === 0) this.#descriptors.end();
    let failed: Failure | undefined;
    try {
      lock?.release();
    } catch (error) {
      failed = diskFailure('unlock', name, error as NodeJS.ErrnoException);
    }
    done(failed);
  }

  #write(open: OpenFile, { fd, offset, chunks, isInline }: Write, done: Wrote): void {
    if (!isInline) {
      open.pending++;
      return fs.writev(fd, chunks, offset, (error, written) => {
        this.#settle(open);
        done(error, error === null ? written : 0);
      });
    }
    let written: number;
    try {
      if (chunks.length === 1) written = fs.writeSync(fd, at(chunks, 0), 0, at(chunks, 0).length, offset);
      else written = fs.writevSync(fd, chunks, offset);
    } catch (error) {
      return done(error as NodeJS.ErrnoException, 0);
    }
    done(null, written);
  }

  async #lock(name: string): Promise<Failure | undefined> {
    try {
      const lock = await lockDirectory(name, { limits: defaultLeaseLimits, descriptors: this.#descriptors });
      if (isFailure(lock)) return lock;
      this.#locks.set(name, lock);
      this.#descriptors.begin();
      return undefined;
    } catch (error) {
      return diskFailure('lock', name, error as NodeJS.ErrnoException);
    }
  }

  #leaseOf(name: string): Lease | undefined {
    for (const [file, { lease }] of this.#locks)
      if (lease !== undefined && name.startsWith(file.slice(0, file.lastIndexOf('/') + 1))) return lease;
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

/**
 * Runs a change of a directory, or the report of one, while this process certainly holds the directory. Otherwise `refuse` gets the reason.
 */
function whileValid(lease: Lease | undefined, run: () => void, refuse: (failed: Failure) => void): void {
  if (lease === undefined || lease.isValid()) return run();
  void answer(lease.renew(), () => whileValid(lease, run, refuse), refuse);
}

/** Calls back in a turn of its own, so that an error in the callback does not become a rejected promise. */
async function answer(result: Promise<Failure | undefined>, done: () => void, refuse: (failed: Failure) => void): Promise<void> {
  const failed = await result;
  if (failed === undefined) setImmediate(done);
  else setImmediate(refuse, failed);
}
