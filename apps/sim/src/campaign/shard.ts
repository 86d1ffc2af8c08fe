/** One of `count` parts of a run. It takes every `count`-th seed, beginning `index` seeds after the first. */
export interface Shard {
  readonly index: number;
  readonly count: number;
}

/** A run without `--shard`. */
export const wholeRun: Shard = { index: 0, count: 1 };

/** Parses `I/N`. Returns undefined unless 0 ≤ I < N. */
export function parseShard(text: string): Shard | undefined {
  const match = /^(\d{1,6})\/(\d{1,6})$/u.exec(text);
  const shard = { index: Number(match?.[1]), count: Number(match?.[2]) };
  return shard.index < shard.count ? shard : undefined;
}

/** Returns how many of the seeds belong to a shard. */
export function seedsOfShard(seeds: number, { index, count }: Shard): number {
  return Math.floor(seeds / count) + (index < seeds % count ? 1 : 0);
}
