// oxlint-disable-next-line import/no-unassigned-import -- The check must run before protobufjs is loaded.
import '../cjs/check-globals.cjs';
import { Reader } from 'protobufjs/minimal.js';

/** Limits on decoding, so that a small malicious input cannot use up the stack or much memory. */
export interface DecodeLimits {
  /** The maximum nesting depth of messages. */
  readonly depth: number;
  /** The maximum number of elements in repeated message and string fields, summed over the whole message. */
  readonly items: number;
}

/**
 * The default limits: a depth of 32 and 65 536 items, which no message of a correct peer or client exceeds. Raise `items` to
 * decode large responses.
 */
export const defaultDecodeLimits: DecodeLimits = { depth: 32, items: 65_536 };

/** The default of every bytes field. It is shared, which is safe because an empty array cannot be changed. */
export const emptyBytes: Uint8Array = new Uint8Array(0);

const maxSafe = Number.MAX_SAFE_INTEGER;

/**
 * A protobufjs reader that limits depth and item count, and reads 64-bit fields without `Long` objects. Bytes fields are views of
 * the input. Its methods throw on malformed input, so catch errors when reading remote bytes, as `MessageType.decode` does.
 */
export class ProtobufReader extends Reader {
  private depthLeft: number;
  private itemsLeft: number;
  // The two halves of the last 64-bit varint.
  private low = 0;
  private high = 0;

  constructor(bytes: Uint8Array, limits: DecodeLimits = defaultDecodeLimits) {
    super(bytes);
    this.depthLeft = limits.depth;
    this.itemsLeft = limits.items;
  }

  /**
   * Returns a view of the input. It is a plain Uint8Array even if the input is a Buffer, because `Buffer.slice` does not copy as
   * callers expect.
   */
  override raw(start: number, end: number): Uint8Array {
    return new Uint8Array(this.buf.buffer, this.buf.byteOffset + start, end - start);
  }

  /** Reads the length of a nested message and returns the position of its end. Call `endMessage` after its fields. */
  beginMessage(): number {
    const length = this.size();
    const end = this.pos + length;
    if (end > this.len) throw new RangeError('a nested message is truncated');
    if (--this.depthLeft < 0) throw beyondLimit('messages are nested too deeply');
    return end;
  }

  /** Checks that the last field ended exactly at `end`. */
  endMessage(end: number): void {
    if (this.pos !== end) throw new RangeError('a field extends past the end of its message');
    this.depthLeft++;
  }

  /** Counts one element of a repeated field. */
  countItem(): void {
    if (--this.itemsLeft < 0) throw beyondLimit('too many repeated items');
  }

  /** Skips an unknown field, which a newer version may have added. Throws for a known field with a wrong wire type. */
  unknownField(tag: number, known: readonly number[]): void {
    const field = tag >>> 3;
    if (known.includes(field)) throw new RangeError('a field has the wrong wire type');
    this.skipType(tag & 7, 0, field);
  }

  /** Reads a uint64 that must be a safe integer. */
  uint64Value(): number {
    this.readBits();
    const value = this.high * 4_294_967_296 + this.low;
    if (value > maxSafe) throw new RangeError('a 64-bit integer exceeds 2^53 - 1');
    return value;
  }

  /** Reads an int64 as the nearest double. Beyond 2^53 it loses precision, but keeps its sign and order. */
  int64Value(): number {
    this.readBits();
    return (this.high | 0) * 4_294_967_296 + this.low;
  }

  /** Reads a uint64 as a bigint. */
  uint64BigValue(): bigint {
    this.readBits();
    return this.high === 0 ? BigInt(this.low) : (BigInt(this.high) << 32n) | BigInt(this.low);
  }

  /** Reads an int64 as a bigint. */
  int64BigValue(): bigint {
    this.readBits();
    return this.high === 0 ? BigInt(this.low) : (BigInt(this.high | 0) << 32n) | BigInt(this.low);
  }

  /** Reads a packed field of safe integers and appends them to `values`. */
  uint64Values(values: number[]): void {
    const end = this.size() + this.pos;
    if (end > this.len) throw new RangeError('a packed field is truncated');
    while (this.pos < end) values.push(this.uint64Value());
    if (this.pos !== end) throw new RangeError('a packed field ends in the middle of a varint');
  }

  private readBits(): void {
    const { buf, len } = this;
    let { pos } = this;
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 70; shift += 7) {
      if (pos >= len) throw new RangeError('a varint is truncated');
      const byte = buf[pos++] as number;
      const bits = byte & 127;
      if (shift < 28) low |= bits << shift;
      else if (shift === 28) {
        low |= bits << 28;
        high = bits >>> 4;
      } else high |= bits << (shift - 32);
      if (byte < 128) {
        if (shift === 63 && byte > 1) break;
        this.pos = pos;
        this.low = low >>> 0;
        this.high = high >>> 0;
        return;
      }
    }
    throw new RangeError('a varint is longer than 64 bits');
  }
}

/** The code tells input that exceeds the limits from malformed input. */
function beyondLimit(text: string): RangeError {
  return Object.assign(new RangeError(text), { code: 'E_TOO_LARGE' });
}
