import type { Writable } from 'node:stream';
import type { Placement } from '@quorate/groups';
import { anyValue, isName, resolvePlacement, untilOf } from '@quorate/groups/internal';
import { ConsensusError } from '@quorate/interface';
import { scaledWaitMs } from '@quorate/runtime/internal';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import type { SavedSpace, Shards, SpaceImages } from '@quorate/shards/internal';
import { checkOptions, SpaceRestore, withoutEffect } from '@quorate/shards/internal';
import type { BackupInfo } from './backup-format.ts';
import type { BackupStream } from './backup-stream.ts';
import { onFile, saveTo } from './embedded-backups.ts';
import type { VerifiedBackup } from './embedded-backups.ts';
import { withSpaceBackup } from './read-space-backup.ts';
import type { SpaceBackup } from './read-space-backup.ts';
import { spaceBackup } from './space-backup.ts';
import { summarize } from './space-summary.ts';

/** The options of `backupSpaces`. `timeoutMs` (default 30 000, or 30 election timeouts if that is longer) limits the wait for the snapshot, and not the writing. */
export interface SpaceBackupOptions extends CallOptions {
  /** The names of the spaces. Default: all. */
  readonly spaces?: readonly string[] | undefined;
}

/** The options of `restoreSpaces`. `timeoutMs` has the same default as for a backup, and limits each step, and not the whole. */
export interface SpaceRestoreOptions extends CallOptions {
  /** The names of the spaces. Default: all that the backup has. */
  readonly spaces?: readonly string[] | undefined;
  /** The placement of all these spaces. Default: the one that each had. */
  readonly placement?: Placement | undefined;
}

const rules = {
  spaces: {
    words: 'a list of names of spaces',
    accepts: (names: unknown) => Array.isArray(names) && names.length > 0 && names.every(isName),
  },
  timeoutMs: anyValue,
  signal: anyValue,
};

/** Implements `GroupNode.backupSpaces`. */
export async function backupSpaces(shards: Shards, target: string | Writable, given?: SpaceBackupOptions): Promise<BackupInfo> {
  const options = checkOptions('backupSpaces', rules, given);
  return saveTo(target, () => openSpaceBackup(shards, '', options));
}

/** Implements `GroupNode.restoreSpaces`. */
export async function restoreSpaces(shards: Shards, path: string, given?: SpaceRestoreOptions): Promise<VerifiedBackup> {
  const options = checkOptions('restoreSpaces', { ...rules, placement: anyValue }, given);
  const change = options.placement === undefined ? {} : { placement: resolvePlacement(options.placement) };
  const adapt = (space: SavedSpace): SavedSpace => ({ ...space, ...change });
  return onFile(path, (file) => withSpaceBackup(file, '', (backup) => restoreFrom(shards, backup, adapt, options)));
}

export async function openSpaceBackup(shards: Shards, service: string, options: SpaceBackupOptions): Promise<BackupStream> {
  const clusterId = shards.node.directoryReplica.status().identity?.clusterId ?? '';
  return spaceBackup(await takeSnapshot(shards, options), { service, clusterId }, options);
}

/** Takes a snapshot of the named spaces, or of all that exist at its moment. */
export async function takeSnapshot(shards: Shards, options: SpaceBackupOptions): Promise<SpaceImages> {
  const until = untilOf(shards.node, options);
  const names = options.spaces && new Set(options.spaces);
  // Not given the signal, because a snapshot that arrived after an abort would stay open. `until` ends the wait.
  const snapshot = await toPromise<SpaceImages>(
    (done) => shards.snapshots.take(({ name }) => names?.has(name) ?? true, until, done),
    false,
    undefined,
  );
  try {
    chosen(
      snapshot.images.map(({ space }) => space),
      options.spaces,
      'the cluster',
    );
    return snapshot;
  } catch (error) {
    snapshot.close();
    throw error;
  }
}

/** Restores a backup while it is being read. `adapt` gives each chosen space its new definition. Resolves with those spaces as they were saved. */
export async function restoreFrom(
  shards: Shards,
  backup: SpaceBackup,
  adapt: (space: SavedSpace) => SavedSpace,
  options: SpaceBackupOptions,
): Promise<VerifiedBackup> {
  const spaces = chosen(backup.spaces, options.spaces, 'the backup').map((space) => space && adapt(space));
  const restore = new SpaceRestore(shards, {
    spaces,
    wallMs: backup.info.wallMs,
    timeoutMs: options.timeoutMs ?? scaledWaitMs(30_000, shards.node.electionTimeoutMs),
  });
  let summary;
  try {
    await toPromise<void>((done) => restore.reserve(done), false, options);
    summary = await summarize(backup, (slice) => toPromise<void>((done) => restore.fill(slice, done), false, options));
  } catch (error) {
    // If this fails, the node tries again in the background.
    await new Promise((resolve) => restore.abandon(resolve));
    throw error instanceof ConsensusError ? withoutEffect(error) : error;
  }
  await toPromise<void>((done) => restore.publish(done), true, undefined);
  return { ...summary, spaces: summary.spaces.filter((_, i) => spaces[i] !== undefined) };
}

/** Replaces the spaces that are not named with undefined. Throws `E_NO_SPACE` for a name that none has. */
function chosen<Space extends { readonly name: string }>(
  spaces: readonly Space[],
  names: readonly string[] | undefined,
  where: string,
): readonly (Space | undefined)[] {
  if (names === undefined) return spaces;
  const missing = new Set(names);
  const result = spaces.map((space) => (missing.delete(space.name) ? space : undefined));
  if (missing.size === 0) return result;
  const text = `${where} has no ${[...missing].map((name) => JSON.stringify(name)).join(', ')}. Check the spelling.`;
  throw new ConsensusError('E_NO_SPACE', text, 'not-applied');
}
