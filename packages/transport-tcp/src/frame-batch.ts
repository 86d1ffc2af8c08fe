import { at } from '@quorate/interface';
import type { LaneQueues, LinkHost, QueuedFrame } from '@quorate/links';
import { headerBytes, writeHeader } from './frame-format.ts';

// The byte budgets of the control, log and bulk lanes in one batch. Their sum is about what a socket's kernel buffer accepts at
// once.
const shares = [131_072, 131_072, 65_536] as const;

// Chunks below this size are copied next to their headers, because writing a few large buffers is cheaper than writing many small
// ones (bench/loopback.bench.mjs).
const copyBelowBytes = 16_384;

/**
 * Dequeues the next batch in priority order: control, log, bulk. Each lane contributes up to its budget, and at least one frame
 * if it has any. So bulk frames delay the other lanes by at most one batch, and are never starved.
 */
export function takeBatch(queue: LaneQueues): readonly QueuedFrame[] {
  const batch: QueuedFrame[] = [];
  for (let lane = 0; lane < shares.length; lane++) if (queue.isWaiting(lane)) queue.take(lane, at(shares, lane), batch);
  return batch;
}

/** Encodes frames as bytes for one write: headers and small chunks in one buffer, large chunks as they are. */
export function encodeFrames(frames: readonly QueuedFrame[], host: Pick<LinkHost, 'crc32' | 'allocate'>): readonly Uint8Array[] {
  const target = host.allocate(copiedBytes(frames));
  const pieces: Uint8Array[] = [];
  let start = 0;
  let end = 0;
  for (const { kind, chunks, length } of frames) {
    const headerAt = end;
    end += headerBytes;
    // Adjacent copied chunks are checksummed in one call, because the overhead of a call equals that of several hundred bytes.
    let summed = end;
    let crc = 0;
    for (const chunk of chunks) {
      if (chunk.length < copyBelowBytes) {
        target.set(chunk, end);
        end += chunk.length;
        continue;
      }
      crc = host.crc32(chunk, end > summed ? host.crc32(part(target, summed, end), crc) : crc);
      pieces.push(target.subarray(start, end), chunk);
      start = end;
      summed = end;
    }
    if (end > summed) crc = host.crc32(part(target, summed, end), crc);
    writeHeader(target, headerAt, { kind, length, crc });
  }
  if (start === 0) return [target];
  if (end > start) pieces.push(target.subarray(start, end));
  return pieces.filter((piece) => piece.length > 0);
}

function copiedBytes(frames: readonly QueuedFrame[]): number {
  let bytes = frames.length * headerBytes;
  for (const { chunks } of frames) for (const chunk of chunks) if (chunk.length < copyBelowBytes) bytes += chunk.length;
  return bytes;
}

/** Like `subarray`, which costs more on Node's `Buffer`. */
function part(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start);
}
