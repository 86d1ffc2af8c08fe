import fs from 'node:fs';
import path from 'node:path';
import { directorySyncFlags, heldFilePauseMs, lacksDirectorySync } from '@quorate/interface';
import type { DescriptorReserve } from './descriptor-reserve.ts';
import { inPool } from './file-calls.ts';
import type { FileCalls } from './file-calls.ts';

type Done = (error: NodeJS.ErrnoException | null) => void;

/** Creates directories and syncs their entries, as far as the file system allows. */
export class DirectoryNames {
  readonly #descriptors: DescriptorReserve;
  readonly #report: (text: string) => void;
  readonly #isLocked: (directory: string) => boolean;
  #isReported = false;

  constructor(descriptors: DescriptorReserve, report: (text: string) => void, isLocked: (directory: string) => boolean) {
    this.#isLocked = isLocked;
    this.#descriptors = descriptors;
    this.#report = report;
  }

  // Node's recursive mkdir loops for ever if a parent exists but the system reports ENOENT, as in /proc. This version tries each
  // level only once.
  make(directory: string, done: Done): void {
    // A directory that is in use and has been moved must not be created anew, or it could not be moved back.
    if (this.#isLocked(directory)) return fs.access(directory, done);
    fs.mkdir(directory, { mode: 0o700 }, (error) => {
      if (!error || error.code === 'EEXIST') return done(null);
      const parent = path.dirname(directory);
      if (error.code !== 'ENOENT' || parent === directory) return done(error);
      this.make(parent, (parentError) => {
        if (parentError) return done(parentError);
        // The caller syncs only the entry of the directory that it asked for, so the entry of the new parent is synced here.
        this.sync(inPool, path.dirname(parent), (unsynced) => {
          if (unsynced) return done(unsynced);
          fs.mkdir(directory, { mode: 0o700 }, (again) => done(again?.code === 'EEXIST' ? null : again));
        });
      });
    });
  }

  sync(calls: FileCalls, directory: string, done: Done, attempts = 1): void {
    const finish = (error: NodeJS.ErrnoException | null): void => {
      if (!lacksDirectorySync(error)) return done(error);
      // Whether Windows flushes a directory depends on the access that its handle has, so a refusal there says little.
      if (process.platform !== 'win32') return done(Object.assign(error as Error, { lacksDirectorySync: true }));
      this.#warnOnce(directory, String(error?.code));
      done(null);
    };
    this.#descriptors.open(calls, directory, directorySyncFlags(process.platform), (error, descriptor) => {
      const pauseMs = error?.code === 'EBUSY' ? heldFilePauseMs(attempts) : undefined;
      if (pauseMs !== undefined) return void setTimeout(() => this.sync(calls, directory, done, attempts + 1), pauseMs);
      // An ordinary user has no write access to a parent such as C:\, which says nothing about the file system.
      if (process.platform === 'win32' && error?.code === 'EPERM' && !this.#isLocked(directory)) return done(null);
      // A directory that cannot even be opened as a file cannot be synced either.
      if (error) return finish(error);
      calls.run({ name: 'fsync', args: [descriptor] }, (unsynced) => {
        this.#descriptors.close(calls, descriptor);
        finish(unsynced);
      });
    });
  }

  #warnOnce(directory: string, code: string): void {
    if (this.#isReported) return;
    this.#isReported = true;
    this.#report(
      `this file system cannot sync directories (${directory}, got ${code}), so a power failure may lose this member's newest files. Use a local disk if that matters.`,
    );
  }
}
