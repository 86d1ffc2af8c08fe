/**
 * The size of the record of an id. Numbers are little-endian, and snapshots store the records as they are:
 *
 * ```text
 *  0  the first 96 bits of the id's SHA-256    12  checksum u32     16  fingerprint f64
 * 24  appliedMs f64                            32  replyAt f64      40  length of the reply i32, or -1 if it was never stored
 * ```
 */
export const recordBytes = 44;
export const digestBytes = 12;

/** A slot holds a position in 24 bits, and 8 bits of the digest, which spare most searches a look at the records. */
const positionMask = 0xff_ff_ff;
const capacities = { min: 64, max: 2 ** 22 } as const;

/** The records of consecutive ids, and a hash index of them. Records are only appended, so a snapshot needs no copy of them. */
export class IdSegment {
  /** The number of its first id within the table. */
  readonly start: number;
  readonly capacity: number;
  readonly bytes: Uint8Array;
  readonly view: DataView;
  /** The ids themselves, as long as snapshots must contain them. */
  readonly texts: string[] = [];
  count = 0;
  private readonly slots: Uint32Array;

  /** A segment has room for a quarter of the table, so that a search visits few of them, and little of their memory is unused. */
  constructor(start: number, idsInTable: number) {
    this.start = start;
    this.capacity = Math.min(Math.max(Math.ceil(idsInTable / 4), capacities.min), capacities.max);
    this.bytes = new Uint8Array(this.capacity * recordBytes);
    this.view = new DataView(this.bytes.buffer);
    this.slots = new Uint32Array(2 * this.capacity);
  }

  /** Indexes the record that has been written behind the last one. */
  append(): void {
    const { slots, view } = this;
    const at = this.count * recordBytes;
    let slot = (view.getInt32(at, true) >>> 2) % slots.length;
    while (slots[slot] !== 0) slot = (slot + 1) % slots.length;
    this.count += 1;
    slots[slot] = (view.getInt32(at + 4, true) & ~positionMask) | this.count;
  }

  /** Returns the position of the record whose digest consists of these three words, or -1. */
  find(a: number, b: number, c: number): number {
    const { slots, view } = this;
    for (let slot = (a >>> 2) % slots.length; slots[slot] !== 0; slot = (slot + 1) % slots.length) {
      const entry = slots[slot] as number;
      if (((entry ^ b) & ~positionMask) !== 0) continue;
      const position = (entry & positionMask) - 1;
      const at = position * recordBytes;
      if (view.getInt32(at, true) === a && view.getInt32(at + 4, true) === b && view.getInt32(at + 8, true) === c)
        return position;
    }
    return -1;
  }
}
