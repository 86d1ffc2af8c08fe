/**
 * Items as bytes. The format is stored, so a change needs a new version. Counts and lengths are unsigned LEB128.
 *
 *     item     version, itemSize, count, values
 *     value    16 × the length of its name (0 in a list) plus its tag; the name; then a scalar (S, N, B), one or more scalars (sets), a
 *              count and values (L, M), or nothing
 *     scalar   2 × length, plus 1 if another element of the set follows; then the bytes
 *
 * A number's bytes are its exponent plus 130 and its digits in pairs, with 128 added to the first pair if it is negative. Zero has no bytes.
 */
import { base64Length } from './base64.ts';
import { decimalOf, digitPair, minExponent, textOfDecimal } from './numbers.ts';
import { itemSize } from './size.ts';
import { utf8Length } from './text.ts';
import { newItem } from './value.ts';
import type { Item, ScalarType, Value } from './value.ts';

const version = 1;
const tags = { S: 0, N: 1, B: 2, false: 3, true: 4, NULL: 5, L: 6, M: 7, SS: 8, NS: 9, BS: 10 } as const;

/**
 * No part of an item takes more than twice its size, except for the header, and a byte for each of the 128 top-level names of one byte.
 * So the largest item fits into a record, which its JSON would not.
 */
const maxExtraBytes = 144;
/** Up to this length, a loop over ASCII characters is faster than a call of the encoder or decoder. */
const maxShortText = 12;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const scratch = new Uint8Array(65_536);
const pairTexts = Array.from({ length: 100 }, (_, pair) => String(pair).padStart(2, '0'));

/** Encodes a canonical item in at most 2 × `itemSize` + 144 bytes. */
export function encodeItem(item: Item): Uint8Array {
  const size = itemSize(item);
  const capacity = 2 * size + maxExtraBytes;
  const writer = new Writer(capacity <= scratch.length ? scratch : new Uint8Array(capacity));
  writer.count(version);
  writer.count(size);
  writer.attributes(item);
  return writer.finish();
}

/** Decodes the result of {@link encodeItem}. Throws if the bytes have another version, or are cut short. */
export function decodeItem(bytes: Uint8Array): Item {
  const reader = new Reader(bytes);
  reader.header();
  return reader.attributes();
}

/** Returns the `itemSize` of an encoded item without decoding it. */
export function storedItemSize(bytes: Uint8Array): number {
  return new Reader(bytes).header();
}

class Writer {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  finish(): Uint8Array {
    // A typed array ignores writes beyond its end.
    if (this.#at > this.#bytes.length) throw new RangeError('an encoded item is longer than its size allows');
    return this.#bytes.slice(0, this.#at);
  }

  count(count: number): void {
    let rest = count;
    for (; rest >= 0x80; rest >>>= 7) this.#bytes[this.#at++] = rest | 0x80;
    this.#bytes[this.#at++] = rest;
  }

  attributes(item: Item): void {
    const names = Object.keys(item);
    this.count(names.length);
    for (const name of names) this.#value(name, item[name] as Value);
  }

  #value(name: string, value: Value): void {
    if ('S' in value) this.#begin(name, tags.S).#text(value.S, 0);
    else if ('N' in value) this.#begin(name, tags.N).#number(value.N, 0);
    else if ('B' in value) this.#begin(name, tags.B).#binary(value.B, 0);
    else if ('BOOL' in value) this.#begin(name, value.BOOL ? tags.true : tags.false);
    else if ('NULL' in value) this.#begin(name, tags.NULL);
    else if ('M' in value) this.#begin(name, tags.M).attributes(value.M);
    else if ('L' in value) this.#begin(name, tags.L).#list(value.L);
    else if ('SS' in value) this.#begin(name, tags.SS).#set('S', value.SS);
    else if ('NS' in value) this.#begin(name, tags.NS).#set('N', value.NS);
    else this.#begin(name, tags.BS).#set('B', value.BS);
  }

