const sameLimit = 'Give all members the same maxFrameBytes. A service derives it from its flag max-request-bytes.';

/**
 * Returns the `E_FRAME_SIZE: text` reason for refusing a frame that is empty or larger than `most` bytes. `linked` is true if the
 * frame arrived on an established link, in which case the advice is to align the members' limits.
 */
export function frameSizeProblem(length: number, { most, linked }: { readonly most: number; readonly linked: boolean }): string {
  const remedy = linked && length > 0 ? sameLimit : 'Check which program is at the other end.';
  return `E_FRAME_SIZE: the length of a frame is out of range (got=${length}, allowed=1 to ${most}). ${remedy}`;
}
