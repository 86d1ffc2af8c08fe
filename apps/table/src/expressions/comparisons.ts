/**
 * Comparisons of values for expressions. One expression can compare values of 400 KiB two thousand times, and a replica does nothing
 * else meanwhile. So whatever walks through a value is done once for it, and only native string operations are repeated.
 */
import { base64Length } from '../values/base64.ts';
import { compareValues, valuesEqual } from '../values/compare.ts';
import { typeOf, type Value } from '../values/value.ts';
import type { Search } from './substrings.ts';

/** A multiple of 4, so that a piece of base64 is base64. */
const pieceLength = 1024;

/** Results live as long as their values, which are never modified. */
function memoized<T>(compute: (value: Value) => T): (value: Value) => T {
  const results = new WeakMap<Value, T>();
  return (value) => {
    let result = results.get(value);
    if (result === undefined) results.set(value, (result = compute(value)));
    return result;
  };
}

/** Returns the elements of a set, and `undefined` for other types. */
export function elementsOf(value: Value): readonly string[] | undefined {
  return 'SS' in value ? value.SS : 'NS' in value ? value.NS : 'BS' in value ? value.BS : undefined;
}

const longTexts = new WeakMap<Value, string>();

/** Returns a text that exactly the equal values have. Long ones are kept, also for the paths that lead into a value. */
function textOf(value: Value): string {
  if ('S' in value) return `S${quoted(value.S)}`;
  if ('N' in value) return `N${value.N}`;
  if ('B' in value) return `B${value.B}`;
  if ('BOOL' in value) return value.BOOL ? 't' : 'f';
  if ('NULL' in value) return 'n';
  const known = longTexts.get(value);
  if (known !== undefined) return known;
  let parts: string[];
  if ('L' in value) parts = value.L.map(textOf);
  else if ('M' in value)
    parts = Object.keys(value.M)
      .sort()
      .map((name) => quoted(name) + textOf(value.M[name] as Value));
  else parts = (elementsOf(value) ?? []).toSorted().map(quoted);
  const text = `${typeOf(value)}(${parts.join()})`;
  if (text.length > pieceLength) longTexts.set(value, text);
  return text;
}

function quoted(text: string): string {
  return `${text.length}:${text}`;
}

/** Returns the elements of a set, or the texts of a list's elements. */
export const membersOf: (value: Value) => ReadonlySet<string> = memoized(
  (value) => new Set('L' in value ? value.L.map(textOf) : elementsOf(value)),
);

const attributeCount = memoized((value) => ('M' in value ? Object.keys(value.M).length : 0));

/** Returns the bytes of a binary value as one character each. */
const charactersOf = memoized((value) => {
  const bytes = Uint8Array.fromBase64('B' in value ? value.B : '');
  const pieces: string[] = [];
  for (let at = 0; at < bytes.length; at += pieceLength)
    pieces.push(String.fromCharCode(...bytes.subarray(at, at + pieceLength)));
  return pieces.join('');
});

/** Returns the result of the function `size`, which counts the UTF-16 code units of a string, or `undefined` for a type without one. */
export function lengthOf(value: Value): number | undefined {
  if ('S' in value) return value.S.length;
  if ('B' in value) return base64Length(value.B);
  if ('M' in value) return attributeCount(value);
  return 'L' in value ? value.L.length : elementsOf(value)?.length;
}

export function areEqual(a: Value, b: Value): boolean {
  if (!('L' in a || 'M' in a || elementsOf(a) !== undefined)) return valuesEqual(a, b);
  return typeOf(a) === typeOf(b) && lengthOf(a) === lengthOf(b) && textOf(a) === textOf(b);
}

/** Returns the order of two values as a sign, or `NaN`, with which every comparison is false, if they have none. */
export function orderOf(a: Value, b: Value): number {
  if ('S' in a && 'S' in b) return orderOfPieces(a.S, b.S, (S) => ({ S }));
  if ('B' in a && 'B' in b) return orderOfPieces(a.B, b.B, (B) => ({ B }));
  return compareValues(a, b) ?? NaN;
}

function orderOfPieces(a: string, b: string, toValue: (piece: string) => Value): number {
  for (let at = 0; at < a.length || at < b.length; at += pieceLength) {
    const left = a.slice(at, at + pieceLength);
    const right = b.slice(at, at + pieceLength);
    if (left !== right) return compareValues(toValue(left), toValue(right)) ?? NaN;
  }
  return 0;
}

export function beginsWith(value: Value, prefix: Value): boolean {
  if ('S' in value && 'S' in prefix) return value.S.slice(0, prefix.S.length) === prefix.S;
  return 'B' in value && 'B' in prefix && charactersOf(value).slice(0, base64Length(prefix.B)) === charactersOf(prefix);
}

/** Returns what `contains` searches for, if both operands are strings or both binary. */
export function searchOf(whole: Value, part: Value): Search | undefined {
  if ('S' in whole && 'S' in part) return [whole.S, part.S];
  return 'B' in whole && 'B' in part ? [charactersOf(whole), charactersOf(part)] : undefined;
}

/** Tells whether a value is a set or a list with this element. */
export function hasElement(whole: Value, element: Value): boolean {
  if ('L' in whole) return membersOf(whole).has(textOf(element));
  if ('SS' in whole) return 'S' in element && membersOf(whole).has(element.S);
  if ('NS' in whole) return 'N' in element && membersOf(whole).has(element.N);
  return 'BS' in whole && 'B' in element && membersOf(whole).has(element.B);
}
