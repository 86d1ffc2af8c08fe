import { isFailure, lostData } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { headerBytes, markBytes, writeMark } from '../format/batch-format.ts';
import { readCleanMarker } from '../journal/clean-marker.ts';
import type { CleanMarker } from '../journal/clean-marker.ts';
import { FileWindow } from './file-window.ts';
import { corrupt, isDamage, missingSegment } from '../journal/journal-failures.ts';
import type { ChainState } from '../journal/journal-state.ts';
import { inOrder, loop } from '../io/loop.ts';
import { openSegments } from './segment-open.ts';
import { rewriteSegment } from './segment-rewrite.ts';
import { scanSegment } from './segment-scan.ts';
import type { ScanEnd } from './segment-scan.ts';
import { segmentName } from '../journal/segment.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';
import { checkSpares, renewSpares } from './spare-segments.ts';
import { findStray } from './stray-search.ts';
import type { Stray } from './stray-search.ts';
import { writeAll, writeNew } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

/** The journal after recovery: repaired as far as that is safe (docs/internals/journal.md), and ready for new batches. */
export interface FoundJournal {
  readonly state: ChainState;
  /** The segments with batches, oldest first; the last one is active. */
  readonly segments: readonly Segment[];
  /** The segments that are prepared and empty. */
  readonly prepared: readonly Segment[];
  /** The segments that are no longer needed. */
  readonly dropped: readonly Segment[];
  /** The number of torn (partly written, never acknowledged) batches that were removed: 0 or 1. */
  readonly tornBatches: number;
  readonly rewritten: boolean;
}

/** The maximum size of the copy of a torn batch that is kept for later inspection. */
const tornCopyBytes = 1_048_576;

/** A journal that has been read, and in which no byte has changed yet. */
export interface ScannedJournal {
  readonly state: ChainState;
  /** All open segments. They can be read until `repair` is called, which takes them over. */
  readonly segments: readonly Segment[];
  readonly marker: CleanMarker | undefined;
  /** Removes what nothing can use, and makes the journal ready for new batches. */
  repair(done: (found: FoundJournal | Failure) => void): void;
}

/** Opens every segment, reads every batch, and applies the recovery rules of docs/internals/journal.md. */
export function scanJournal(
  context: JournalContext,
  createState: () => ChainState,
  done: (scanned: ScannedJournal | Failure) => void,
): void {
  readCleanMarker(context, (marker) => {
    openSegments(context, (opened) => {
      if (isFailure(opened)) return done(opened);
      const closed = (failed: Failure): Failure => {
        for (const segment of opened.segments) context.disk.close(segment.file);
        return failed;
      };
      const newest = marker?.isLast === true ? marker.sequence : undefined;
      scanCheckingMarker(context, { segments: opened.segments, newest, createState }, (scanned) => {
        if (isFailure(scanned)) return done(closed(scanned));
        const { state, segments, usedCount, end, isCertain } = scanned;
        // Only a later batch proves that a damaged one was once durable.
        if (end.damage !== undefined) return done(closed(end.damage));
        // The existing segments must include the oldest generation that the journal still needs.
        if (opened.firstGeneration > state.firstGeneration)
          return done(closed(missingSegment(context.directory, segmentName(opened.firstGeneration - 1))));
        const tail = segments[usedCount - 1];
        const roomBytes = tail === undefined ? 0 : tail.bytes - end.offset;
        const repair: ScannedJournal['repair'] = (repaired) =>
          repairJournal(context, { ...scanned, marker }, opened.leftovers, (found) =>
            repaired(isFailure(found) ? closed(found) : found),
          );
        checkSpares(context, { spares: segments.slice(usedCount), isEmpty: isCertain, roomBytes }, (damage) => {
          const failed = damage ?? missingBatches(context, { ...scanned, marker });
          done(failed === undefined ? { state, segments: opened.segments, marker, repair } : closed(failed));
        });
      });
    });
  });
}

type MarkedRange = ScannedRange & { readonly marker: CleanMarker | undefined };

