// The sizes are those of V8 without pointer compression, rounded up.
const objectBytes = 48;
const textBytes = 24;
const itemBytes = 12;
const propertyBytes = 40;
/** A deeper state cannot be stored, and may contain itself. */
const maxDepth = 1000;
/** A state counts double, which leaves room for its snapshot. */
export const stateWeight = 2;
const twoBytes = /[\u0100-\u{10FFFF}]/u;

/**
 * Estimates the heap of plain data. All numbers count alike, so that counting never grows a state. Throws if it is too deep. `onCount` gets
 * each object and list with the number of its values.
 */
export function plainSize(value: unknown, onCount?: (owner: object, count: number) => void, depth = 0): number {
  // V8 answers the test at once for a text of one-byte characters.
  if (typeof value === 'string') return textBytes + value.length * (value.length > 16 && twoBytes.test(value) ? 2 : 1);
  if (typeof value !== 'object' || value === null) return 0;
  if (depth > maxDepth) throw new TypeError(`the state is more than ${maxDepth} levels deep, or contains itself`);
  let bytes = objectBytes;
  let keys = 0;
  if (Array.isArray(value)) for (const item of value) bytes += itemBytes + plainSize(item, onCount, depth + 1);
  else
    for (const key in value) {
      bytes += slotSize(value, key) + plainSize((value as Record<string, unknown>)[key], onCount, depth + 1);
      keys += 1;
    }
  onCount?.(value, Array.isArray(value) ? value.length : keys);
  return bytes;
}

/** Returns what a value needs besides its properties or items. It does not look into a text, because V8 would join its pieces for that. */
export function ownSize(value: unknown): number {
  return typeof value === 'string' ? textBytes + value.length : typeof value === 'object' && value !== null ? objectBytes : 0;
}

/** Returns what a property or an item needs besides its value. */
export function slotSize(owner: object, key: string): number {
  return Array.isArray(owner) ? itemBytes : propertyBytes + key.length;
}
