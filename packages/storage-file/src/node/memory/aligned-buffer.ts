/**
 * Returns page-aligned memory, as O_DIRECT requires: a buffer that can grow gets a memory mapping of its own. A runtime without such
 * buffers ignores the option, and Linux then refuses direct access with EINVAL. Returns undefined if the address space is used up.
 */
export function alignedBuffer(
  kind: ArrayBufferConstructor | SharedArrayBufferConstructor,
  bytes: number,
): ArrayBufferLike | undefined {
  try {
    return new kind(bytes, { maxByteLength: bytes });
  } catch {
    return undefined;
  }
}
