import type { KeyHistory } from './key-history.ts';

/**
 * Searches one key among sorted ones, from the root of a tree downwards. All keys between two neighbours share the common prefix of the two
 * with the searched key, so that these bytes are not compared again (Manber and Myers, "Suffix arrays", 1993, §3). Keys with a long common
 * prefix cost little more than short ones.
 */
export class KeySearch {
  private key: Uint8Array;
  // The number of bytes that the key shares with its nearest neighbours so far, below and above.
  private sharedBelow = 0;
  private sharedAbove = 0;

  constructor(key: Uint8Array) {
    this.key = key;
  }

  /** The position of the child node that contains the key. Nodes must be visited from the root downwards. */
  childPlace(bounds: readonly Uint8Array[]): number {
    let low = 0;
    let high = bounds.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const bound = bounds[middle] as Uint8Array;
      if (this.compare(bound, 0, bound.length) < 0) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** The position of the first entry that is not below the key. */
  lowerBound(entries: readonly KeyHistory[]): number {
    let low = 0;
    let high = entries.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const { keySource, keyStart, keyBytes } = entries[middle] as KeyHistory;
      if (this.compare(keySource, keyStart, keyBytes) > 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  // Negative, zero or positive as the key is below, equal to or above the `bytes` of `other` at `start`.
  private compare(other: Uint8Array, start: number, bytes: number): number {
    const { key } = this;
    const end = Math.min(key.length, bytes);
    let shared = Math.min(this.sharedBelow, this.sharedAbove, end);
    while (shared < end && key[shared] === other[start + shared]) shared++;
    const order = shared < end ? byteAt(key, shared) - byteAt(other, start + shared) : key.length - bytes;
    if (order < 0) this.sharedAbove = shared;
    else if (order > 0) this.sharedBelow = shared;
    return order;
  }
}

function byteAt(bytes: Uint8Array, place: number): number {
  return bytes[place] as number;
}
