import type { Random } from '../statistics/random.ts';

/** A mix of linearizable reads and writes of single keys. */
export interface Mix {
  readonly text: string;
  /** The share of the operations that only read. */
  readonly readShare: number;
  readonly isZipfian?: true;
  /** Each write first reads its key, and waits for the reply. */
  readonly readsFirst?: true;
}

/** The workload `mixed`. */
export function mixed(readShare = 0.5): Mix {
  return { text: `${Math.round(100 - 100 * readShare)} % puts, rest linearizable reads`, readShare };
}

/** The store's workloads, by name. */
export const mixes: ReadonlyMap<string, Mix> = new Map<string, Mix>([
  ['put', { text: 'puts', readShare: 0 }],
  ['mixed', mixed()],
  ['read', { text: 'linearizable reads', readShare: 1 }],
  ['ycsb-a', { text: 'YCSB A: 50 % puts, rest linearizable reads', readShare: 0.5, isZipfian: true }],
  ['ycsb-b', { text: 'YCSB B: 5 % puts, rest linearizable reads', readShare: 0.95, isZipfian: true }],
  ['ycsb-c', { text: 'YCSB C: linearizable reads', readShare: 1, isZipfian: true }],
  ['ycsb-f', { text: 'YCSB F: linearizable reads, 50 % followed by a put', readShare: 0.5, isZipfian: true, readsFirst: true }],
]);

/** Draws the key of an operation, and what it does. If it does both, the read comes first. */
export function drawAccess(mix: Mix, keys: number, random: Random): { key: number; reads: boolean; writes: boolean } {
  const key = mix.isZipfian ? (zipfianRank(keys, random) * scatter) % keys : Math.floor(random() * keys);
  // Pure workloads skip the random draw, so that one seed gives the same keys for `put` and `read`.
  const onlyReads = mix.readShare === 1 || (mix.readShare > 0 && random() < mix.readShare);
  return { key, reads: onlyReads || mix.readsFirst === true, writes: !onlyReads };
}

/** Multiplying by this prime permutes the keys, so that the popular ones are not neighbours. */
const scatter = 67_867_967;
/** YCSB's Zipfian constant. */
const skew = 0.99;
const area = (rank: number): number => rank ** (1 - skew) / (1 - skew);

/** Draws a rank from 1 to `keys` by rejection-inversion, which is exact and needs no table. */
function zipfianRank(keys: number, random: Random): number {
  for (;;) {
    const drawn = area(0.5) + random() * (area(keys + 0.5) - area(0.5));
    const rank = Math.round((drawn * (1 - skew)) ** (1 / (1 - skew)));
    if (rank >= 1 && drawn >= area(rank + 0.5) - rank ** -skew) return rank;
  }
}
