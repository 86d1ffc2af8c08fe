import { endOfKeys, keyOf } from '../keys.ts';
import type { Key } from '../keys.ts';

/** Writes the fields of a message. Numbers are unsigned LEB128, and everything of variable length has its length in front. */
export class ByteWriter {
  length = 0;
  private buffer = new Uint8Array(1024);

  number(value: number): this {
    this.reserve(8);
    let rest = value;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.buffer[this.length++] = (rest % 0x80) | 0x80;
    this.buffer[this.length++] = rest;
    return this;
  }

  flag(value: boolean): this {
    return this.number(value ? 1 : 0);
  }

  /** Writes bytes or their absence: the length is written plus one, and 0 stands for undefined. */
  bytes(value: Uint8Array | undefined): this {
    if (value === undefined) return this.number(0);
    this.number(value.length + 1).reserve(value.length);
    this.buffer.set(value, this.length);
    this.length += value.length;
    return this;
  }

  /** Writes a key like bytes, and `endOfKeys` like their absence. */
  key(value: Key): this {
    if (value === endOfKeys) return this.number(0);
    this.number(value.length + 1).reserve(value.length);
    for (let i = 0; i < value.length; i++) this.buffer[this.length++] = value.charCodeAt(i);
    return this;
  }

  list<T>(items: readonly T[], write: (out: ByteWriter, item: T) => unknown): this {
    this.number(items.length);
    for (const item of items) write(this, item);
    return this;
  }

  /** Returns a copy of what was written, and starts over. */
  finish(): Uint8Array {
    const bytes = this.buffer.slice(0, this.length);
    this.length = 0;
    if (this.buffer.length > 256 * 1024) this.buffer = new Uint8Array(1024);
    return bytes;
  }

  private reserve(bytes: number): void {
    if (this.length + bytes <= this.buffer.length) return;
    const grown = new Uint8Array(Math.max(2 * this.buffer.length, this.length + bytes));
    grown.set(this.buffer.subarray(0, this.length));
    this.buffer = grown;
  }
}

/** Reads what a {@link ByteWriter} wrote. It throws if the message ends early. */
export class ByteReader {
  private readonly buffer: Uint8Array;
  private offset = 0;

  constructor(buffer: Uint8Array) {
    this.buffer = buffer;
  }

  get isAtEnd(): boolean {
    return this.offset === this.buffer.length;
  }

  number(): number {
    for (let value = 0, scale = 1; ; scale *= 0x80) {
      const byte = this.buffer[this.offset++];
      if (byte === undefined) throw truncated();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
  }

  flag(): boolean {
    return this.number() !== 0;
  }

  /** Returns a view of the message, not a copy. */
  bytes(): Uint8Array | undefined {
    const length = this.number() - 1;
    if (length < 0) return undefined;
    if (this.offset + length > this.buffer.length) throw truncated();
    return this.buffer.subarray(this.offset, (this.offset += length));
  }

  key(): Key {
    const bytes = this.bytes();
    return bytes === undefined ? endOfKeys : keyOf(bytes);
  }

  list<T>(read: (from: ByteReader) => T): T[] {
    const count = this.number();
    // Most lists have one item, and the first `push` would make room for seventeen.
    const items: T[] = count > 0 ? [read(this)] : [];
    for (let left = count - 1; left > 0; left--) items.push(read(this));
    return items;
  }

  /** Reads a number that is a position in `names`. */
  oneOf<Name>(names: readonly Name[]): Name {
    const name = names[this.number()];
    if (name === undefined) throw new Error('a message of a partition is from a newer release. Upgrade this node');
    return name;
  }
}

function truncated(): Error {
  return new Error('a message of a partition is truncated');
}

/** Copies bytes. `slice` would not do, because that of a Node `Buffer` returns a view. */
export function copyOf(bytes: Uint8Array | undefined): Uint8Array | undefined {
  return bytes && new Uint8Array(bytes);
}
