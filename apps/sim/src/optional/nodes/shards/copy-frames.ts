import type { Host } from '@quorate/interface';
import { definitionFrames, FrameDecoder, sliceFrame, sliceQuery } from '@quorate/shards/internal';
import type { SavedSlice, SavedSpace, SpaceImage } from '@quorate/shards/internal';
import { endOfKeys } from './partition-checks.ts';

/** A backup that has been written to frames and read back. */
export interface SavedCopy {
  readonly spaces: readonly SavedSpace[];
  readonly slices: readonly SavedSlice[];
}

/** The keys of a copy lie above those that the clients use, so that the history does not meet lists which nobody has written. */
const moved = (key: string): string => (key === '' || key === endOfKeys ? key : `~${key}`);

/** Saves images under new names and keys, in slices of two records. Passes on undefined if a page cannot be read. */
export function copyFrames(
  host: Host,
  images: readonly SpaceImage[],
  prefix: string,
  done: (copy: SavedCopy | undefined) => void,
): void {
  const decoder = new FrameDecoder();
  const renamed = images.map(({ space, ranges }) => ({
    space: { ...space, name: prefix + space.name, placement: { replicas: 3 as const } },
    ranges: ranges.map((range) => ({ ...range, start: moved(range.start), end: moved(range.end) })),
  }));
  for (const frame of definitionFrames(renamed)) decoder.takeDefinition(frame);
  const ranges = images.flatMap((image) => image.ranges);
  const slices: SavedSlice[] = [];
  const read = (position: number, end = ranges[position]?.end ?? ''): void => {
    const range = ranges[position];
    if (range === undefined) return done({ spaces: decoder.spaces, slices });
    return range.readPage(
      { ...sliceQuery(range, end), maxEntries: 2 },
      (_error, page) => {
        if (page === undefined) return done(undefined);
        const entries = page.entries.map(([key, record]) => [moved(key), record] as const);
        slices.push(decoder.takeSlice(sliceFrame({ ...page, entries, next: moved(page.next) })));
        return page.next > range.start ? read(position, page.next) : read(position + 1);
      },
      { deadlineMs: host.monotonicMs() + 1000 },
    );
  };
  read(0);
}
