import { isFailure } from '@quorate/interface';
import type { Failure } from '@quorate/interface';
import { encodeSegmentHeader, headerBytes, pageBytes, readHeader } from '../format/batch-format.ts';
import { inOrder } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';
import { rewriteSegment } from './segment-rewrite.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';

/** The preallocated segments after the last one that holds batches. The scan found no sign of a batch in them. */
export interface Spares {
  readonly spares: readonly Segment[];
  /** True if it is certain that no batch was written to any of them. */
  readonly isEmpty: boolean;
  /** The free space in the last segment that holds batches. */
  readonly roomBytes: number;
}

/** Fails with the damage of a spare segment's header, unless that segment certainly held no batch. */
export function checkSpares(context: JournalContext, { spares, isEmpty, roomBytes }: Spares, done: Done): void {
  const check = (spare: Segment) => (next: Done) => {
    // The journal moves to the next segment only if a batch does not fit into the current one. With this much room left, such a
    // batch would have been large enough for the scan to find a trace of it.
    if (spare.fault === undefined || isEmpty || (roomBytes >= 2 * pageBytes && spare.bytes >= context.segmentBytes)) next();
    else isProvablyUnused(context, spare, (isUnused) => next(isUnused ? undefined : spare.fault));
  };
  inOrder(spares.map(check), done);
}

/** Recreates the spare segments that have a damaged header. They must have passed {@link checkSpares}. */
export function renewSpares(
  context: JournalContext,
  spares: readonly Segment[],
  done: (spares: readonly Segment[] | Failure) => void,
): void {
  const result = [...spares];
  const renew = (spare: Segment, position: number) => (next: Done) => {
    if (spare.fault === undefined) return next();
    renewSpare(context, spare, (renewed) => {
      if (isFailure(renewed)) return next(renewed);
      context.report(`a damaged journal segment that held no data was recreated (file ${spare.path}). Nothing is lost.`);
      result[position] = renewed;
      next();
    });
  };
  inOrder(spares.map(renew), (failed) => done(failed ?? result));
}

/**
 * If at most this many header bytes are wrong, the rest of the header's sector is trusted. A sector that was lost completely has
 * far more wrong bytes.
 */
const maxWrongBytes = 8;

/** Passes true if the segment is provably unused: its header has only a few wrong bytes, and no batch begins after it. */
function isProvablyUnused(context: JournalContext, { file, generation }: Segment, done: (clear: boolean) => void): void {
  const { disk } = context;
  disk.read(file, 0, 2 * headerBytes, (head) => {
    if (isFailure(head) || head.length < 2 * headerBytes) return done(false);
    const wrong = headerOf(context, generation).filter((byte, position) => byte !== head[position]).length;
    const first = readHeader(head, headerBytes, disk.crc32, context.owner.version);
    done(wrong <= maxWrongBytes && (first === 'zeros' || (typeof first !== 'string' && first.generation < generation)));
  });
}

function renewSpare(context: JournalContext, spare: Segment, done: (segment: Segment | Failure) => void): void {
  const patch = { offset: 0, bytes: headerOf(context, spare.generation) };
  rewriteSegment(context, { ...spare, used: 0 }, patch, (segment) =>
    done(isFailure(segment) ? segment : { ...segment, used: headerBytes }),
  );
}

/** Returns the header that a segment of this generation should have. */
function headerOf({ disk, owner, segmentBytes }: JournalContext, generation: number): Uint8Array {
  return encodeSegmentHeader({ ...owner, generation, segmentBytes }, disk.crc32);
}
