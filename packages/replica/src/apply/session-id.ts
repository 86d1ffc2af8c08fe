/** Encodes a session id as the reply to an `openSession` command. */
export function encodeSessionId(id: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setFloat64(0, id, true);
  return bytes;
}

/** Decodes the session id from the reply to an `openSession` command. */
export function decodeSessionId(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getFloat64(0, true);
}
