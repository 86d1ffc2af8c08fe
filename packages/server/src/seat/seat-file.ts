import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { crc32, decodeConfig, decodeText, encodeConfig, encodeText, failure } from '@quorate/interface';
import type { Config, Failure, Identity } from '@quorate/interface';

const fileName = 'genesis.json';

/** Whose data a directory holds. An unreadable file counts as absent here: the storage reports damage when it opens the directory. */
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

/** The members that a directory began with; undefined where it does not say. */
export function genesisIn(directory: string): Config | undefined {
  try {
    const [line = '', checksum] = readFileSync(join(directory, fileName), 'utf8').split('\n');
    const bytes = encodeText(line);
    return String(crc32(bytes, 0)) === checksum ? decodeConfig(bytes) : undefined;
  } catch {
    return undefined;
  }
}

/** Records the members that a directory begins with. They count until its log has a later configuration. */
export function rememberGenesis(directory: string, genesis: Config): Failure | undefined {
  const path = join(directory, fileName);
  const bytes = encodeConfig(genesis);
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const file = openSync(`${path}.new`, 'w', 0o600);
    try {
      writeFileSync(file, `${decodeText(bytes)}\n${crc32(bytes, 0)}\n`);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(`${path}.new`, path);
    return undefined;
  } catch (error) {
    return failure(
      'E_DATA_DIR',
      `${path} cannot be written (${(error as Error).message}). Correct --data-dir, or its permissions.`,
      78,
    );
  }
}

/** The file that exists from a forced start to the next ordinary one. */
export function forcedMark(directory: string): string {
  return join(directory, 'forced');
}

/** The file that a restore writes first, and its name once the restore is complete. */
export function restoreMark(directory: string, stage: 'restoring' | 'restored'): string {
  return join(directory, stage);
}

/** The refusal of a directory that holds only a part of a backup. */
export function unfinishedRestore(directory: string): Failure | undefined {
  if (!existsSync(restoreMark(directory, 'restoring'))) return undefined;
  const text = `the restore into ${directory} has not finished. If it no longer runs, empty the directory and restore again.`;
  return failure('E_RESTORE_UNFINISHED', text, 65);
}
