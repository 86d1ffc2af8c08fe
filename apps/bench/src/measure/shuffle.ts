import type { Random } from './statistics/random.ts';

/** Returns the items in a uniformly random order (Fisher–Yates shuffle). */
export function shuffled<T>(items: readonly T[], random: Random): readonly T[] {
  const left = [...items];
  return items.flatMap(() => left.splice(Math.floor(random() * left.length), 1));
}
