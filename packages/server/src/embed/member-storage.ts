import { failure } from '@quorate/interface';
import type { Host, Storage } from '@quorate/interface';
import { reportIgnoredOptions } from '@quorate/member/internal';
import { buildFolderRefusal, ignoreIfCreated } from '../bootstrap/data-directory.ts';
import type { loadStorage } from '../bootstrap/load-parts.ts';
import { markDirectory, markOf } from '../parts/own-parts.ts';
import { servicePartsOf } from '../parts/service-parts.ts';
import { bypassesData } from '../bootstrap/owner-of.ts';
import { created, partOrThrow, partsMemberOf, schemeOf } from './member-parts.ts';
import type { PartOptions } from './member-parts.ts';

/**
 * Returns the storage of an embedded member or node; `load` creates a built-in one. Refuses a directory that another kind of storage has
 * written, where the member would start empty.
 */
export async function storageOf(options: PartOptions, host: Host, load: typeof loadStorage): Promise<Storage> {
  const { storage: given = 'file', durable, scrubIntervalMs, onEvent } = options;
  const member = partsMemberOf(options);
  const { directory, report = () => undefined } = member;
  const refuse = (code: string, text: string): never =>
    partOrThrow<never>(failure(code, `${directory} ${text}, or use another directory.`, 78));
  if (durable === false && given !== 'memory') report('the storage is not durable: a crash can lose acknowledged writes');
  if (typeof given === 'object') return given;
  const isDefault = options.isDefaultDirectory && given !== 'memory';
  const refusal = isDefault ? buildFolderRefusal(directory, 'the option "directory"') : undefined;
  if (refusal !== undefined) partOrThrow(failure('E_DATA_DIR', refusal, 78));
  const module = given === 'file' ? markOf(directory) : undefined;
  if (module !== undefined)
    refuse(
      'E_PARTS',
      `belongs to a storage of your own. Pass the option "storage" ${module === '' ? 'that wrote it' : `of ${module}`}`,
    );
  const own = servicePartsOf({ ...schemeOf(options), storage: given }, member).storage;
  const storage = await (own === undefined
    ? load(given as 'file' | 'memory', { directory, host, report })
    : created(own(directory, host)));
  if (own !== undefined && (await bypassesData(storage, directory)))
    refuse('E_DATA_DIR', 'holds a member in the built-in storage, but your own storage is empty. Remove the option "storage"');
  const known = { storage, scrubIntervalMs, ...(onEvent && { onEvent }) };
  reportIgnoredOptions(known);
  return storage;
}

/** Marks the directory once the storage from a function holds a member, so that a start without that function fails. Also hides a new one from git. */
export function markStorage(options: PartOptions): void {
  ignoreIfCreated(options.directory);
  if (typeof options.storage === 'function') markDirectory(options.directory, '');
}

/** Calls {@link markStorage} for a member or node that has started, and closes it if that fails. */
export async function markOrClose(options: PartOptions, started: { close(): Promise<void> }): Promise<void> {
  try {
    markStorage(options);
  } catch (error) {
    await started.close();
    throw error;
  }
}
