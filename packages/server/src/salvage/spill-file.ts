import { randomBytes } from 'node:crypto';
import { closeSync, openSync, readSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Spill } from '@quorate/shards/internal';
import { removeTemporary } from '@quorate/storage-file';
import { CommandError } from '../offline/command-error.ts';

/** Opens a temporary file in `folder`. It has no name, so that not even a killed process leaves records behind. */
export function spillFile(folder: string): { readonly spill: Spill; readonly close: () => void } {
  const guarded = <T>(call: () => T): T => {
    try {
      return call();
    } catch (error) {
      const advice = 'It needs about as much room as the backup, and more for indexes.';
      throw new CommandError(
        'E_BACKUP_FILE',
        `a temporary file in ${folder} has failed (${(error as Error).message}). ${advice}`,
        74,
      );
    }
  };
  const path = join(folder, `salvage.${randomBytes(8).toString('hex')}.part`);
  let file: number | undefined = guarded(() => openSync(path, 'wx+', 0o600));
  void removeTemporary(path);
  const readerOf = (position: number, length: number) => (): Uint8Array =>
    guarded(() => {
      const bytes = new Uint8Array(length);
      if (readSync(file as number, bytes, 0, length, position) < length) throw new Error('it ends early');
      return bytes;
    });
  let size = 0;
  return {
    spill(bytes) {
      guarded(() => writeFileSync(file as number, bytes));
      size += bytes.length;
      return readerOf(size - bytes.length, bytes.length);
    },
    close() {
      if (file !== undefined) closeSync(file);
      file = undefined;
    },
  };
}
