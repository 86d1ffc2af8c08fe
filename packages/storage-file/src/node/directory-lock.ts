import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { failure, isFailure, mayBeHeld } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { absolutePath } from './absolute-path.ts';
import { removeTemporary, retryWhileHeld } from './held-files.ts';
import { hasSocket, ownerIsAlive, isDraft, openLivenessSocket, removeSocketDir } from './liveness-socket.ts';
import type { LivenessSocket } from './liveness-socket.ts';
import { createLockFile, nameBeside, readLockFile, readWholeLine, replaceLockFile } from './lock-file.ts';
import { decodeHolder, encodeHolder, isRunning, thisProcess } from './lock-holder.ts';
import type { LockHolder } from './lock-holder.ts';
import { isRenewed, needsLease, openLease, waitForLeaseExpiry } from './lock-lease.ts';
import type { Lease, LeaseOptions } from './lock-lease.ts';

/**
 * Files beside the lock that are younger than this may belong to a process that is still trying to take it, and are not removed.
 */
const leftoverMinAgeMs = 10_000;

/**
 * Locks the directory of `file` for this process, or returns `E_DATA_LOCKED` with the process that holds it. The lock file names
 * the holder and its liveness socket. Other files whose names begin with the lock file's name are part of the lock too.
 */
export async function lockDirectory(given: string, options: LeaseOptions): Promise<DirectoryLock | Failure> {
  const file = absolutePath(given);
  const directory = path.dirname(file);
  const socketDir = nameBeside(file);
  const socket = await openLivenessSocket(socketDir);
  const self: LockHolder = {
    ...thisProcess(),
    socketDir: path.basename(socketDir),
    // Without a device, an earlier release goes by the process id instead of a socket that it cannot reach.
    device: socket === undefined || socket.needsLink ? undefined : fs.statSync(directory).dev,
    renewals: needsLease(directory, socket !== undefined) ? 0 : undefined,
  };
  const lock = new DirectoryLock({ file, self, socket, options });
  try {
    const refusal = await lock.take();
    if (refusal === undefined) return lock;
    lock.release();
    return refusal;
  } catch (error) {
    lock.release();
    throw error;
  }
}

/** The lock of one directory, held by this process. */
export class DirectoryLock {
  /** The lease that renews the lock file, if the file system needs one. It must be valid for every change to the directory. */
  lease: Lease | undefined;
  readonly #file: string;
  readonly #self: LockHolder;
  readonly #socket: LivenessSocket | undefined;
  readonly #options: LeaseOptions;

  constructor(parts: {
    readonly file: string;
    readonly self: LockHolder;
    readonly socket: LivenessSocket | undefined;
    readonly options: LeaseOptions;
  }) {
    this.#file = parts.file;
    this.#self = parts.self;
    this.#socket = parts.socket;
    this.#options = parts.options;
  }

  async take(): Promise<Failure | undefined> {
    const displaced = await this.#claim(this.#file);
    if (isFailure(displaced)) return displaced;
    if (this.#self.renewals !== undefined) this.lease = openLease(this.#file, this.#self, this.#options);
    if (displaced?.renewals !== undefined) await waitForLeaseExpiry(this.#options.limits);
    return this.#clear(displaced);
  }

  /** Removes the lock file, unless it names another holder. Returns false if another program holds the file. */
  removeFile(): boolean {
    try {
      const line = readLockFile(this.#file);
      if (line !== undefined && decodeHolder(line).socketDir === this.#self.socketDir) fs.rmSync(this.#file, { force: true });
      return true;
    } catch (error) {
      if (mayBeHeld(error, process.platform)) return false;
      throw error;
    }
  }

  /** A lock file that stays held is taken over by the next holder, as after a crash. */
  release(): void {
    this.lease?.close();
    try {
      this.removeFile();
    } finally {
      this.#socket?.close();
    }
  }

  /** Writes this process into `file` as the holder. Returns the dead holder that it replaced, if there was one. */
  async #claim(file: string): Promise<LockHolder | Failure | undefined> {
    const own = encodeHolder(this.#self);
    while (!(await createLockFile(file, own))) {
      const line = await readWholeLine(file);
      if (line === undefined) continue;
      const found = decodeHolder(line);
      if (await this.#isAlive(file, found)) return lockedBy(this.#file, found);
      // Several processes may find the same dead holder. Only the one that acquires a second lock file, named after that holder,
      // may replace it.
      const end = `${file}.${zlib.crc32(line).toString(16)}`;
      const refused = await this.#claim(end);
      if (isFailure(refused)) return refused;
      const isReplaced = await replaceLockFile(file, line, own).finally(() => removeTemporary(end));
      if (isReplaced) return found;
    }
    return undefined;
  }

  async #isAlive(file: string, found: LockHolder): Promise<boolean> {
    const { boot, renewals } = found;
    const directory = path.dirname(file);
    const socketDir = path.join(directory, found.socketDir);
    const device = found.device ?? (hasSocket(socketDir) ? fs.statSync(directory).dev : undefined);
    if (device !== undefined && (await ownerIsAlive(socketDir))) return true;
    if (boot === this.#self.boot) {
      // A socket is reachable only through the mount in which it was created, so a failed connection proves the holder dead only
      // on the same device.
      if (device === fs.statSync(directory).dev) return false;
      if (isRunning(found)) return true;
    }
    return renewals !== undefined && isRenewed(() => readLockFile(file), this.#options.limits);
  }

  /**
   * Removes the files that killed processes left beside the lock. If a socket among them still accepts connections, its process
   * holds the directory and only its lock file was removed, so locking fails. Recent files are kept because they may belong to a
   * starting process, unless they are those of the `displaced` holder.
   */
  async #clear(displaced: LockHolder | undefined): Promise<Failure | undefined> {
    const directory = path.dirname(this.#file);
    const lockName = path.basename(this.#file);
    for (const name of fs.readdirSync(directory)) {
      const isBeside = name.startsWith(`${lockName}.`);
      if (!(isBeside || isDraft(name, lockName)) || name === this.#self.socketDir) continue;
      const file = path.join(directory, name);
      const stats = await retryWhileHeld(() => fs.lstatSync(file, { throwIfNoEntry: false }));
      if (stats === undefined || (Date.now() - stats.mtimeMs < leftoverMinAgeMs && name !== displaced?.socketDir)) continue;
      if (isBeside && stats.isDirectory() && (await ownerIsAlive(file)))
        return locked(this.#file, 'a process whose lock file was removed');
      removeSocketDir(file);
    }
    return undefined;
  }
}

function lockedBy(file: string, holder: LockHolder): Failure {
  if (holder.pid === process.pid && holder.boot === thisProcess().boot && isRunning(holder))
    return locked(file, 'this process', 'locked-by-self');
  return locked(file, `process ${holder.pid}${isRunning(holder) ? '' : ' of another container or machine'}`, 'locked-by-other');
}

/** Returns the failure for a directory that is locked. `holder` describes the process that holds the lock. */
export function locked(file: string, holder: string, reason?: 'locked-by-self' | 'locked-by-other'): Failure {
  const fact = `the data directory ${path.dirname(file)} is in use by ${holder}.`;
  const first = reason === 'locked-by-self' ? 'Close the member that has it open' : 'Stop that process';
  const advice = `${first}, or give this member a directory of its own.`;
  return failure('E_DATA_LOCKED', { fact, advice, ...(reason && { reason }) }, 78);
}
