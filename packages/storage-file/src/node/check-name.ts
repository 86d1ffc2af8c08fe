import type { Stats } from 'node:fs';
import type { Failure } from '@quorate/interface';
import { diskFailure } from './disk-failures.ts';
import type { FileCalls } from './file-calls.ts';
import type { OpenFile } from './open-file.ts';

/** Implements `Disk.checkName`. A copy has a later time of its last change, which unlike the time of modification cannot be preserved. */
export function checkName(calls: FileCalls, { fd, path, hadLinks }: OpenFile, done: (isSame: boolean | Failure) => void): void {
  calls.run<Stats>({ name: 'stat', args: [path] }, (unnamed, named) => {
    if (unnamed) return done(diskFailure('stat', path, unnamed));
    calls.run<Stats>({ name: 'fstat', args: [fd] }, (error, own) => {
      if (error) done(diskFailure('stat', path, error));
      else if (hadLinks && own.nlink === 0) done(diskFailure('stat', path, { code: 'ENOENT', message: 'no links' }));
      else if (own.ctimeMs === named.ctimeMs) done(true);
      else if (own.ino === named.ino) done(false);
      // Some file systems change inode numbers, and a write between the two calls changes the time. But then the name shows that write too.
      else
        calls.run<Stats>({ name: 'stat', args: [path] }, (gone, again) => {
          const isCopy = !gone && again.ctimeMs === named.ctimeMs;
          done(isCopy && diskFailure('stat', path, { code: 'ENOENT', message: 'replaced by a copy' }));
        });
    });
  });
}
