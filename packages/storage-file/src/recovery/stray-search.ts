import { isFailure } from '@quorate/interface';
import type { Failure, Index } from '@quorate/interface';
import { headerBytes, magics, markBytes, readHeader, readMark } from '../format/batch-format.ts';
import { loop } from '../io/loop.ts';
import type { JournalContext, Segment } from '../journal/segment.ts';

const chunkBytes = 262_144;

/** A valid batch header or end mark of the segment's own generation, found after the apparent end of its batches. */
export interface Stray {
  readonly segment: Segment;
  readonly offset: number;
  readonly upTo: Index | undefined;
}

/**
 * Searches for valid batch headers and end marks after the apparent end of the journal. Batch k + 1 is written only after the
 * sync of batch k has returned, and the end mark is the last part of a batch. Finding either therefore proves that the unreadable
 * batch was once complete, so the journal is corrupt and not merely torn.
 */
export function findStray(
  context: JournalContext,
  segment: Segment,
  from: number,
  done: (stray: Stray | undefined | Failure) => void,
): void {
  let offset = from;
  loop((again) => {
    if (offset + markBytes > segment.bytes) return done(undefined);
    // Chunks overlap by the size of a header, so that no header is split between two of them.
    context.disk.read(segment.file, offset, chunkBytes + headerBytes, (chunk) => {
      if (isFailure(chunk)) return done(chunk);
      const stray = searchChunk(context, segment, { offset, chunk });
      if (stray !== undefined || chunk.length < chunkBytes + headerBytes) return done(stray);
      offset += chunkBytes;
      again();
    });
  });
}

function searchChunk(
  context: JournalContext,
  segment: Segment,
  { offset, chunk }: { offset: number; chunk: Uint8Array },
): Stray | undefined {
  const { disk, owner } = context;
  const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.length);
  for (let at = 0; at + markBytes <= chunk.length; at += 8) {
    const magic = view.getUint32(at, true);
    if (magic === magics.mark) {
      const mark = readMark(chunk.subarray(at, at + markBytes), owner.salt, disk.crc32);
      if (mark !== undefined && mark.generation === segment.generation >>> 0)
        return { segment, offset: offset + at, upTo: mark.lastIndex === 0 ? undefined : mark.lastIndex };
    } else if (magic === magics.batch && at + headerBytes <= chunk.length) {
      const header = readHeader(chunk, at, disk.crc32, owner.version);
      if (typeof header === 'string' || header.salt !== owner.salt || header.group !== owner.group) continue;
      if (header.generation === segment.generation && header.offset === offset + at)
        return { segment, offset: offset + at, upTo: undefined };
    }
  }
  return undefined;
}
