import { randomBytes } from 'node:crypto';
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  openSync,
  promises as files,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { directorySyncFlags, lacksDirectorySync } from '@quorate/interface';
import { removeTemporary, retryWhileHeld } from '@quorate/storage-file';
import { CommandError } from './command-error.ts';
import { onInterruption } from './interruption.ts';

/**
 * Atomically creates a file that only its owner can read. Each call of `save` replaces the content of the temporary file
 * `partial`, which is renamed to `path` once `fill` succeeds. If `path` exists or its directory is not writable, it rejects
 * before calling `fill`. The temporary file is removed after a failure, and if a signal or `process.exit` ends the process.
 */
export async function withNewFile<T>(
  path: string,
  fill: (save: (chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>) => Promise<void>, partial: string) => Promise<T>,
): Promise<T> {
  const { permission } = process as Partial<NodeJS.Process>;
  const folder = resolve(dirname(path));
  if (permission?.has('fs.read', folder) === false || permission?.has('fs.write', resolve(path)) === false)
    throw new CommandError(
      'E_BACKUP_FILE',
      `Node denies access to ${folder}. Add it to --allow-fs-read and --allow-fs-write.`,
      74,
    );
  refuseExisting(path);
  accessSync(dirname(path), constants.W_OK);
  const partial = `${path}.${randomBytes(4).toString('hex')}.part`;
  const cancel = onInterruption(() => void removeTemporary(partial));
  try {
    const result = await fill(async (chunks) => {
      await retryWhileHeld(() => {
        rmSync(partial, { force: true });
        // Created synchronously, or a worker thread could create the file just after a signal has removed it.
        writeFileSync(partial, '', { flag: 'wx', mode: 0o600 });
      });
      // Only the open may be repeated, because the write consumes the chunks and includes the sync.
      await retryWhileHeld(() => closeSync(openSync(partial, 'r+')));
      await files.writeFile(partial, chunks, { flag: 'r+', flush: true });
    }, partial);
    await retryWhileHeld(() => {
      refuseExisting(path);
      renameSync(partial, path);
    });
    await syncDirectory(dirname(path));
    return result;
  } finally {
    await removeTemporary(partial);
    cancel();
  }
}

function refuseExisting(path: string): void {
  if (existsSync(path))
    throw new CommandError('E_BACKUP_FILE', `${path} already exists, and will not be overwritten. Choose another file name.`, 74);
}

async function syncDirectory(path: string): Promise<void> {
  try {
    const directory = await files.open(path, directorySyncFlags(process.platform));
    await directory.sync().finally(() => directory.close());
  } catch (error) {
    if (!lacksDirectorySync(error)) throw error;
    const what = `this file system cannot sync directories (${path}, got ${(error as NodeJS.ErrnoException).code})`;
    process.emitWarning(`${what}, so a power failure may lose the new file. Use a local disk if that matters.`, 'QuorateWarning');
  }
}
