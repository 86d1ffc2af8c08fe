import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Identity, Storage } from '@quorate/interface';
import { isFailure } from '@quorate/interface';
import { readStored } from '@quorate/member/internal';

/**
 * Reads which member a directory belongs to. Flag resolution needs this before a storage exists. An unreadable identity file
 * counts as absent here; the storage reports the damage when it opens the directory.
 */
export function ownerOf(directory: string): Pick<Identity, 'clusterId' | 'member' | 'name'> | undefined {
  try {
    const [line = ''] = readFileSync(join(directory, 'identity'), 'utf8').split('\n', 1);
    const { clusterId, member, name } = JSON.parse(line) as Partial<Record<string, unknown>>;
    const isWhole =
      typeof clusterId === 'string' &&
      typeof name === 'string' &&
      typeof member === 'number' &&
      Number.isSafeInteger(member) &&
      member > 0;
    return isWhole ? { clusterId, member, name } : undefined;
  } catch {
    return undefined;
  }
}

/** True if the storage is empty although the directory holds a member of the built-in storage. */
export async function bypassesData(storage: Storage, directory: string): Promise<boolean> {
  if (storage.readMember === undefined || ownerOf(directory) === undefined) return false;
  const stored = await readStored(storage);
  // The start reports a storage that cannot be read, or repairs it.
  return !isFailure(stored) && stored.owner === undefined;
}
