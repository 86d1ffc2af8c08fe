import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { absolutePath, ignoreFile } from '@quorate/storage-file';

/** Returns the data directory of a member that is given none. */
export function defaultDirectory(name: string): string {
  return `./${name}.quorate`;
}

/** Folders that a build or an installation replaces, wherever they are. */
const toolFolders = new Set(['.next', '.open-next', '.nuxt', '.output', '.svelte-kit', '.vercel', '.netlify', 'node_modules']);
/** These are also ordinary names, such as that of a user called build, so they count only beside a `package.json`. */
const outputFolders = new Set(['dist', 'build', 'out']);

/** Returns why the default directory is refused if a build is likely to delete it. `setting` is its flag or option. */
export function buildFolderRefusal(path: string, setting: string): string | undefined {
  const directory = absolutePath(path);
  for (let folder = dirname(directory); folder !== dirname(folder); folder = dirname(folder)) {
    const name = basename(folder);
    if (toolFolders.has(name) || (outputFolders.has(name) && isPackage(dirname(folder))))
      return `the default data directory ${directory} is inside ${folder}, which the next build or installation may delete. Set ${setting} to an absolute path outside of it. If the directory exists already, move it to that path first, or the member starts empty.`;
  }
  return undefined;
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