/** Returns the failure for a journal that lacks the batch which the marker of a shutdown names. */
function missingBatches(
  { directory }: JournalContext,
  { state, segments, usedCount, end, marker }: MarkedRange,
): Failure | undefined {
  if (marker === undefined || marker.sequence < state.sequence || marker.sequence === 0) return undefined;
  const tail = segments[usedCount - 1];
  if (tail === undefined) {
    const text = `the journal is empty, but batch ${marker.sequence} had been written before its last shutdown (directory ${directory}). Put its segments back, if they exist.`;
    return lostData('E_JOURNAL_MISSING', text);
  }
  if (marker.sequence === state.sequence && marker.hash === state.chain) return undefined;
  return corrupt(
    { path: tail.path, offset: end.offset, after: state.lastIndex() },
    'batches are missing at the end of the journal',
  );
}

function repairJournal(
  context: JournalContext,
  scanned: MarkedRange,
  leftovers: readonly string[],
  done: (found: FoundJournal | Failure) => void,
): void {
  const { segments, usedCount, skipped } = scanned;
  for (const name of leftovers) context.disk.remove(`${context.directory}/${name}`, () => undefined);
  for (const { file, path } of skipped) {
    context.disk.close(file);
    context.disk.remove(path, () => undefined);
  }
  const spares = segments.slice(usedCount);
  renewSpares(context, spares, (renewed) => {
    if (isFailure(renewed)) return done(renewed);
    const next = renewed[0] === spares[0] ? scanned.next : undefined;
    settle(context, { ...scanned, next, segments: [...segments.slice(0, usedCount), ...renewed] }, done);
  });
}

/**
 * Consecutive segments to scan, oldest first. `newest` is the number of the newest batch, if a clean-shutdown marker gives it.
 */
interface SegmentRange {
  readonly segments: readonly Segment[];
  readonly newest: number | undefined;
  /** Each attempt to scan starts from a new state. */
  readonly createState: () => ChainState;
}

/** The result of a scan, with the segments that it covered. */
interface ScannedRange extends Scanned {
  readonly segments: readonly Segment[];
  /** The older segments that were skipped, because they are no longer needed. */
  readonly skipped: readonly Segment[];
}

/**
 * Scans the journal, trusting the clean-shutdown marker only if no batch follows the one that it names. An operator may have
 * restored an older identity file beside this journal, which makes an old marker look current.
 */
function scanCheckingMarker(
  context: JournalContext,
  range: SegmentRange,
  done: (scanned: (ScannedRange & { readonly isCertain: boolean }) | Failure) => void,
): void {
  scanNeeded(context, range, (scanned) => {
    if (isFailure(scanned)) return done(scanned);
    if (scanned.state.sequence !== range.newest) return done({ ...scanned, isCertain: false });
    isContinued(context, scanned, (continued) => {
      if (!continued) return done({ ...scanned, isCertain: true });
      for (const segment of range.segments) segment.used = headerBytes;
      scanCheckingMarker(context, { ...range, newest: undefined }, done);
    });
  });
}

/** Passes true if a valid header or end mark follows the apparently last batch. Unreadable data does not count. */
function isContinued(
  context: JournalContext,
  { segments, usedCount, end }: ScannedRange,
  done: (continued: boolean) => void,
): void {
  const last = Math.max(usedCount - 1, 0);
  let position = last;
  loop((again) => {
    const segment = segments[position];
    if (segment === undefined) return done(false);
    findStray(context, segment, position === last ? end.offset : headerBytes, (stray) => {
      if (stray !== undefined && !isFailure(stray)) return done(true);
      position++;
      again();
    });
  });
}

/**
 * Scans from the oldest segment on. A damaged segment is skipped, with all older ones, if a later segment records that it is no longer
 * needed.
 */
