import { argumentError, at, checkBatch } from '@quorate/interface';
import type { Crc32, EntryBatch, Index, JournalBatch } from '@quorate/interface';
import { sizeOf } from './batch-encoder.ts';

/** Recovery reads a batch with one call, which Node limits to 2 GiB. */
const maxBatchBytes = 2_000_000_000;

/** Like `checkBatch`, but it also refuses what only a file cannot return: too large a batch and, if `crc32` is given, a wrong checksum. */
export function checkAppend(batch: JournalBatch, below: Index, crc32: Crc32 | undefined): Index {
  const nextBelow = checkBatch(batch, below);
  const bytes = sizeOf(batch);
  if (bytes > maxBatchBytes)
    throw argumentError(`a batch may have ${maxBatchBytes} bytes, got ${bytes}. Append several smaller ones.`);
  if (crc32 !== undefined) for (const run of batch.entries) checkChecksums(run, crc32);
  return nextBelow;
}

/** It walks the chunks once, because `payloadOf` would search them for each entry. */
function checkChecksums({ first, count, ends, checksums, body }: EntryBatch, crc32: Crc32): void {
  let chunk = 0;
  let chunkStart = 0;
  let start = 0;
  for (let i = 0; i < count; i++) {
    const end = at(ends, i);
    let checksum = 0;
    if (end > start) {
      while (chunkStart + at(body, chunk).length < end) chunkStart += at(body, chunk++).length;
      checksum = crc32(at(body, chunk).subarray(start - chunkStart, end - chunkStart), 0);
    }
    if (checksum !== checksums[i])
      throw argumentError(
        `entry ${first + i} does not match its checksum. Compute that as crc32(payload, 0), and leave the payload unchanged.`,
      );
    start = end;
  }
}
