/** The random source that `fuzz` and the bench give to a workload. The same seed gives the same values. */
export interface Random {
  /** Returns a number from 0 up to, but not including, 1. */
  number(): number;
  /** Returns an integer from `min` to `max`, both included. Throws a `RangeError` if there is none. */
  integer(min: number, max: number): number;
  /** Returns true with this probability. Default 0.5. */
  boolean(probability?: number): boolean;
  /** Returns one of the items. Throws a `RangeError` if there are none. */
  pick<const Item>(items: readonly Item[]): Item;
  /** Returns this many lower-case letters. Default 3. */
  string(length?: number): string;
  /** Returns this many bytes. */
  bytes(length: number): Uint8Array;
}

/** Builds a {@link Random} on a sequence of uniform numbers in [0, 1). */
export function randomOf(next: () => number): Random {
  const integer = (min: number, max: number): number => {
    if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || min > max)
      throw new RangeError(`random.integer needs two integers, the lower one first, but got ${min} and ${max}`);
    return min + Math.floor(next() * (max - min + 1));
  };
  return {
    number: next,
    integer,
    boolean: (probability = 0.5) => next() < probability,
    pick<Item>(items: readonly Item[]): Item {
      if (items.length === 0) throw new RangeError('random.pick needs at least one item');
      return items[integer(0, items.length - 1)] as Item;
    },
    string: (length = 3) => Array.from({ length }, () => String.fromCodePoint(integer(97, 122))).join(''),
    bytes: (length) => Uint8Array.from({ length }, () => integer(0, 255)),
  };
}
