import { ownSize, plainSize, slotSize } from '../memory/plain-size.ts';
import { sequenceOf } from '../mutations/patches/long-list.ts';
import { isContainer, type Properties } from '../mutations/patches/store.ts';
import { maxNarrowKeys, type WideKeys } from '../mutations/snapshots/wide-keys.ts';
import { isPlain, maxDepth } from '../plain-data.ts';
import { type KeysOf, type Steps, walk } from './walk.ts';

/** A state of ordinary objects without `undefined`, to which nothing else refers. */
export interface Tree {
  readonly state: object;
  /** Its `plainSize`. */
  readonly bytes: number;
  readonly wideKeys?: WideKeys | undefined;
}

/** What a caller may want to learn of a copy. Each has a cost. */
interface Records {
  /** Gets each object of the copy. */
  readonly made?: object[];
  /** Gets the keys of each wide object of the copy, which are those of its original. */
  readonly listed?: Map<object, readonly string[]>;
  /** Keeps those keys for a copy that patches will change. */
  readonly wideKeys?: WideKeys;
}

/** Copies a state as JSON would show it. Throws if JSON cannot hold the state. */
export function* copyAsTree(state: object, keysOf: KeysOf, { made, listed, wideKeys }: Records = {}): Steps<Tree> {
  const top: object[] = [];
  let bytes = -slotSize(top, '');
  yield* walk<object>(state, top, keysOf, (given, key, { data: owner, keys, next }, levels) => {
    const isWide = keys !== undefined && keys.length > maxNarrowKeys;
    if (isWide && next === 1) {
      listed?.set(owner, keys);
      wideKeys?.track(owner);
    }
    if (key === '__proto__') return undefined;
    const isOpen = isContainer(given) && isPlain(given) && typeof (given as Properties)['toJSON'] !== 'function';
    if (isOpen && (levels.length > maxDepth + 1 || levels.some((level) => level.owner === given)))
      throw new TypeError(`the state is more than ${maxDepth} levels deep, or contains itself`);
    // A list that has grown by single items would keep spare room.
    const copy = isOpen ? (Array.isArray(given) ? sequenceOf(given).slice() : {}) : asJson(given);
    if (copy === undefined && keys !== undefined) return undefined;
    (owner as Properties)[key] = copy ?? null;
    if (isWide) wideKeys?.written(owner, key, copy);
    bytes += slotSize(owner, key as string) + (isOpen ? ownSize(copy) : plainSize(copy));
    if (isOpen) made?.push(copy as object);
    return isOpen ? (copy as object) : undefined;
  });
  return { state: top[0] as object, bytes, wideKeys };
}

function asJson(value: unknown): unknown {
  if (typeof value === 'string' || typeof value === 'boolean' || value === null || Number.isFinite(value)) return value;
  const text = JSON.stringify([{ value }], (key, inner: unknown) => (key === '__proto__' ? undefined : inner));
  return (JSON.parse(text) as [{ value?: unknown }])[0].value;
}

/**
 * Copies a state that commands have changed, and adds each object of the copy to `made`. It keeps what `upgrade` may fail on: a missing
 * prototype, that an object is frozen, or that it is in two places.
 */
export function* copyExactly(state: object, made: object[]): Steps<object> {
  const [top, copies, frozen] = [[] as object[], new Map<object, object>(), [] as object[]];
  yield* walk<object>(state, top, Object.keys, (given, key, { data: owner }) => {
    const put = (value: unknown): undefined => void ((owner as Properties)[key] = value);
    if (!isContainer(given)) return put(given);
    if (copies.has(given) || !isPlain(given)) return put(copies.get(given) ?? structuredClone(given));
    const copy = (Array.isArray(given) ? [] : Object.create(Object.getPrototypeOf(given) as object | null)) as object;
    copies.set(given, copy);
    made.push(copy);
    if (Object.isFrozen(given)) frozen.push(copy);
    put(copy);
    return copy;
  });
  for (const copy of frozen) Object.freeze(copy);
  return top[0] as object;
}
