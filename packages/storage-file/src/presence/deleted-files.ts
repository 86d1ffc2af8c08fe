import { failure, isFailure, lostData } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { loop } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import type { Presence, ScrubTarget } from '../scrub/scrub.ts';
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

/** A node may have thousands of snapshots, so each check of the journal looks for only so many files. */
const filesPerCheck = 32;

/** Looks for deleted files that the member's memory can replace. */
export class DeletedFiles {
  readonly #disk: Disk;
  readonly #targets: () => ScrubTarget[];
  /** The files that the next searches look for. */
  #unchecked: ScrubTarget[] = [];
  #isSearching = false;

  constructor(disk: Disk, targets: () => ScrubTarget[]) {
    this.#disk = disk;
    this.#targets = () => targets().filter(({ isRewritable }) => isRewritable);
  }

  /** Looks for the next few files, and passes each deleted one to `repair`, unless the journal has vanished with it. */
  search(presence: Presence, repair: (file: ScrubTarget, damage: Failure) => void): void {
    if (this.#isSearching) return;
    this.#isSearching = true;
    if (this.#unchecked.length === 0) this.#unchecked = this.#targets();
    this.#find(this.#unchecked, filesPerCheck, (deleted) => {
      this.#isSearching = false;
      if (deleted.length === 0) return;
      presence.mayBeMissing((isAllGone) => {
        if (!isAllGone) for (const file of deleted) repair(file, deletion(file));
      });
    });
  }

  /** Gives every deleted file a last repair. `done` gets a function that tells afterwards whether one of them is still missing. */
  end(isJournalPresent: boolean, done: (loss: () => Failure | undefined) => void): void {
    this.#unchecked = [];
    this.#find(isJournalPresent ? this.#targets() : [], Number.POSITIVE_INFINITY, (deleted) => {
      for (const file of deleted) file.repair(deletion(file));
      done(() => {
        const lost = deleted.find((file) => file.isNeeded());
        return lost && lostData(deletionCode(lost), `${lost.path} was deleted, and was not written anew before the end.`);
      });
    });
  }

  /** Takes files from `queue` until `maxPresent` of them have turned out to exist. */
  #find(queue: ScrubTarget[], maxPresent: number, done: (deleted: ScrubTarget[]) => void): void {
    const deleted: ScrubTarget[] = [];
    let present = 0;
    loop((again) => {
      const target = present < maxPresent ? queue.pop() : undefined;
      if (target === undefined) return done(deleted.filter((one) => one.isNeeded()));
      checkDeleted(this.#disk, target.path, (isDeleted) => {
        if (isDeleted) deleted.push(target);
        else present++;
        again();
      });
    });
  }
}

function deletion(file: ScrubTarget): Failure {
  return failure(deletionCode(file), `${file.path} was deleted, so it is written anew from memory.`, 65);
}

function deletionCode({ path }: ScrubTarget): string {
  return snapshotIdOf(path) === undefined ? 'E_DISK_MISSING' : 'E_SNAP_MISSING';
}
