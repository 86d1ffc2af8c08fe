/** The maximum number of commands or reads in one frame from a client. */
const maxRequestsPerFrame = 65_536;

/** True if requests of these lengths are exactly the raw bytes of their frame. */
export function fitsFrame(lengths: readonly number[], raw: Uint8Array): boolean {
  if (lengths.length === 0 || lengths.length > maxRequestsPerFrame) return false;
  let bytes = 0;
  for (const length of lengths) bytes += length;
  return bytes === raw.length;
}
