import { isContainer } from '../mutations/patches/store.ts';
import type { Path } from '../mutations/patches/writes.ts';
import { type Default, valueAt } from '../shape/fields.ts';

/** An edit may add a field to each of very many records. Only this many fields are watched. */
const maxWatched = 1000;

/**
 * Notes which missing fields `upgrade` reads, at the top of the state and beside the given defaults. An object asks its prototype only for
 * what it lacks, so a proxy in that place sees those reads. The function that is returned ends the watch, and gives the paths that were
 * read and are still missing.
 */
export function watchMissing(state: object, defaults: readonly Default[]): () => readonly Path[] {
  const read = new Map<string, Path>();
  const prototypes = new Map<object, object | null>();
  for (const parent of [[], ...defaults.slice(0, maxWatched).map(([, path]) => path.slice(0, -1))]) {
    const owner = valueAt(state, parent);
    if (!isContainer(owner) || Array.isArray(owner) || prototypes.has(owner)) continue;
    const prototype = Object.getPrototypeOf(owner) as object | null;
    const get = (target: object, key: string | symbol, receiver: unknown): unknown => {
      if (typeof key === 'string' && !(key in target) && key !== 'toJSON' && read.size < maxWatched)
        read.set(JSON.stringify([...parent, key]), [...parent, key]);
      return Reflect.get(target, key, receiver);
    };
    prototypes.set(owner, prototype);
    Reflect.setPrototypeOf(owner, new Proxy(prototype ?? (Object.create(null) as object), { get }));
  }
  return () => {
    for (const [owner, prototype] of prototypes) Reflect.setPrototypeOf(owner, prototype);
    return [...read.values()].filter((path) => valueAt(state, path) === undefined);
  };
}

/**
 * Gives a state defaults that only code which names them can find, and only while the state lacks the field. A loop over the keys would
 * otherwise move them about.
 */
export function addHidden(state: object, defaults: readonly Default[]): void {
  for (const [, path, given] of defaults) {
    const owner = valueAt(state, path.slice(0, -1));
    if (!isContainer(owner)) continue;
    const hidden = { [path.at(-1) as string]: { value: JSON.parse(JSON.stringify(given)) as unknown, writable: true } };
    Reflect.setPrototypeOf(owner, Object.create(Object.getPrototypeOf(owner) as object | null, hidden) as object);
  }
}
