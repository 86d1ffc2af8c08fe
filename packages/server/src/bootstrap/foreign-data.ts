import { existsSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { failure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';

/** Returns the failure `E_DATA_FOREIGN` if a directory holds data of etcd or ZooKeeper, and undefined otherwise. */
export function foreignData(directory: string): Failure | undefined {
  const found = findForeignData(directory);
  if (found === undefined) return undefined;
  const steps =
    found.program === 'etcd'
      ? 'Start etcd on it, run "quorate-kv migrate new.backup --endpoints URL", then "quorate-kv restore new.backup"'
      : 'Start ZooKeeper on it, run "quorate-lock migrate new.backup --endpoints HOST:PORT", then "quorate-lock restore new.backup"';
  const what = `${directory} holds data of ${found.program} (${found.path}), which this program cannot read. Nothing was changed`;
  return failure(
    'E_DATA_FOREIGN',
    `${what}. ${steps} with another directory. To start without that data, choose another directory.`,
    78,
  );
}

/** Looks for the data folders of etcd and ZooKeeper in a directory. The directory may also be such a folder itself. */
export function findForeignData(
  directory: string,
): { readonly program: 'etcd' | 'ZooKeeper'; readonly path: string } | undefined {
  const own = basename(resolve(directory));
  const etcd = ['member/wal', 'member/snap', ...(own === 'member' ? ['wal', 'snap'] : [])].find((path) =>
    hasFiles(directory, path),
  );
  if (etcd !== undefined) return { program: 'etcd', path: etcd };
  if (hasFiles(directory, 'version-2')) return { program: 'ZooKeeper', path: 'version-2' };
  const file = own === 'version-2' ? namesIn(directory).find((name) => /^(?:log|snapshot)\.[\da-f]+/u.test(name)) : undefined;
  return file === undefined ? undefined : { program: 'ZooKeeper', path: file };
}

/** What macOS and Windows leave in a folder that was viewed, and at the root of a volume. */
const systemEntries =
  /^(?:\.DS_Store|\._.+|\.localized|\.fseventsd|\.Spotlight-V100|\.Trashes|\.TemporaryItems|Thumbs\.db|desktop\.ini|\$RECYCLE\.BIN|System Volume Information)$/iu;

/** Returns true for entries that a fresh volume, or one prepared for ZooKeeper, contains before any data is written. */
export function isHarmless(directory: string, name: string): boolean {
  if (systemEntries.test(name)) return true;
  return (
    /^(?:lost\+found|\.gitkeep|\.gitignore|myid|initialize|zoo\.cfg.*)$/u.test(name) ||
    (name === 'version-2' && !hasFiles(directory, name))
  );
}

function hasFiles(directory: string, path: string): boolean {
  return namesIn(join(directory, path)).length > 0;
}

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory);
  } catch (error) {
    // An unreadable folder probably belongs to the other program's user, and is assumed to contain files.
    return (error as NodeJS.ErrnoException).code === 'EACCES' && existsSync(directory) ? ['unreadable'] : [];
  }
}
