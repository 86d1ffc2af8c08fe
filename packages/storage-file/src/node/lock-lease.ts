import fs from 'node:fs';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout as pause } from 'node:timers/promises';
import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import type { DescriptorReserve } from './descriptor-reserve.ts';
import { diskFailure } from './disk-failures.ts';
import { inPool } from './file-calls.ts';
import type { FileCall, FileCalls } from './file-calls.ts';
import { decodeHolder, encodeHolder } from './lock-holder.ts';
import type { LockHolder } from './lock-holder.ts';

/**
 * Protects a directory that processes on other machines or in other containers may open, which cannot ask the kernel whether the
 * holder is alive. The holder regularly writes an increasing count into its lock file. A process that sees no new count for
 * `watchMs` takes the lock over, but uses the directory only once the holder's last renewal has certainly expired.
 */
export interface Lease {
  /** Returns true while the last renewal guarantees that no other process uses the directory. */
  isValid(): boolean;
  /** Renews the lease. Fails if another process has taken the directory, or if the lock file cannot be written. */
  renew(): Promise<Failure | undefined>;
  close(): void;
}

/** The timing of the lease, in milliseconds. */
export interface LeaseLimits {
  readonly renewEveryMs: number;
  /** How long a renewal is valid for its holder, from the moment it began. */
  readonly validMs: number;
  /** How long other processes wait for a renewal. */
  readonly watchMs: number;
}

export const defaultLeaseLimits: LeaseLimits = { renewEveryMs: 1_000, validMs: 3_000, watchMs: 5_000 };

/** A read size that covers the whole line of a lock file. */
const lineBytes = 512;

/**
 * The Linux magic numbers of local file systems, which only one machine can use: ext, xfs, btrfs, tmpfs, overlay, zfs, f2fs,
 * bcachefs.
 */
const localTypes = new Set([0xef53, 0x5846_5342, 0x9123_683e, 0x0102_1994, 0x794c_7630, 0x2fc1_2fc1, 0xf2f5_2010, 0xca45_1a4e]);

/**
 * Returns true if sockets and process ids cannot show whether a holder of `directory` is alive. This applies only on Linux, where
 * namespaces hide processes from each other.
 */
export function needsLease(directory: string, hasSocket: boolean): boolean {
  try {
    return process.platform === 'linux' && (!hasSocket || !localTypes.has(fs.statfsSync(directory).type));
  } catch {
    return true; // A file system that does not tell its type may be shared.
  }
}

/** The limits and resources of a lease. */
export interface LeaseOptions {
  readonly limits: LeaseLimits;
  readonly descriptors: DescriptorReserve;
  /** Returns the place where a renewal runs. Default: the thread pool. */
  readonly calls?: () => FileCalls;
}

/** Starts renewing the lease in the lock file `file`, which names `holder`. */
export function openLease(file: string, holder: LockHolder, options: LeaseOptions): Lease {
  const { renewEveryMs, validMs } = options.limits;
  let renewals = 0;
  let renewedAt = now();
  let isLost = false;
  let inFlight: Promise<Failure | undefined> | undefined;
  const renew = async (): Promise<Failure | undefined> => {
    const beganAt = now();
    try {
      const outcome = isLost ? 'taken' : await writeRenewal(file, { ...holder, renewals: ++renewals }, options);
      if (outcome !== 'renewed') renewedAt = expired;
      // Nobody has taken a directory that is gone as a whole, and its lock may return with it. The pause lets a deletion in progress end.
      if (outcome === 'missing') await pause(renewEveryMs / 4);
      if (outcome === 'missing' && (!fs.existsSync(path.dirname(file)) || fs.existsSync(file)))
        return diskFailure('renew', file, { code: 'ENOENT', message: 'the directory is missing' });
      isLost = outcome !== 'renewed';
    } catch (error) {
      return diskFailure('renew', file, error as NodeJS.ErrnoException);
    } finally {
      inFlight = undefined;
    }
    if (isLost) return takenOver(file);
    renewedAt = beganAt;
    return undefined;
  };
  const lease: Lease = {
    isValid: () => !isLost && msSince(renewedAt) < validMs,
    renew: () => (inFlight ??= renew()),
    close: () => clearInterval(timer),
  };
  // A failed renewal is ignored here. Once the lease has expired, the next change to the directory renews it again and reports
  // the error.
  const timer = setInterval(() => void lease.renew(), renewEveryMs).unref();
  return lease;
}

interface Moment {
  readonly monotonicMs: number;
  readonly wallMs: number;
}

const expired: Moment = { monotonicMs: Number.NEGATIVE_INFINITY, wallMs: Number.NEGATIVE_INFINITY };

function now(): Moment {
  return { monotonicMs: performance.now(), wallMs: Date.now() };
}

/**
 * Returns the time since a moment, by whichever clock has advanced more: the monotonic clock stops while the machine sleeps, and
 * the wall clock may be set back.
 */
function msSince({ monotonicMs, wallMs }: Moment): number {
  return Math.max(performance.now() - monotonicMs, Date.now() - wallMs);
}

/** Overwrites the renewal count in place, so that no process reads a partial line. The lock is `taken` if it names another holder. */
async function writeRenewal(file: string, holder: LockHolder, options: LeaseOptions): Promise<'renewed' | 'missing' | 'taken'> {
  const { descriptors } = options;
  const place = options.calls?.() ?? inPool;
  // A directory with a lease is usually remote, so no step of a renewal may block the event loop.
  const calls: FileCalls = { run: (call, done) => place.run({ ...call, isLong: true }, done) };
  const run = (call: FileCall): Promise<number> =>
    new Promise((resolve, reject) => calls.run<number>(call, (error, count) => (error ? reject(error) : resolve(count))));
  // The file is reopened each time, because only an open makes the client of a network file system revalidate its cache.
  const descriptor = await new Promise<number | undefined>((resolve, reject) => {
    descriptors.open(calls, file, 'r+', (error, opened) => {
      if (!error) resolve(opened);
      else if (error.code === 'ENOENT') resolve(undefined);
      else reject(error);
    });
  });
  if (descriptor === undefined) return 'missing';
  try {
    const buffer = Buffer.alloc(lineBytes);
    const bytesRead = await run({ name: 'read', args: [descriptor, buffer, 0, lineBytes, 0] });
    if (decodeHolder(buffer.toString('utf8', 0, bytesRead)).socketDir !== holder.socketDir) return 'taken';
    await run({ name: 'writev', args: [descriptor, [Buffer.from(encodeHolder(holder))], 0] });
    return 'renewed';
  } finally {
    descriptors.close(calls, descriptor);
  }
}

/**
 * Polls the lock file through `read`. Returns true as soon as its holder renews it, and false if it disappears or stays unchanged
 * for `watchMs`.
 */
export async function isRenewed(read: () => string | undefined, { renewEveryMs, watchMs }: LeaseLimits): Promise<boolean> {
  const before = read();
  for (const untilMs = performance.now() + watchMs; performance.now() < untilMs;) {
    await pause(renewEveryMs / 4);
    const line = read();
    if (line !== before) return line !== undefined;
  }
  return false;
}

/** Waits until the lease of a holder that seemed dead has certainly expired, with a margin for clock drift between machines. */
export function waitForLeaseExpiry({ renewEveryMs, validMs }: LeaseLimits): Promise<void> {
  return pause(validMs + renewEveryMs / 2);
}

function takenOver(file: string): Failure {
  const what = `another process took the data directory, because this one did not renew its lock in time (file ${file})`;
  return failure('E_DATA_LOCKED', `${what}. Run only one of them, or give each a directory of its own.`, 78);
}
