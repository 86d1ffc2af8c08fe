import { at } from '@quorate/interface';
import type { LaneQueues, LinkHost, QueuedFrame } from '@quorate/links';
import { headerBytes, writeHeader } from './frame-format.ts';

// The bytes of the control, log and bulk lanes in one batch. Their sum is about as much as a socket's kernel buffer takes at once.
const shares = [131_072, 131_072, 65_536] as const;

// Smaller chunks are copied next to their headers: a few large pieces cost less than a long list (bench/loopback.bench.mjs).
const copyBelowBytes = 16_384;

/**
 * Takes the next batch: control before log before bulk, each up to its share and at least one frame. So bulk frames delay the others by at
 * most one batch, and are themselves never blocked for long.
 */
export function takeBatch(queue: LaneQueues): readonly QueuedFrame[] {
  const batch: QueuedFrame[] = [];
  for (let lane = 0; lane < shares.length; lane++) queue.take(lane, at(shares, lane), batch);
  return batch;
}

/** Encodes frames as bytes for one write: headers and small chunks in one buffer, large chunks as they are. */
export function layOut(frames: readonly QueuedFrame[], host: Pick<LinkHost, 'crc32' | 'allocate'>): readonly Uint8Array[] {
  const target = host.allocate(copiedBytes(frames));
  const pieces: Uint8Array[] = [];
  let start = 0;
  let end = 0;
  for (const { kind, chunks, length } of frames) {
    const headerAt = end;
    end += headerBytes;
    // Copied chunks are summed together: each call costs as much as some hundred bytes.
    let summed = end;
    let crc = 0;
    for (const chunk of chunks) {
      if (chunk.length < copyBelowBytes) {
        target.set(chunk, end);
        end += chunk.length;
        continue;
      }
      crc = host.crc32(chunk, end > summed ? host.crc32(target.subarray(summed, end), crc) : crc);
      pieces.push(target.subarray(start, end), chunk);
      start = end;
      summed = end;
    }
    if (end > summed) crc = host.crc32(target.subarray(summed, end), crc);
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
