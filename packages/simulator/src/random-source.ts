/**
 * A deterministic source of random numbers. Each number is a hash of the seed, a kind of use and up to three keys,
 * such as a link and a frame number. It does not depend on how many numbers were drawn before, so one additional message does not
 * change the delays and losses of all other messages.
 */
export interface RandomSource {
  /** Returns a number in [0, 1); the same arguments give the same number. */
  draw(kind: number, a: number, b?: number, c?: number): number;
  /** Returns a separate sequence of uniform numbers in [0, 1) for one purpose. */
  stream(kind: number, a?: number): () => number;
}

/**
 * Creates a random source. `seed` must be an integer from 0 to 2⁵³ − 1.
 *
 * @example
 * ```ts
 * const next = createRandomSource(42).stream(1);
 * console.log(next(), next()); // The same two numbers in every run.
 * ```
 */
export function createRandomSource(seed: number): RandomSource {
  const low = mix(seed >>> 0, 0x9e37_79b9);
  const base = mix(low, Math.floor(seed / 0x1_0000_0000));
  const draw = (kind: number, a: number, b = 0, c = 0): number => {
    const first = mix(mix(base, kind), a);
    return finish(mix(mix(first, b), c)) / 0x1_0000_0000;
  };
  return {
    draw,
    stream: (kind, a = 0) => {
      const start = mix(mix(base, kind ^ 0x5bd1_e995), a);
      let count = 0;
      return () => finish(mix(start, ++count)) / 0x1_0000_0000;
    },
  };
}

// These are the mixing steps of 32-bit MurmurHash3. They are fast, and consecutive keys give results that look unrelated.
function mix(hash: number, word: number): number {
  let k = Math.imul(word | 0, 0xcc9e_2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b87_3593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe654_6b64) | 0;
}

function finish(hash: number): number {
  let h = hash;
  h ^= h >>> 16;
  h = Math.imul(h, 0x85eb_ca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2_ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

/**
 * One number for each use of the random source, so that no two uses share random numbers. Never renumber them: that would change
 * the run of every saved plan.
 */
export const drawKinds = {
  plan: 1,
  schedule: 2,
  turn: 3,
  host: 4,
  delay: 5,
  loss: 6,
  duplicate: 7,
  reorder: 8,
  corrupt: 9,
  linkLoss: 10,
  dial: 11,
  diskDelay: 12,
  diskSurvival: 13,
  diskTear: 14,
  diskError: 15,
  diskRot: 16,
  workload: 17,
  corruptPlace: 18,
  replay: 19,
  closing: 20,
  olderCopy: 21,
  members: 22,
  nodes: 23,
  nodeAction: 24,
  engine: 25,
} as const;

/** Selects an item by a random number in [0, 1). */
export function pick<T>(items: readonly T[], draw: number): T {
  return items[Math.floor(draw * items.length)] as T;
}
