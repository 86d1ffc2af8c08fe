import { isFailure } from '@quorate/interface';
import type { Disk, Failure } from '@quorate/interface';
import { headerBytes, readSegmentHeader } from '../format/batch-format.ts';
import { corrupt, foreignSegment, isDamage, newerFormat } from '../journal/journal-failures.ts';
import { loop } from '../io/loop.ts';
import { listFolder } from '../io/whole-file.ts';
import { generationOf, segmentName, unfinishedNames } from '../journal/segment.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';

/** The segments of a directory: the longest sequence of consecutive generations that ends with the newest. */
export interface OpenedSegments {
  readonly segments: readonly Segment[];
  /** The generation of the oldest segment; 1 for an empty directory. */
  readonly firstGeneration: number;
  /**
   * The names of unfinished files, and of the segments before a gap in the generations. Such segments are left over from recycling, unless
   * the scan shows that a needed segment is missing.
   */
  readonly leftovers: readonly string[];
}

/** Lists the directory, opens the segments and checks their headers. */
export function openSegments(context: JournalContext, done: (opened: OpenedSegments | Failure) => void): void {
  const { disk, directory } = context;
  listFolder(disk, directory, (names) => {
    if (isFailure(names)) return done(names);
    if (names.length === 0) return openListed(context, names, done);
    // The directory is synced first, because the previous process may have renamed a segment and died before the new name was
    // durable.
    disk.syncDirectory(directory, (unsynced) => {
      if (unsynced === undefined) openListed(context, names, done);
      else done(unsynced);
    });
  });
}

function openListed(context: JournalContext, names: readonly string[], done: (opened: OpenedSegments | Failure) => void): void {
  const { disk } = context;
  const unfinished = Object.values(unfinishedNames).filter((name) => names.includes(name));
  const generations = names.map(generationOf).filter((found) => found !== undefined);
  generations.sort((a, b) => a - b);
  let start = generations.length - 1;
  while (start > 0 && generations[start - 1] === (generations[start] as number) - 1) start--;
  const consecutive = generations.slice(Math.max(start, 0));
  const firstGeneration = consecutive[0] ?? 1;
  const below = generations.slice(0, Math.max(start, 0)).map(segmentName);
  const segments: Segment[] = [];
  let position = 0;
  loop((again) => {
    const generation = consecutive[position++];
    if (generation === undefined) return done({ segments, firstGeneration, leftovers: [...unfinished, ...below] });
    openSegment(context, generation, (segment) => {
      if (isFailure(segment)) {
        closeAll(disk, segments);
        return done(segment);
      }
      segments.push(segment);
      again();
    });
  });
}

function openSegment(context: JournalContext, generation: number, done: (segment: Segment | Failure) => void): void {
  const { disk, directory } = context;
  const path = `${directory}/${segmentName(generation)}`;
  disk.open(path, 'write', (file) => {
    if (isFailure(file)) return done(file);
    disk.size(file, (bytes) => {
      if (isFailure(bytes)) return done(bytes);
      disk.read(file, 0, headerBytes, (head) => {
        const fault = isFailure(head) ? head : wrongHeader(context, head, { path, generation, bytes });
        // A damaged header is only recorded here, because the scan may find that the segment holds no data. An intact segment of
        // another owner or a newer format fails immediately.
        if (fault === undefined || isDamage(fault))
          return done({ generation, file, path, bytes, used: headerBytes, readers: 0, fault });
        disk.close(file);
        done(fault);
      });
    });
  });
}

/** Returns what is wrong with the header of a segment that has `bytes` bytes, or undefined if it is right. */
export function wrongHeader(
  context: JournalContext,
  head: Uint8Array,
  file: { path: string; generation: number; bytes: number },
): Failure | undefined {
  const { path, generation, bytes } = file;
  const header = readSegmentHeader(head, context.disk.crc32, context.owner.version);
  const location = { path, offset: 0, after: context.owner.version === undefined ? 0 : undefined };
  if (header === 'newer') return newerFormat(path, 0, context.owner.version);
  if (header === 'invalid')
    return corrupt(location, `the header of a journal segment is damaged or missing (the file has ${bytes} bytes)`);
  if (header.group !== context.owner.group || header.salt !== context.owner.salt) return foreignSegment(path, 0);
  if (header.generation !== generation)
    return corrupt(
      location,
      `a journal segment has the wrong file name (its header says generation ${header.generation}, its name ${generation})`,
    );
  if (bytes < header.segmentBytes)
    return corrupt(
      { ...location, offset: bytes },
      `a journal segment is truncated (it has ${bytes} bytes, expected ${header.segmentBytes})`,
    );
  return undefined;
}

function closeAll(disk: Disk, segments: readonly Segment[]): void {
  for (const segment of segments) disk.close(segment.file);
}
