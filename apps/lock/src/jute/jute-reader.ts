import { decodeText } from '@quorate/interface';

/** The 32-bit integer at an offset, big-endian like all of Jute. Bytes beyond the end count as zeros. */
export function intAt(bytes: Uint8Array, at: number): number {
  return ((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16) | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0);
}

/** Reads Jute, ZooKeeper's encoding. It never throws: after a read beyond the end `failed` is true, and all values are empty. */
export class JuteReader {
  failed = false;
  private readonly bytes: Uint8Array;
  private at: number;

  constructor(bytes: Uint8Array, at = 0) {
    this.bytes = bytes;
    this.at = at;
  }

  get left(): number {
    return this.bytes.length - this.at;
  }

  bool(): boolean {
    return this.advance(1) && this.bytes[this.at - 1] !== 0;
  }

  int(): number {
    return this.advance(4) ? intAt(this.bytes, this.at - 4) : 0;
  }

  /** Exact up to 2⁵³. No larger number is a session or zxid of ours, so rounding it does no harm. */
  long(): number {
    const high = this.int();
    const low = this.int() >>> 0;
    return high === 0 ? low : high * 0x1_0000_0000 + low;
  }

  bigLong(): bigint {
    return (BigInt(this.int()) << 32n) + BigInt(this.int() >>> 0);
  }

  /** A view of the bytes; undefined stands for null. */
  buffer(): Uint8Array | undefined {
    const length = this.int();
    return length !== -1 && this.advance(length) ? this.bytes.subarray(this.at - length, this.at) : undefined;
  }

  /** Null is read as an empty text. Invalid UTF-8 becomes U+FFFD, which no path may contain. */
  text(): string {
    const bytes = this.buffer();
    return bytes === undefined ? '' : (decodeText(bytes) ?? '\uFFFD');
  }

  /** A vector; null is read as an empty one. */
  list<T>(item: (reader: JuteReader) => T): T[] {
    const items: T[] = [];
    for (let count = this.int(); count > 0 && !this.failed; count--) items.push(item(this));
    return items;
  }

  texts(): string[] {
    return this.list((reader) => reader.text());
  }

  private advance(count: number): boolean {
    if (count < 0 || count > this.left) this.failed = true;
    this.at = this.failed ? this.bytes.length : this.at + count;
    return !this.failed;
  }
}
