import type { Placement } from '@quorate/groups';
import type { SavedSlice } from '@quorate/shards/internal';
import { at } from '@quorate/interface';
import type { VerifiedBackup } from './embedded-backups.ts';
import type { SpaceBackup } from './read-space-backup.ts';

/** A space, as a backup has it. */
export interface BackupSpace {
  readonly name: string;
  /** The key of its kind of record in the option `records`. */
  readonly records: string;
  readonly placement: Placement;
  readonly settings: unknown;
  readonly partitions: number;
  /** The number of its records. */
  readonly count: number;
  /** The size of their keys and values. */
  readonly bytes: number;
}

/** Reads a backup to its end, and describes it. `take` gets each slice. */
export async function summarize(
  { info, spaces, readSlices }: SpaceBackup,
  take?: (slice: SavedSlice) => unknown,
): Promise<Required<Pick<VerifiedBackup, 'spaces'>> & VerifiedBackup> {
  const found = spaces.map(({ name, kind, placement, settings, ranges }) => {
    return {
      name,
      records: kind,
      placement,
      settings: JSON.parse(settings) as unknown,
      partitions: ranges.length,
      count: 0,
      bytes: 0,
    };
  });
  const sha256 = await readSlices((saved) => {
    const space = at(found, saved.space);
    space.count += saved.slice.entries.length;
    for (const [key, { bytes }] of saved.slice.entries) space.bytes += key.length + bytes.length;
    return take?.(saved);
  });
  return { ...info, sha256, spaces: found };
}
