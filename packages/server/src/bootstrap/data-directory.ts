import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { absolutePath, ignoreFile } from '@quorate/storage-file/internal';
import type { MemberFlags } from '../flags/member-flags.ts';

/** Returns the data directory of a member that is given none. */
export function defaultDirectory(name: string): string {
  return `./${name}.quorate`;
}

/** Folders that a build or an installation replaces, wherever they are. */
const toolFolders = new Set(['.next', '.open-next', '.nuxt', '.output', '.svelte-kit', '.vercel', '.netlify', 'node_modules']);
/** These are also ordinary names, such as that of a user called build, so they count only beside a `package.json`. */
const outputFolders = new Set(['dist', 'build', 'out']);

/** Returns a warning if a build is likely to delete `directory`, an absolute path. `setting` is the flag or option that names it. */
export function buildFolderWarning(directory: string, setting: string): string | undefined {
  for (let folder = dirname(directory); folder !== dirname(folder); folder = dirname(folder)) {
    const name = basename(folder);
    if (toolFolders.has(name) || (outputFolders.has(name) && isPackage(dirname(folder))))
      return `the default data directory ${directory} is inside ${folder}, which the next build or installation may delete. Stop the member, move the directory out of there, and set ${setting} to its new absolute path`;
  }
  return undefined;
}

/** Resolves a service's data directory, which a repair opens again, perhaps after `process.chdir`. Warns of a default in a build folder. */
export function withAbsoluteDirectory(flags: MemberFlags, warn: (text: string) => void): MemberFlags {
  const dataDir = absolutePath(flags.dataDir);
  const isDefault = flags.storage === 'file' && flags.dataDir === defaultDirectory(flags.name);
  const warning = isDefault ? buildFolderWarning(dataDir, '--data-dir') : undefined;
  if (warning !== undefined) warn(warning);
  return { ...flags, dataDir };
}

function isPackage(folder: string): boolean {
  try {
    return existsSync(join(folder, 'package.json'));
  } catch {
    return false; // A runtime's permissions may hide everything but the data directory.
  }
}

/** The directories that {@link makeForParts} has created, and that still lack their `.gitignore`. */
const createdForParts = new Set<string>();

/** Creates the data directory for a transport or storage of the program's own, which is promised an empty one at its first start. */
export function makeForParts(directory: string): void {
  if (mkdirSync(directory, { recursive: true, mode: 0o700 }) !== undefined) createdForParts.add(absolutePath(directory));
}

/** Hides the directory from git if {@link makeForParts} has created it. Call this once the parts have started. */
export function ignoreIfCreated(directory: string): void {
  const file = join(directory, ignoreFile.name);
  if (createdForParts.delete(absolutePath(directory)) && existsSync(directory) && !existsSync(file))
    writeFileSync(file, ignoreFile.text, { mode: 0o600 });
}
