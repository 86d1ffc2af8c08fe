import { failure, isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { loop } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { ScrubTarget } from '../scrub/scrub.ts';
import { snapshotIdOf } from '../snapshots/snapshot-file.ts';

/** Passes true if a file or its folder certainly does not exist. Only the machine's own file system has other programs that delete files. */
export function checkDeleted(disk: Disk, path: string, done: (isDeleted: boolean) => void): void {
  if (disk.absolutePath === undefined) return done(false);
  const slash = path.lastIndexOf('/');
  // A snapshot may have either suffix.
  const keyOf = (name: string): string => snapshotIdOf(name) ?? name;
  const wanted = keyOf(path.slice(slash + 1));
  listFolder(disk, path.slice(0, slash), (names) => done(!isFailure(names) && !names.some((name) => keyOf(name) === wanted)));
}

/** Takes files from `queue` until `maxPresent` of them have turned out to exist, and passes those that were deleted although they are needed. */
export function findDeleted(disk: Disk, queue: ScrubTarget[], maxPresent: number, done: (deleted: ScrubTarget[]) => void): void {
  const deleted: ScrubTarget[] = [];
  let present = 0;
  loop((again) => {
    const target = present < maxPresent ? queue.pop() : undefined;
    if (target === undefined) return done(deleted.filter((one) => one.isNeeded()));
    checkDeleted(disk, target.path, (isDeleted) => {
      if (isDeleted) deleted.push(target);
      else present++;
      again();
    });
  });
}

/** The damage of a file that {@link findDeleted} has found. */
export function deletion({ path }: ScrubTarget, consequence = 'so it is written anew from memory.'): Failure {
  const code = snapshotIdOf(path) === undefined ? 'E_DISK_MISSING' : 'E_SNAP_MISSING';
  return failure(code, `${path} was deleted, ${consequence}`, 65);
}
