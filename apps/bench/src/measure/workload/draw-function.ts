// A workload's `command` and `read` come in two forms. A function of `(random, { id })` needs a second argument. A function of `(context)`
// was written when there was none, and may use that place for a parameter of its own, as `(context, keys = 100)` does. This file tells
// the two apart.
import { randomOf } from '@quorate/interface/internal';
import type { DrawArguments } from '../../config/bench-config.ts';
import { Fault } from '../faults.ts';

/** Calls a workload's function for the operation with this `id`. */
export type Draw = (random: () => number, id: number) => unknown;

const ownParameter = new Error('the function uses its second parameter as a number or a text');

/** The prototype of the second argument. */
const callPrototype: object = Object.create(Object.prototype, {
  // A function written for `fuzz` must not take a missing field for an empty history, so reading either field throws.
  client: { get: onlyInFuzz },
  calls: { get: onlyInFuzz },
  // No signature reveals the default in `keys ?? 100`, or one behind a wrapper. The use of the argument as a primitive value does.
  [Symbol.toPrimitive]: {
    value(): never {
      throw ownParameter;
    },
  },
}) as object;

function onlyInFuzz(): never {
  throw new Fault('threw', 'only fuzz has client and calls. For the bench, use random and id');
}

/** Wraps a function of a workload, so that it gets the second argument only if it expects the call there. */
export function drawWith(workload: object, draw: (...given: DrawArguments) => unknown): Draw {
  // `length` counts the parameters before the first one with a default.
  let takesCall = draw.length > 1 || !hasOwnDefault(String(draw));
  return (random, id) => {
    const context = Object.assign(randomOf(random), { random, sequence: id });
    try {
      if (takesCall) return draw.call(workload, context, Object.assign(Object.create(callPrototype) as object, { id }));
    } catch (error) {
      if (error !== ownParameter) throw error;
      takesCall = false;
    }
    return Reflect.apply(draw, workload, [context]) as unknown;
  };
}

/**
 * True if a function's second parameter has a default, and the function reads no `id` from it. `(random, { id } = {})` and
 * `(random, call = {}) => call.id` do, so their defaults serve only direct calls.
 */
function hasOwnDefault(source: string): boolean {
  const [, pattern, name] = /^[^(]*\([^)]*?,\s*(?:([{[][^)]*?[}\]])|(\w+))\s*=/u.exec(source) ?? [];
  if (name === undefined) return pattern !== undefined && !/\b(?:id|client|calls)\b/u.test(pattern);
  return !new RegExp(String.raw`\b${name}\??\.id\b|\bid\b[^{}]*\}\s*=\s*${name}\b`, 'u').test(source);
}
