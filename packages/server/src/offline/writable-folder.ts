import { accessSync, constants, existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, resolve } from 'node:path';

/**
 * Returns a sentence with a leading space that names a writable folder, if `error` says that this user may not write somewhere.
 * Otherwise it returns ''. In the image, the working directory is not writable, and the volume may be the only place that is.
 */
export function writableFolderAdvice(error: unknown): string {
  const { code = '', syscall, path = '' } = error as NodeJS.ErrnoException;
  if (!['EACCES', 'EPERM', 'EROFS'].includes(code)) return '';
  // If a file exists, it is probably an input that this user may not read.
  if (syscall !== 'access' && existsSync(path)) return '';
  const { QUORATE_DEFAULT_DATA_DIR: dataDir, HOME, USERPROFILE } = process.env;
  const folder = [dataDir && dirname(resolve(dataDir)), USERPROFILE, HOME].find(isWritable);
  if (folder === undefined) return '';
  if (syscall !== 'mkdtemp' || dirname(path) !== tmpdir()) return ` This user can write in ${folder}.`;
  return ` For temporary files, set ${process.platform === 'win32' ? 'TEMP' : 'TMPDIR'}=${folder}.`;
}

function isWritable(folder = ''): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
