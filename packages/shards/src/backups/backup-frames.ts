import { encodeText } from '@quorate/interface';
import type { SpaceRecord } from '@quorate/groups/assembly';
import type { Page } from '../calls/reads.ts';
import { ByteWriter } from '../format/byte-streams.ts';
import { writeEntry } from '../format/fields.ts';
import type { PageQuery } from '../format/queries.ts';
import type { Key } from '../keys.ts';
import { maxRecordBytes } from '../limits.ts';
import type { RangeImage, SpaceImage } from '../snapshots/space-image.ts';

// The state in a backup of spaces is a sequence of frames:
//
//     count    the number of spaces
//     spaces   each as JSON, with the number of its ranges, and followed by one frame of JSON for each of them
//     slices   the records of each range in turn, from its end down to its start, as `adopt` takes them

/** A range in a backup. */
export type SavedRange = Required<Omit<RangeImage, 'readPage' | 'widePages'>>;

/** A space in a backup. */
export interface SavedSpace extends Pick<SpaceRecord, 'name' | 'kind' | 'placement' | 'settings' | 'revision'> {
  readonly ranges: readonly SavedRange[];
}

const [sliceBytes, sliceEntries] = [256 * 1024, 2000];
/** A slice ends with the record that reaches `sliceBytes`. The rest is room for its key and for the lengths and versions. */
export const maxFrameBytes: number = sliceBytes + maxRecordBytes + 128 * 1024;

const out = new ByteWriter();

/** Returns the frames that precede the slices. */
export function* definitionFrames(images: readonly SpaceImage[]): Generator<Uint8Array, void> {
  yield jsonFrame({ spaces: images.length });
  for (const { space, ranges } of images) {
    const { name, kind, placement, settings, revision } = space;
    yield jsonFrame({ name, kind, placement, settings, revision, ranges: ranges.length });
    for (const { start, end, lastVersion, lastDeletion, kindVersion, generation = 0, bytes, records } of ranges)
      yield jsonFrame({ start, end, lastVersion, lastDeletion, kindVersion, generation, bytes, records });
  }
}

/** Returns the query for the slice of a range that ends at `end`. */
export function sliceQuery({ start }: RangeImage, end: Key): PageQuery {
  return { start, end, isReverse: true, maxEntries: sliceEntries, maxBytes: sliceBytes };
}

/** Encodes the answer to a {@link sliceQuery}. */
export function sliceFrame({ next, entries }: Page): Uint8Array {
  return out.key(next).list(entries, writeEntry).finish();
}

/** Cuts a larger page into the answers that {@link sliceQuery} would have got. */
export function* slicesOf({ entries, next }: Page): Generator<Page, void> {
  let [first, bytes] = [0, 0];
  for (const [i, [key, record]] of entries.entries()) {
    bytes += key.length + record.bytes.length;
    if ((bytes < sliceBytes && i + 1 - first < sliceEntries) || key === next) continue;
    yield { is: 'page', entries: entries.slice(first, i + 1), next: key };
    [first, bytes] = [i + 1, 0];
  }
  yield { is: 'page', entries: entries.slice(first), next };
}

function jsonFrame(value: object): Uint8Array {
  return encodeText(JSON.stringify(value));
}
