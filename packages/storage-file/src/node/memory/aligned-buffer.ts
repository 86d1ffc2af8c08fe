/** Node 20 has buffers that can grow, but the ES2023 type definitions do not. */
type GrowableBuffer = new (bytes: number, options: { maxByteLength: number }) => ArrayBufferLike;

/**
 * Returns page-aligned memory, as O_DIRECT requires: a buffer that can grow gets a memory mapping of its own. A runtime without such
 * buffers ignores the option, and Linux then refuses direct access with EINVAL. Returns undefined if the address space is used up.
 */
export function alignedBuffer(
  kind: ArrayBufferConstructor | SharedArrayBufferConstructor,
  bytes: number,
): ArrayBufferLike | undefined {
  try {
    return new (kind as GrowableBuffer)(bytes, { maxByteLength: bytes });
  } catch {
    return undefined;
  }
}
