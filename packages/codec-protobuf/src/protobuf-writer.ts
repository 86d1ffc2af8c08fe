// oxlint-disable-next-line import/no-unassigned-import -- The check must run before protobufjs is loaded.
import '../cjs/check-globals.cjs';
import { Writer } from 'protobufjs/minimal.js';

/** A protobufjs writer. Create one with {@link createWriter}. Its `finish()` returns a copy that the caller owns. */
export type ProtobufWriter = Writer;

const slabBytes = 16_384;
const enoughBytes = 512;
const slabFiller = new Uint8Array(slabBytes);

let slab: ProtobufWriter = newSlab();

/** Creates an empty writer. */
export function createWriter(): ProtobufWriter {
  return Writer.create();
}

/**
 * Encodes a message with `write`. The caller owns the result, and no later call modifies it. This function is not re-entrant, so
 * `write` must not call it.
 */
export function encodeWith<T>(write: (message: T, writer: ProtobufWriter) => void, message: T): Uint8Array {
  // Messages are written into a shared slab and returned as views of it, which is cheaper than allocating a buffer for each.
  if (slab.buf.length - slab.pos < enoughBytes) slab = newSlab();
  const writer = slab;
  const start = writer.pos;
  let done = false;
  try {
    write(message, writer);
    done = true;
    // Return a plain Uint8Array, because `Buffer.slice` does not copy as callers expect.
    return new Uint8Array(writer.buf.buffer, writer.buf.byteOffset + start, writer.pos - start);
  } finally {
    // Start a new slab after an error, which leaves forks open, and after a large message, which has grown the buffer.
    if (!done || writer.buf.length > slabBytes) slab = newSlab();
  }
}

function newSlab(): ProtobufWriter {
  // protobufjs has no direct way to set the initial size of a writer's buffer.
  return createWriter().raw(slabFiller).reset();
}

/** Appends a safe integer of 0 or more as a uint64. */
export function writeUint64(writer: ProtobufWriter, value: number): void {
  if (value < 0) writer.int64(value);
  else if (value <= 0xffffffff) writer.uint32(value);
  else {
    // This avoids the object of two halves that protobufjs would allocate. Writing the low 28 bits as four varint bytes, and then
    // the rest, gives the same encoding.
    const low = value % 268_435_456;
    const bytes = (low & 0x7f) | ((low & 0x3f80) << 1) | ((low & 0x1fc000) << 2) | ((low & 0xfe00000) << 3);
    writer.fixed32(bytes | 0x80808080).uint32(value / 268_435_456);
  }
}

/** Appends a safe integer as an int64. */
export function writeInt64(writer: ProtobufWriter, value: number): void {
  writeUint64(writer, value);
}

/** Appends a bigint as a uint64, modulo 2^64. */
export function writeUint64Big(writer: ProtobufWriter, value: bigint): void {
  writer.uint64(halvesOf(value) as never);
}

/** Appends a bigint as an int64, modulo 2^64. */
export function writeInt64Big(writer: ProtobufWriter, value: bigint): void {
  writer.int64(halvesOf(value) as never);
}

/** Appends safe integers as a packed field's content. */
export function writeUint64s(writer: ProtobufWriter, values: readonly number[]): void {
  writer.fork();
  for (const value of values) writeUint64(writer, value);
  writer.ldelim();
}

// protobufjs accepts any object with `low` and `high` as a 64-bit number, so the `long` library is not needed.
function halvesOf(value: bigint): { readonly low: number; readonly high: number } {
  return { low: Number(BigInt.asUintN(32, value)), high: Number(BigInt.asUintN(32, value >> 32n)) };
}
