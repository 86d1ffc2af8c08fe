import type { Random } from '@quorate/runtime/internal';

export { type Random, randomOf } from '@quorate/runtime/internal';

/** Runs a function while `Math.random` draws from `random`. */
export function withMathRandom<Result>(random: Random, run: () => Result): Result {
  const real: unknown = Reflect.get(Math, 'random');
  Reflect.set(Math, 'random', () => random.number());
  try {
    return run();
  } finally {
    Reflect.set(Math, 'random', real);
  }
}
