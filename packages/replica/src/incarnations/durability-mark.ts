// A durability mark may precede a core's frame, and tells the receiver how far the sender's journal is durable. It has 12 bytes:
// the value 3 where a frame has its type, three zero bytes, and the little-endian batch number. Marks are sent only to members
// that track incarnations.

/** The size of a mark. */
export const durabilityMarkBytes = 12;

/** Encodes the mark for a `Journal.sequence`. */
export function durabilityMark(sequence: number): Uint8Array {
  const mark = new Uint8Array(durabilityMarkBytes);
  mark[0] = 3;
  let rest = sequence;
  for (let i = 4; i < durabilityMarkBytes; i++) {
    mark[i] = rest % 256;
    rest = Math.floor(rest / 256);
  }
  return mark;
}

/** Keeps the latest mark, so that a mark is encoded once for all links. */
export class DurabilityMarks {
  private mark: Uint8Array = new Uint8Array(0);
  private sequence = 0;

  prepend(sequence: number, chunks: readonly Uint8Array[]): readonly Uint8Array[] {
    if (this.sequence !== sequence) {
      this.sequence = sequence;
      this.mark = durabilityMark(sequence);
    }
    const marked = [this.mark, chunks[0] as Uint8Array];
    for (let i = 1; i < chunks.length; i++) marked.push(chunks[i] as Uint8Array);
    return marked;
  }
}

/** Returns the batch number in the mark that precedes a frame, or undefined if there is no mark. */
export function readDurabilityMark(frame: Uint8Array): number | undefined {
  if (frame[0] !== 3 || frame.length < durabilityMarkBytes) return undefined;
  let sequence = 0;
  for (let i = durabilityMarkBytes - 1; i >= 4; i--) sequence = sequence * 256 + (frame[i] as number);
  return Number.isSafeInteger(sequence) ? sequence : undefined;
}
