import { failure, isFailure } from '@quorate/interface';
import type { Disk, ExpectedIdentity, Failure, Identity } from '@quorate/interface';
import { inOrder } from '../io/loop.ts';
import { readFile } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';
import { checkUnused } from '../recovery/inventory.ts';
import { checkIdentity, newIdentity, newLayout, storedLayout } from './identity-file.ts';
import type { Layout } from './identity-file.ts';
import { makeDataDirectory } from './make-directory.ts';

interface Location {
  readonly disk: Disk;
  readonly directory: string;
}

/** Creates a data directory unless it exists, and takes its lock. */
export function lockDirectory({ disk, directory }: Location, done: Done): void {
  makeDataDirectory(disk, directory, (failed) => {
    if (failed === undefined) return disk.lock(`${directory}/lock`, done);
    const text = `the data directory ${directory} is a file, not a directory. Choose another path, or move the file away.`;
    done(failed.code === 'E_DISK_TYPE' ? failure('E_DATA_DIR', text, 78) : failed);
  });
}

/** Determines the identity of this start, without writing it. */
export function nextIdentity(
  location: Location,
  isShared: boolean,
  expected: ExpectedIdentity,
  done: (found: { readonly identity: Identity; readonly layout: Layout } | Failure) => void,
): void {
  const { disk, directory } = location;
  const path = `${directory}/identity`;
  const layout = newLayout(expected.formatVersion, isShared);
  readFile(disk, path, (bytes) => {
    if (!isFailure(bytes)) {
      const found = checkIdentity({ path, bytes, isShared }, expected, disk.crc32);
      if (isFailure(found)) return done(found);
      return done({
        identity: { ...found, incarnation: found.incarnation + 1 },
        layout: storedLayout(bytes, layout, disk.crc32),
      });
    }
    if (bytes.code !== 'E_DISK_MISSING') return done(bytes);
    checkUnused(location, (used) => done(used ?? { identity: newIdentity(expected), layout }));
  });
}

/** Durably creates the folders of a data directory. */
export function makeFolders({ disk, directory }: Location, done: Done): void {
  const folders = ['journal', 'snapshots'].map((name) => (next: Done) => disk.makeDirectory(`${directory}/${name}`, next));
  // If the directory's entry in its parent were lost in a power failure, the next start would create a new identity.
  inOrder([(next) => syncParent(disk, directory, next), ...folders, (next) => disk.syncDirectory(directory, next)], done);
}

/**
 * Syncs the directory's entry in its parent. If this process may not read the parent, the operator must have created the
 * directory, and the entry is assumed to be durable.
 */
function syncParent(disk: Disk, directory: string, done: Done): void {
  const trimmed = directory.replace(/(?<=.)\/+$/u, '');
  const slash = trimmed.lastIndexOf('/');
  const parent = slash < 0 ? '.' : slash === 0 ? '/' : trimmed.slice(0, slash);
  // Only the platform knows whether a backslash or a drive letter separates names.
  disk.syncDirectory(/\\|^[a-z]:/iu.test(trimmed) ? `${trimmed}/..` : parent, (failed) =>
    done(failed?.code === 'E_DISK_ACCESS' ? undefined : failed),
  );
}
