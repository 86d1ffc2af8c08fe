import { HeldFileRetries, isFailure } from '@quorate/interface';
import type { Disk, Failure, Host } from '@quorate/interface';
import type { Plan } from '../plan/plan.ts';
import { createRandomSource, drawKinds } from '../random-source.ts';
import { diskFailure } from './disk-faults.ts';

/** The process that uses a {@link windowsDisk}, and the other programs of its machine. */
export interface WindowsMachine {
  readonly host: Pick<Host, 'at' | 'monotonicMs'>;
  /** Returns how many attempts to open, rename or remove a new file fail, because another program holds that file. */
  readonly refusalsOf: (path: string) => number;
}

/** Returns the function that gives the disk of each process the rules of a plan's platform. */
export function platformRules(plan: Plan, time: { readonly nowMs: number }): (disk: Disk, host: Host) => Disk {
  const { windows } = plan.disk;
  if (windows === undefined) return (disk) => disk;
  const next = createRandomSource(plan.seed).stream(drawKinds.diskError, 1);
  const refusalsOf = (): number => (time.nowMs < plan.chaosMs && next() < windows.heldFiles ? 1 + Math.floor(3 * next()) : 0);
  return (disk, host) => windowsDisk(disk, { host, refusalsOf });
}

/**
 * Returns the disk as `nodeDisk` presents it on Windows, with the same bounded retries. The rules are those of libuv's `src/win/fs.c`:
 *
 * - Files are opened with all sharing modes, so an open file can be renamed and removed.
 * - A rename is `MoveFileExW`, which replaces no open file, not even one that is only being read.
 * - A removal may only set the file's delete flag, so the name cannot be used until the last handle is closed.
 * - A sync is `FlushFileBuffers`, which needs a handle with write access.
 * - Another program that opens a file without those sharing modes causes a sharing violation.
 */
export function windowsDisk(disk: Disk, { host, refusalsOf }: WindowsMachine): Disk {
  const retries = new HeldFileRetries((delayMs, run) => void host.at(host.monotonicMs() + delayMs, run));
  const handles = new Map<number, { path: string; isRemoved: boolean; readonly isWritable: boolean }>();
  const refusals = new Map<string, number>();
  const handlesOf = (path: string) => [...handles.values()].filter((handle) => handle.path === path);
  const refusalOf = (path: string, isReplaced: boolean): 'EPERM' | 'EBUSY' | undefined => {
    if (handlesOf(path).some(({ isRemoved }) => isReplaced || isRemoved)) return 'EPERM';
    const left = refusals.get(path) ?? 0;
    if (left === 0) return void refusals.delete(path);
    refusals.set(path, left - 1);
    return 'EBUSY';
  };
  /** A second path is the target of a rename. */
  const guarded =
    <Result>(operation: string, paths: string[], call: (settle: (result: Result) => void) => void) =>
    (done: (result: Result | Failure) => void): void =>
      retries.run<Result | Failure>(
        paths,
        (settle) => {
          const cause = paths.map((path, position) => refusalOf(path, position > 0)).find((one) => one !== undefined);
          if (cause === undefined) call(settle);
          else settle(diskFailure(cause, operation, paths.join(' to ')), true);
        },
        done,
      );
  return {
    ...unchangedCalls(disk),
    open: (path, mode, done) =>
      guarded<number | Failure>('open', [path], (settle) =>
        disk.open(path, mode, (file) => {
          if (isFailure(file)) return settle(file);
          handles.set(file, { path, isRemoved: false, isWritable: mode !== 'read' });
          if (mode === 'create') refusals.set(path, refusalsOf(path));
          settle(file);
        }),
      )(done),
    rename: (from, to, done) =>
      guarded<Failure | undefined>('rename', [from, to], (settle) =>
        disk.rename(from, to, (failed) => {
          if (failed !== undefined) return settle(failed);
          for (const handle of handlesOf(from)) handle.path = to;
          refusals.set(to, refusalsOf(to));
          settle(undefined);
        }),
      )(done),
    remove: (path, done) =>
      guarded<Failure | undefined>('remove', [path], (settle) =>
        disk.remove(path, (failed) => {
          if (failed === undefined) for (const handle of handlesOf(path)) handle.isRemoved = true;
          settle(failed);
        }),
      )(done),
    sync(file, done) {
      const handle = handles.get(file);
      if (handle?.isWritable === false) done(diskFailure('EPERM', 'fdatasync', handle.path));
      else disk.sync(file, done);
    },
    close(file) {
      handles.delete(file);
      disk.close(file);
    },
    unlock: (path, done) => retries.run(retries.guardedBy(path), (settle) => disk.unlock(path, settle), done),
  };
}

function unchangedCalls(disk: Disk): Omit<Disk, 'open' | 'rename' | 'remove' | 'sync' | 'close' | 'unlock'> {
  return {
    crc32: disk.crc32,
    syncMode: disk.syncMode,
    write: (...values) => disk.write(...values),
    read: (...values) => disk.read(...values),
    syncDirectory: (...values) => disk.syncDirectory(...values),
    truncate: (...values) => disk.truncate(...values),
    size: (...values) => disk.size(...values),
    list: (...values) => disk.list(...values),
    makeDirectory: (...values) => disk.makeDirectory(...values),
    lock: (...values) => disk.lock(...values),
  };
}
