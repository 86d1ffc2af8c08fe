import { isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { wrapDisk } from '../io/wrap-disk.ts';
import type { FileStorageOptions } from '../options.ts';
import type { DiskReserve } from './disk-reserve.ts';

const waitMs = 100;

/**
 * Returns a disk that takes space from the reserve if a call finds it full, and repeats the call. Without any reserve left it waits
 * up to `maxWaits` times, because a snapshot that has taken the last space is about to fail and free it. A failed sync is never
 * repeated, since it may have lost data.
 */
export function reservedDisk(options: Required<FileStorageOptions>, reserve: DiskReserve, maxWaits: number): Disk {
  const { disk, host } = options;
  if (!options.reserve) return disk;
  const repeat = <Result extends number | Failure | undefined>(
    call: (done: (result: Result) => void) => void,
    done: (result: Result) => void,
    waits = 0,
  ): void =>
    call((result) => {
      if (!isFailure(result) || result.code !== 'E_DISK_FULL') return done(result);
      return reserve.release((isReleased) => {
        if (isReleased) repeat(call, done, waits);
        else if (waits === maxWaits || !reserve.isRunning) done(result);
        else host.at(host.monotonicMs() + waitMs, () => repeat(call, done, waits + 1));
      });
    });
  // A file that was closed while its write waited must not be written to.
  const open = new Set<number>();
  return wrapDisk(disk, {
    open: (path, mode, done, isBackground) =>
      repeat<number | Failure>(
        (next) => disk.open(path, mode, next, isBackground),
        (file) => {
          if (!isFailure(file)) open.add(file);
          done(file);
        },
      ),
    write(file, offset, chunks, done, syncFollows) {
      const written = (result: number | Failure): void => {
        if (!isFailure(result)) reserve.noteWritten(result);
        if (!isFailure(result) || result.code !== 'E_DISK_FULL') done(result);
        else repeat((next) => (open.has(file) ? disk.write(file, offset, chunks, next) : done(result)), done);
      };
      disk.write(file, offset, chunks, written, syncFollows);
    },
    close(file) {
      open.delete(file);
      disk.close(file);
    },
    rename: (from, to, done) => repeat<Failure | undefined>((next) => disk.rename(from, to, next), done),
    makeDirectory: (path, done) => repeat<Failure | undefined>((next) => disk.makeDirectory(path, next), done),
    lock: (path, done) => repeat<Failure | undefined>((next) => disk.lock(path, next), done),
  });
}
