import type { Disk } from '@quorate/interface';
import { wrapDisk } from '../io/wrap-disk.ts';
import type { JournalPresence } from './journal-presence.ts';

/** Returns a disk that opens no file for writing and changes no name while the journal is missing. Whatever has its path now is not this member's. */
export function guardedDisk(disk: Disk, presence: JournalPresence): Disk {
  if (disk.checkName === undefined) return disk;
  return wrapDisk(disk, {
    open: (path, mode, done, isBackground) =>
      presence.isMissing && mode !== 'read' ? done(presence.problem()) : disk.open(path, mode, done, isBackground),
    rename: (from, to, done) => (presence.isMissing ? done(presence.problem()) : disk.rename(from, to, done)),
    remove: (path, done) => (presence.isMissing ? done(presence.problem()) : disk.remove(path, done)),
    makeDirectory: (path, done) => (presence.isMissing ? done(presence.problem()) : disk.makeDirectory(path, done)),
  });
}
