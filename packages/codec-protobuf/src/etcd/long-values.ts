import Long from 'long';
import { useLong } from '../generated/wire-format.ts';
import { ProtobufReader as Reader } from '../protobuf-reader.ts';
import { createWriter as newWriter, encodeWith as encodeInSlab } from '../protobuf-writer.ts';

// Users get protobufjs's own 64-bit methods, which need `Long`, only through these exports. A bundle without them needs no such library.
function withLong<T>(exported: T): T {
  useLong(Long);
  return exported;
}

/**
 * A protobufjs reader that limits depth and item count, and reads 64-bit fields without `Long` objects. Bytes fields are views of the input.
 * Its methods throw on malformed input.
 */
export const ProtobufReader: typeof Reader = withLong(Reader);
/** An instance of the reader. */
export type ProtobufReader = Reader;

/** Creates an empty writer. */
export const createWriter: typeof newWriter = withLong(newWriter);

/** Encodes a message with `write`, which must not call this function. The caller owns the result. */
export const encodeWith: typeof encodeInSlab = withLong(encodeInSlab);
