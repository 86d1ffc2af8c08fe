import { resolve } from 'node:path';
import { failure, heldFileAdvice, mayBeHeld } from '@quorate/interface';
import type { Failure } from '@quorate/interface';

interface ErrorMapping {
  readonly code: string;
  readonly advice: string;
  readonly exit: 74 | 78;
}

const mappings: Readonly<Record<string, ErrorMapping>> = {
  ENOENT: { code: 'E_DISK_MISSING', advice: 'Put it back, or correct the path.', exit: 74 },
  EEXIST: { code: 'E_DISK_TYPE', advice: 'Correct the path.', exit: 78 },
  ENOTDIR: { code: 'E_DISK_TYPE', advice: 'Correct the path.', exit: 78 },
  EISDIR: { code: 'E_DISK_TYPE', advice: 'Correct the path.', exit: 78 },
  EACCES: { code: 'E_DISK_ACCESS', advice: 'Give this user permission to read and write it.', exit: 74 },
  EPERM: { code: 'E_DISK_ACCESS', advice: 'Give this user permission to read and write it.', exit: 74 },
  ERR_ACCESS_DENIED: {
    code: 'E_DISK_ACCESS',
    advice: "Node's permission model denies this, and has no flag that allows syncing files. Run Node without --permission.",
    exit: 78,
  },
  EROFS: { code: 'E_DISK_ACCESS', advice: 'Mount the file system read-write.', exit: 74 },
  ENOSPC: { code: 'E_DISK_FULL', advice: 'Free space, then restart.', exit: 74 },
  EDQUOT: { code: 'E_DISK_FULL', advice: 'Free space, then restart.', exit: 74 },
  EFBIG: { code: 'E_DISK_FULL', advice: 'Raise the limit on the size of files, then restart.', exit: 74 },
  EMFILE: { code: 'E_DISK_FILES', advice: 'Raise the limit on open files, then restart.', exit: 74 },
  ENFILE: { code: 'E_DISK_FILES', advice: 'Raise the limit on open files, then restart.', exit: 74 },
};
const held: ErrorMapping = { code: 'E_DISK_ACCESS', advice: heldFileAdvice, exit: 74 };
const unsynced: ErrorMapping = {
  code: 'E_DISK_TYPE',
  advice:
    'This file system cannot sync directories, so a power failure would lose acknowledged writes. Move the data directory to a local disk.',
  exit: 78,
};
const otherwise: ErrorMapping = { code: 'E_DISK_IO', advice: 'Check the disk, then restart.', exit: 74 };

/** Converts an operating system error into a failure with advice. The text keeps the system's code, such as `ENOSPC`. */
export function diskFailure(
  operation: string,
  path: string,
  error: { readonly code?: string | undefined; readonly message: string; readonly lacksDirectorySync?: boolean },
): Failure {
  const usual = mayBeHeld(error, process.platform) ? held : (mappings[error.code ?? ''] ?? otherwise);
  const { code, advice, exit } = error.lacksDirectorySync === true ? unsynced : usual;
  return failure(code, { fact: `cannot ${operation} ${path} (got ${error.code ?? error.message}).`, advice }, exit);
}

/** Returns a failure if Node's permission model bars this path. Node would throw that error instead of passing it to the callback. */
export function deniedAccess(operation: string, path: string, scope: 'fs.read' | 'fs.write'): Failure | undefined {
  if ((process as Partial<NodeJS.Process>).permission?.has(scope, resolve(path)) !== false) return undefined;
  return diskFailure(operation, path, { code: 'ERR_ACCESS_DENIED', message: '' });
}
