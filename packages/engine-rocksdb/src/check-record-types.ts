import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

// A log consists of blocks, and those of records. A record's header has a checksum of 4 bytes, a length of 2, and a type.
const blockBytes = 32_768;
const headerBytes = 7;
const recycledTypes = new Set([5, 6, 7, 8, 11, 131]);

/**
 * Throws if a record in the manifest or the write-ahead log has a type that only recycled logs use. One flipped bit causes that, and RocksDB
 * 11.13 then loops for ever while it opens, before it looks at the checksum.
 */
export function checkRecordTypes(directory: string): void {
  for (const name of readdirSync(directory).filter((one) => /^MANIFEST-\d+$|^\d+\.log$/u.test(one))) {
    const bytes = readFileSync(join(directory, name));
    for (let block = 0; block < bytes.length; block += blockBytes) {
      const end = Math.min(bytes.length, block + blockBytes);
      for (let at = block; at + headerBytes <= end && bytes[at + 6] !== 0; at += headerBytes + bytes.readUInt16LE(at + 4))
        if (recycledTypes.has(bytes.readUInt8(at + 6))) throw new Error(`${name} has a corrupt record at byte ${at}`);
    }
  }
}
