import { failure, lostData } from '@quorate/interface';
import type { Failure, Index } from '@quorate/interface';
import { metVersion } from '../format/batch-format.ts';

/**
 * The failure for damage that recovery must not repair by guessing (docs/internals/journal.md). It names the file, the position and
 * the affected entries.
 */
export function corrupt(
  location: { path: string; offset: number; after: Index | undefined; upTo?: Index | undefined },
  what: string,
): Failure {
  const { path, offset, after, upTo } = location;
  let range = '';
  if (after !== undefined)
    range = upTo === undefined || upTo <= after ? `, entries after ${after}` : `, entries ${after + 1} to ${upTo}`;
  return lostData('E_JOURNAL_CORRUPT', `${what} (file ${path}, offset ${offset}${range}).`);
}

/**
 * Returns true if the failure means that written data cannot be read back. Other failures concern intact data that this member
 * cannot use.
 */
export function isDamage({ code }: Failure): boolean {
  return code === 'E_JOURNAL_CORRUPT' || code === 'E_DISK_IO';
}

/** The failure for data in a later version of the format. */
export function newerFormat(path: string, offset: number, newest: number = metVersion): Failure {
  return failure(
    'E_VERSION',
    `the journal was written by a newer version (file ${path}, offset ${offset}; this version reads up to format ${newest}). Start the version that wrote it; nothing was changed.`,
    78,
  );
}

/** The failure for a segment of another member's journal. */
export function foreignSegment(path: string, offset: number): Failure {
  return lostData(
    'E_JOURNAL_FOREIGN',
    `a journal segment belongs to another member or group (file ${path}, offset ${offset}). Put back this member's own file, if it exists.`,
  );
}

/** The failure for a missing segment. */
export function missingSegment(directory: string, name: string): Failure {
  return lostData(
    'E_JOURNAL_MISSING',
    `a journal segment is missing (file ${directory}/${name}). Put the file back, if it exists.`,
  );
}