  #begin(name: string, tag: number): this {
    const length = utf8Length(name);
    this.count(16 * length + tag);
    this.#utf8(name, length);
    return this;
  }

  #list(elements: readonly Value[]): void {
    this.count(elements.length);
    for (const element of elements) this.#value('', element);
  }

  #set(type: ScalarType, elements: readonly string[]): void {
    if (elements.length === 0) throw new RangeError('an empty set has no encoding');
    for (const [index, element] of elements.entries()) {
      const more = index + 1 < elements.length ? 1 : 0;
      if (type === 'S') this.#text(element, more);
      else if (type === 'N') this.#number(element, more);
      else this.#binary(element, more);
    }
  }

  #text(text: string, more: number): void {
    const length = utf8Length(text);
    this.count(2 * length + more);
    this.#utf8(text, length);
  }

  #utf8(text: string, length: number): void {
    if (length === text.length && length <= maxShortText)
      for (let i = 0; i < length; i++) this.#bytes[this.#at + i] = text.charCodeAt(i);
    else encoder.encodeInto(text, this.#bytes.subarray(this.#at));
    this.#at += length;
  }

  #number(text: string, more: number): void {
    const { isNegative, digits, exponent } = decimalOf(text);
    this.count((digits === '' ? 0 : 2 + 2 * Math.ceil(digits.length / 2)) + more);
    if (digits !== '') this.#bytes[this.#at++] = exponent - minExponent;
    for (let i = 0; i < digits.length; i += 2)
      this.#bytes[this.#at++] = digitPair(digits, i) + (isNegative && i === 0 ? 0x80 : 0);
  }

  #binary(text: string, more: number): void {
    const length = base64Length(text);
    this.count(2 * length + more);
    this.#bytes.set(Uint8Array.fromBase64(text), this.#at);
    this.#at += length;
  }
}

class Reader {
  readonly #bytes: Uint8Array;
  #at = 0;
  /** Whether the last scalar is followed by another element of its set. */
  #hasMore = false;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Returns the item's size. */
  header(): number {
    const found = this.#byte();
    if (found !== version)
      throw new RangeError(`a stored item has format ${found}, but this release reads only format ${version}`);
    return this.#count();
  }

  attributes(): Item {
    const item = newItem();
    for (let left = this.#count(); left > 0; left--) {
      const header = this.#count();
      item[this.#utf8(this.#skip(header >>> 4))] = this.#value(header & 15);
    }
    return item;
  }

  #value(tag: number): Value {
    if (tag === tags.S) return { S: this.#text() };
    if (tag === tags.N) return { N: this.#number() };
    if (tag === tags.B) return { B: this.#binary() };
    if (tag === tags.false || tag === tags.true) return { BOOL: tag === tags.true };
    if (tag === tags.NULL) return { NULL: true };
    if (tag === tags.L) return { L: this.#list() };
    if (tag === tags.M) return { M: this.attributes() };
    if (tag === tags.SS) return { SS: this.#set('S') };
    if (tag === tags.NS) return { NS: this.#set('N') };
    if (tag === tags.BS) return { BS: this.#set('B') };
    throw new RangeError(`a stored item has the unknown tag ${tag}`);
  }

  #list(): Value[] {
    const elements: Value[] = [];
    for (let left = this.#count(); left > 0; left--) elements.push(this.#value(this.#byte()));
    return elements;
  }

  #set(type: ScalarType): string[] {
    const elements: string[] = [];
    do elements.push(type === 'S' ? this.#text() : type === 'N' ? this.#number() : this.#binary());
    while (this.#hasMore);
    return elements;
  }

  #text(): string {
    return this.#utf8(this.#skipScalar());
  }

  /** Decodes the bytes from `start` to the current position. */
  #utf8(start: number): string {
    if (this.#at - start <= maxShortText) {
      let text = '';
      let i = start;
      for (; i < this.#at && (this.#bytes[i] ?? 0) < 0x80; i++) text += String.fromCharCode(this.#bytes[i] ?? 0);
      if (i === this.#at) return text;
    }
    return decoder.decode(this.#bytes.subarray(start, this.#at));
  }

  #number(): string {
    const start = this.#skipScalar();
    if (start === this.#at) return '0';
    let digits = '';
    for (let i = start + 1; i < this.#at; i++) digits += pairTexts[(this.#bytes[i] ?? 0) & 0x7f] ?? '';
    return textOfDecimal({
      isNegative: (this.#bytes[start + 1] ?? 0) >= 0x80,
      digits: digits.endsWith('0') ? digits.slice(0, -1) : digits,
      exponent: (this.#bytes[start] ?? 0) + minExponent,
    });
  }

  #binary(): string {
    const start = this.#skipScalar();
    return this.#bytes.subarray(start, this.#at).toBase64();
  }

  /** Moves past a scalar, and returns where its bytes begin. */
  #skipScalar(): number {
    const header = this.#count();
    this.#hasMore = (header & 1) === 1;
    return this.#skip(header >>> 1);
  }

  #skip(length: number): number {
    const start = this.#at;
    this.#at += length;
    if (this.#at > this.#bytes.length) throw cutShort();
    return start;
  }

  #count(): number {
    let count = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.#byte();
      count |= (byte & 0x7f) << shift;
      if (byte < 0x80) return count;
    }
  }

  #byte(): number {
    const byte = this.#bytes[this.#at++];
    if (byte === undefined) throw cutShort();
    return byte;
  }
}

function cutShort(): RangeError {
  return new RangeError('a stored item is cut short');
}
