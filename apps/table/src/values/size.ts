import { base64Length } from './base64.ts';
import { decimalOf } from './numbers.ts';
import { utf8Length } from './text.ts';
import type { Item, Value } from './value.ts';

/** The largest {@link itemSize} that a table stores: 400 KiB. */
export const maxItemBytes = 409_600;
/** The largest {@link valueDepth} of an attribute. */
export const maxDepth = 32;

/** A list or map counts this much, and one more byte for each element. */
const containerBytes = 3;

/** Returns the size by which DynamoDB limits and bills an item: that of its names and values. */
export function itemSize(item: Item): number {
  let size = 0;
  for (const name in item) size += utf8Length(name) + valueSize(item[name] as Value);
  return size;
}

export function valueSize(value: Value): number {
  if ('S' in value) return utf8Length(value.S);
  if ('N' in value) return numberSize(value.N);
  if ('B' in value) return base64Length(value.B);
  if ('M' in value) return containerBytes + Object.keys(value.M).length + itemSize(value.M);
  if ('L' in value) return containerBytes + value.L.length + sum(value.L, valueSize);
  if ('SS' in value) return sum(value.SS, utf8Length);
  if ('NS' in value) return sum(value.NS, numberSize);
  if ('BS' in value) return sum(value.BS, base64Length);
  return 1;
}

/** Returns 1 for a scalar, a set or an empty list or map, and one more for each list or map around it. */
export function valueDepth(value: Value): number {
  const elements = 'L' in value ? value.L : 'M' in value ? Object.values(value.M) : [];
  let deepest = 0;
  for (const element of elements) deepest = Math.max(deepest, valueDepth(element));
  return deepest + 1;
}

/** DynamoDB counts a byte for the exponent, one for a minus sign, and one for each digit in base 100. So 15 has two bytes and 1.5 three. */
function numberSize(text: string): number {
  const { isNegative, digits, exponent } = decimalOf(text);
  if (digits === '') return 1;
  const pairs = (exponent >> 1) - ((exponent - digits.length + 1) >> 1) + 1;
  return pairs + (isNegative ? 2 : 1);
}

function sum<Element>(elements: readonly Element[], sizeOf: (element: Element) => number): number {
  let size = 0;
  for (const element of elements) size += sizeOf(element);
  return size;
}
