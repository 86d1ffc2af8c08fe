import { randomOf } from '@quorate/runtime/internal';
import type { DrawArguments } from '../../config/bench-config.ts';
import { Fault } from '../faults.ts';

/** Calls a workload's function for the operation with this `id`. */
export type Draw = (random: () => number, id: number) => unknown;

/** The prototype of the second argument. */
const callPrototype: object = Object.create(Object.prototype, {
  // A function written for `fuzz` must not take a missing field for an empty history, so reading either field throws.
  client: { get: onlyInFuzz },
  calls: { get: onlyInFuzz },
  // A function such as `(context, keys = 100)` would otherwise compute with NaN.
  [Symbol.toPrimitive]: {
    value(): never {
      throw new Fault('threw', 'the second argument is { id }. To keep a parameter of your own, pass (context) => draw(context)');
    },
  },
}) as object;

function onlyInFuzz(): never {
  throw new Fault('threw', 'only fuzz has client and calls. For the bench, use random and id');
}

/** Wraps a function of a workload, so that it gets its two arguments. */
export function drawWith(workload: object, draw: (...given: DrawArguments) => unknown): Draw {
  return (random, id) => {
    const context = Object.assign(randomOf(random), { random, sequence: id });
    return draw.call(workload, context, Object.assign(Object.create(callPrototype) as object, { id }));
  };
}
