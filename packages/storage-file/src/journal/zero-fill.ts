import { loop } from '../io/loop.ts';
import type { JournalContext } from './segment.ts';
import { writeAll } from '../io/whole-file.ts';
import type { Done } from '../io/whole-file.ts';

/** The number of zeros that are written at a time. */
export const sliceBytes = 1_048_576;
const zeroChunk = new Uint8Array(65_536);

/** Writes zeros from offset `from` to `to`, at most `stepBytes` at a time. */
export function fillZeros(
  context: Pick<JournalContext, 'disk'>,
  location: { file: number; from: number; to: number; stepBytes?: number },
  done: Done,
): void {
  let offset = location.from;
  loop((again) => {
    if (offset >= location.to) return done();
    const bytes = Math.min(location.stepBytes ?? sliceBytes, location.to - offset);
    writeAll(context.disk, { file: location.file, offset, chunks: zeros(bytes) }, (failed) => {
      if (failed !== undefined) return done(failed);
      offset += bytes;
      again();
    });
  });
}

/** Returns `bytes` zeros as views of one small buffer. */
export function zeros(bytes: number): readonly Uint8Array[] {
  const chunks: Uint8Array[] = [];
  for (let left = bytes; left > 0; left -= zeroChunk.length)
    chunks.push(left >= zeroChunk.length ? zeroChunk : zeroChunk.subarray(0, left));
  return chunks;
}
