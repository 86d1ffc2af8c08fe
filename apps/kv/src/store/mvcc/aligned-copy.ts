// V8 copies to and from a SharedArrayBuffer byte by byte, unless source and target have the same alignment modulo 8. So a long
// record starts at a multiple of 8, and is copied through an aligned staging buffer. For 1 KiB that takes a third of the time of
// a direct copy.
import { copyBytes } from '../encoding/protobuf.ts';
import type { RecordChunk } from './record-arena.ts';
import { writeRecord, type RecordFields } from './record.ts';

/** Records below this size are copied directly, because staging would not pay off. */
export const alignedFromBytes = 256;
const stageBytes = 64 * 1024;
const stageBuffer = new ArrayBuffer(stageBytes);
const stage = new Uint8Array(stageBuffer);

/** Writes a record into the last `bytes` of the used part of a chunk. */
export function writeAligned(chunk: RecordChunk, fields: RecordFields, bytes: number): void {
  const start = chunk.used - bytes;
  if (!chunk.isShared || bytes < alignedFromBytes || bytes > stageBytes) return writeRecord(chunk.bytes, start, fields);
  writeRecord(stage, 0, fields);
  chunk.bytes.set(new Uint8Array(stageBuffer, 0, bytes), start);
}

/** Copies the first `bytes` of the record at `start` of a chunk. */
export function copyAligned(
  target: Uint8Array,
  offset: number,
  { chunk, start }: { readonly chunk: RecordChunk; readonly start: number },
  bytes: number,
): void {
  if (!chunk.isShared || bytes < alignedFromBytes) return copyBytes(target, offset, chunk.view(start, start + bytes));
  for (let done = 0; done < bytes; done += stageBytes) {
    const count = Math.min(stageBytes, bytes - done);
    stage.set(chunk.view(start + done, start + done + count));
    target.set(new Uint8Array(stageBuffer, 0, count), offset + done);
  }
}
