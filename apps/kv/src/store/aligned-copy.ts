// V8 copies from and to a SharedArrayBuffer byte by byte, unless source and target are equally far from a multiple of 8. So a record takes
// a detour through ordinary memory, where it lies as it does in its chunk. For 1 KiB that costs a third of the direct way.
import type { RecordChunk } from './record-arena.ts';
import { writeRecord, type RecordFields } from './record.ts';
import { copyBytes } from './wire.ts';

/** A shorter record is not worth the detour. */
const fewestBytes = 256;
const stageBytes = 64 * 1024;
const stageBuffer = new ArrayBuffer(stageBytes + 8);
const stage = new Uint8Array(stageBuffer);

/** Writes a record of `bytes` after the used part of a chunk. */
export function writeAligned(chunk: RecordChunk, fields: RecordFields, bytes: number): void {
  if (!chunk.isShared || bytes < fewestBytes || bytes > stageBytes) return writeRecord(chunk.bytes, chunk.used, fields);
  const shift = chunk.used % 8;
  writeRecord(stage, shift, fields);
  chunk.bytes.set(new Uint8Array(stageBuffer, shift, bytes), chunk.used);
}

/** Copies the first `bytes` of the record at `start` of a chunk. */
export function copyAligned(
  target: Uint8Array,
  offset: number,
  { chunk, start }: { readonly chunk: RecordChunk; readonly start: number },
  bytes: number,
): void {
  if (!chunk.isShared || bytes < fewestBytes) return copyBytes(target, offset, chunk.view(start, start + bytes));
  const shift = start % 8;
  for (let done = 0; done < bytes; done += stageBytes) {
    const count = Math.min(stageBytes, bytes - done);
    stage.set(chunk.view(start + done, start + done + count), shift);
    target.set(new Uint8Array(stageBuffer, shift, count), offset + done);
  }
}