function scanNeeded(context: JournalContext, range: SegmentRange, done: (scanned: ScannedRange | Failure) => void): void {
  let first = 0;
  let damage: Failure | undefined;
  loop((again) => {
    const segments = range.segments.slice(first);
    scanAll(context, { ...range, segments }, (scanned, at) => {
      if (!isFailure(scanned)) {
        if (damage !== undefined && scanned.state.firstGeneration < (segments[0]?.generation ?? 0)) return done(damage);
        return done({ ...scanned, segments, skipped: range.segments.slice(0, first) });
      }
      damage ??= scanned;
      // If the hash chain breaks between two segments, either of them may be the damaged one, so the retry skips only those
      // before the break.
      first += Math.max(at, 1);
      if (!isDamage(scanned) || first >= range.segments.length) return done(damage);
      for (const segment of range.segments) segment.used = headerBytes;
      again();
    });
  });
}

interface Scanned {
  readonly state: ChainState;
  /** The number of segments that hold batches. */
  readonly usedCount: number;
  /** Where the scan ended in the last segment with batches, or in the first segment if none has any. */
  readonly end: ScanEnd;
  /** Set if the following segment begins with something that is not a valid batch, such as a torn one. */
  readonly next: ScanEnd | undefined;
}

const nothing: ScanEnd = { offset: headerBytes, why: 'clean', unmarked: undefined };

/** Scans all given segments. After a failure, `at` is the position of the damaged segment in the list. */
function scanAll(context: JournalContext, range: SegmentRange, scanned: (scanned: Scanned | Failure, at: number) => void): void {
  const { segments, newest } = range;
  const state = range.createState();
  const window = new FileWindow(context.disk);
  let usedCount = 0;
  let end = nothing;
  const done = (result: Scanned | Failure): void => scanned(result, usedCount);
  loop((again) => {
    const segment = segments[usedCount];
    if (state.sequence === newest) return done({ state, usedCount, end, next: undefined });
    if (segment === undefined) return examineEnd(context, segments, { state, usedCount, end, next: undefined }, done);
    const before = state.sequence;
    const previousEnd = usedCount === 0 ? undefined : { path: (segments[usedCount - 1] as Segment).path, offset: end.offset };
    scanSegment(context, segment, { state, window, previousEnd, newest }, (found) => {
      if (isFailure(found)) return done(found);
      if (state.sequence === before) {
        // The segment has no valid batch: either it was only preallocated, or its first batch was torn.
        const first = usedCount === 0;
        const next = first || found.why === 'clean' ? undefined : found;
        return examineEnd(context, segments, { state, usedCount, end: first ? found : end, next }, done);
      }
      if (segment.fault !== undefined) return done(segment.fault);
      if (end.unmarked !== undefined) {
        const { path } = segments[usedCount - 1] as Segment;
        return done(
          corrupt({ path, offset: end.unmarked.offset, after: state.lastIndex() }, 'the end mark of a journal batch is damaged'),
        );
      }
      segment.used = found.offset;
      end = found;
      usedCount++;
      again();
    });
  });
}

/** Checks that no valid batch follows the apparent end of the journal, in its segment or in any later one. */
function examineEnd(
  context: JournalContext,
  segments: readonly Segment[],
  scanned: Scanned,
  done: (scanned: Scanned | Failure) => void,
): void {
  const { state, usedCount, end, next } = scanned;
  const last = Math.max(usedCount - 1, 0);
  let position = last;
  loop((again) => {
    const segment = segments[position];
    if (segment === undefined) return done(scanned);
    const stop = position === last ? end : position === usedCount && next !== undefined ? next : nothing;
    // A header exactly at the apparent end belongs to the torn batch and proves nothing, so the search starts after it.
    const from = stop.why === 'invalid' ? stop.offset + 8 : stop.offset;
    findStray(context, segment, from, (stray) => {
      if (isFailure(stray)) return done(stray);
      if (stray !== undefined) {
        const tail = stray.segment === segments[last] || next === undefined ? last : usedCount;
        const at = tail === last ? end.offset : headerBytes;
        return done(segments[usedCount]?.fault ?? damaged(state, { tail: segments[tail] as Segment, offset: at, stray }));
      }
      position++;
      again();
    });
  });
}

