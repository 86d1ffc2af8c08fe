import { isContainer } from '../mutations/patches/store.ts';
import type { ObjectSet } from '../object-set.ts';
import type { Steps } from './walk.ts';

/** Of each run, only so many new objects are remembered. A constant that all records share is among the first. */
const maxRemembered = 10_000;

/** The objects of `initial`, and those that earlier runs of `upgrade` have put into a state, by definition. */
const strangers = new WeakMap<object, WeakSet<object>>();

/**
 * Finds an object of the program in an upgraded copy: one that belongs to `initial`, or that another run has put into another copy too.
 * `objects` are all those of the upgraded copy, and `made` those that it had before. A frozen object is safe to share.
 */
export function* sharedObject(
  definition: { readonly initial?: object },
  objects: ObjectSet,
  made: readonly object[],
): Steps<object | undefined> {
  for (const [i, object] of made.entries()) {
    objects.delete(object);
    if ((i + 1) % maxRemembered === 0) yield;
  }
  const known = strangers.get(definition) ?? new WeakSet(objectsOf(definition.initial ?? {}));
  strangers.set(definition, known);
  let count = 0;
  for (const object of objects) {
    if (known.has(object) && !Object.isFrozen(object)) return object;
    if (++count < maxRemembered) known.add(object);
    else if (count % maxRemembered === 0) yield;
  }
  return undefined;
}

function objectsOf(initial: object): Set<object> {
  const objects = new Set([initial]);
  // The iteration of a set also visits what is added meanwhile.
  for (const object of objects)
    if (objects.size < maxRemembered) for (const value of Object.values(object)) if (isContainer(value)) objects.add(value);
  return objects;
}
