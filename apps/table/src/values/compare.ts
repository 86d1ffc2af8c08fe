import { compareNumbers } from './numbers.ts';
import { compareTexts } from './text.ts';
import type { Item, Value } from './value.ts';

/** Whether two values have the same type and content. The order of a set's elements and of a map's names does not count. */
export function valuesEqual(a: Value, b: Value): boolean {
  if ('S' in a) return 'S' in b && a.S === b.S;
  if ('N' in a) return 'N' in b && a.N === b.N;
  if ('B' in a) return 'B' in b && a.B === b.B;
  if ('BOOL' in a) return 'BOOL' in b && a.BOOL === b.BOOL;
  if ('NULL' in a) return 'NULL' in b;
  if ('L' in a) return 'L' in b && a.L.length === b.L.length && a.L.every((element, index) => equalsPresent(element, b.L[index]));
  if ('M' in a) return 'M' in b && mapsEqual(a.M, b.M);
  if ('SS' in a) return 'SS' in b && setsEqual(a.SS, b.SS);
  if ('NS' in a) return 'NS' in b && setsEqual(a.NS, b.NS);
  return 'BS' in b && setsEqual(a.BS, b.BS);
}

/** Returns -1, 0 or 1 as `a` is below, equal to or above `b`, and `undefined` unless both are strings, both numbers or both binary. */
export function compareValues(a: Value, b: Value): number | undefined {
  if ('S' in a && 'S' in b) return compareTexts(a.S, b.S);
  if ('N' in a && 'N' in b) return compareNumbers(a.N, b.N);
  if ('B' in a && 'B' in b) return compareBytes(Uint8Array.fromBase64(a.B), Uint8Array.fromBase64(b.B));
  return undefined;
}

function equalsPresent(a: Value, b: Value | undefined): boolean {
  return b !== undefined && valuesEqual(a, b);
}

function mapsEqual(a: Item, b: Item): boolean {
  const entries = Object.entries(a);
  return entries.length === Object.keys(b).length && entries.every(([name, value]) => equalsPresent(value, b[name]));
}

function setsEqual(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  const elements = new Set(a);
  return b.every((element) => elements.has(element));
}

function compareBytes(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return Math.sign((a[i] ?? 0) - (b[i] ?? 0));
  return Math.sign(a.length - b.length);
}
