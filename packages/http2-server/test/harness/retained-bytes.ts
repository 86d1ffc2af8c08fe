import { Duplex } from 'node:stream';
import { Exchange } from './exchange.ts';

/**
 * Estimates the memory that an object keeps alive through its fields, without sockets, timers and the test's own listeners. It knows no
 * field by name, so it also finds a queue that is added later.
 */
export function retainedBytes(root: object): number {
  const seen = new Set<unknown>([root]);
  let bytes = 0;
  for (const value of seen) {
    if (value instanceof Duplex || value instanceof Exchange || 'unref' in (value as object)) continue;
    if (ArrayBuffer.isView(value)) {
      bytes += value.byteLength;
      continue;
    }
    const parts: unknown[] = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value as object);
    for (const part of parts) {
      bytes += 8 + (typeof part === 'string' ? part.length : 0);
      if (typeof part === 'object' && part !== null) seen.add(part);
    }
  }
  return bytes;
}
