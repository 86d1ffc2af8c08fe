import { createRequire } from 'node:module';
import { crc32 as zlibCrc32 } from 'node:zlib';
import { crc32 as portableCrc32 } from '@quorate/interface';
import type { Crc32 } from '@quorate/interface';

/** Below this size, a call of native code costs more than it saves. */
const nativeFromBytes = 128;

/**
 * Returns the fastest available CRC-32 implementation; all of them compute the same checksums. The optional native addon uses
 * carry-less multiplication, which Node's zlib does not, but it is not built for every platform.
 */
export function fastestCrc32(load: (name: string) => unknown = loadAddon): Crc32 {
  let native: Crc32;
  try {
    native = (load('@node-rs/crc32') as { crc32: Crc32 }).crc32;
  } catch {
    native = zlibCrc32;
  }
  return (bytes, seed) => (bytes.length < nativeFromBytes ? portableCrc32(bytes, seed) : native(bytes, seed));
}

function loadAddon(name: string): unknown {
  // A CommonJS bundle has an empty `import.meta`.
  return createRequire(import.meta.url ?? __filename)(name);
}
