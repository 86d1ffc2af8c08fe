import { encodeText, isFailure } from '@quorate/interface';
import type { Disk } from '@quorate/interface';
import { writeNew } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

/** The file that hides a folder from git, and from tools such as Tailwind, which read every file of a project that git does not ignore. */
export const ignoreFile = { name: '.gitignore', text: '*\n' } as const;

/**
 * Creates a data directory unless it exists. On the machine's own file system, a new one gets a `.gitignore`. An existing directory
 * never does, because it may hold files that its owner wants in git.
 */
export function makeDataDirectory(disk: Disk, directory: string, done: Done): void {
  if (disk.absolutePath === undefined) return disk.makeDirectory(directory, done);
  disk.list(directory, (names) =>
    disk.makeDirectory(directory, (failed) => {
      if (failed !== undefined || !isFailure(names) || names.code !== 'E_DISK_MISSING') return done(failed);
      // This write fails if a second process has just created the file, or for a reason that the next write reports too.
      writeNew(disk, `${directory}/${ignoreFile.name}`, encodeText(ignoreFile.text), () => done());
    }),
  );
}