function damaged(state: ChainState, found: { tail: Segment; offset: number; stray: Stray }): Failure {
  const { tail, offset, stray } = found;
  const location = { path: tail.path, offset, after: state.lastIndex(), upTo: stray.upTo };
  const proof = stray.segment === tail ? `offset ${stray.offset}` : `${stray.segment.path} offset ${stray.offset}`;
  return corrupt(location, `a journal batch that was once written completely is damaged (valid data follows at ${proof})`);
}

/**
 * Repairs the end of the journal, so that every batch in it is certainly on disk. Then sorts the segments into needed,
 * preallocated and obsolete ones.
 */
function settle(context: JournalContext, found: MarkedRange, done: (found: FoundJournal | Failure) => void): void {
  const { state, segments, usedCount, end, next, marker } = found;
  const named = marker !== undefined && marker.sequence >= state.sequence;
  const torn = end.why === 'invalid' || next !== undefined;
  const rewrite = usedCount > 0 && (!named || torn || end.unmarked !== undefined);
  const result = (kept: readonly Segment[]): FoundJournal => ({
    state,
    segments: kept.filter(({ generation }) => generation >= state.firstGeneration),
    prepared: segments.slice(usedCount),
    dropped: kept.filter(({ generation }) => generation < state.firstGeneration),
    tornBatches: torn ? 1 : 0,
    rewritten: rewrite,
  });
  const kept = segments.slice(0, usedCount);
  const tail = kept.at(-1);
  if (tail !== undefined) tail.used = end.offset;
  // A torn batch is either the first one of an otherwise unused segment, or directly follows the last valid batch.
  const unused = next === undefined && usedCount > 0 ? undefined : segments[usedCount];
  inOrder(
    [
      (proceed) => (torn ? saveTornBatch(context, (unused ?? tail) as Segment, proceed) : proceed()),
      (proceed) => (torn && unused !== undefined ? clear(context, unused, proceed) : proceed()),
      (proceed) => {
        if (!rewrite || tail === undefined) return proceed();
        rewriteSegment(context, tail, patchOf(context, end), (fresh) => {
          if (isFailure(fresh)) return proceed(fresh);
          kept[kept.length - 1] = fresh;
          proceed();
        });
      },
    ],
    (failed) => done(failed ?? result(kept)),
  );
}

/**
 * Erases the header of a torn batch at the start of a segment. New batches may go into the previous segment, and a later recovery
 * must not find this one after them.
 */
function clear(context: JournalContext, segment: Segment, done: Done): void {
  const { disk } = context;
  const blank = new Uint8Array(headerBytes);
  writeAll(disk, { file: segment.file, offset: headerBytes, chunks: [blank] }, (failed) => {
    if (failed !== undefined) done(failed);
    else disk.sync(segment.file, done);
  });
}

function patchOf(context: JournalContext, end: ScanEnd): { offset: number; bytes: Uint8Array } | undefined {
  if (end.unmarked === undefined) return undefined;
  const bytes = new Uint8Array(markBytes);
  writeMark(bytes, { ...end.unmarked.mark, salt: context.owner.salt }, context.disk.crc32);
  return { offset: end.unmarked.offset, bytes };
}

/** Copies a torn batch to `torn.bin` before it is removed, and reports that once. */
function saveTornBatch(context: JournalContext, source: Segment, done: Done): void {
  const { disk, directory } = context;
  const path = `${directory}/torn.bin`;
  disk.read(source.file, source.used, tornCopyBytes, (bytes) => {
    if (isFailure(bytes)) return done(bytes);
    writeNew(disk, path, bytes, (failed) => {
      // The copy only serves a diagnosis, so a start does without it unless the disk itself has failed.
      if (failed?.code === 'E_DISK_IO') return done(failed);
      const where = `file ${source.path}, offset ${source.used}`;
      const copy = failed === undefined ? `its bytes are in ${path}` : `its bytes could not be kept (${failed.code})`;
      context.report(`a batch that was never acknowledged was cut off (${where}); ${copy}. Nothing is lost.`);
      done();
    });
  });
}
