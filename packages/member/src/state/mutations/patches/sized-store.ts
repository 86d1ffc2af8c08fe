import { plainSize, slotSize } from '../../memory/plain-size.ts';
import type { Store } from './store.ts';

/** Wraps a store, and adds to `size` what each write does to the state's `plainSize`. */
export function sizedStore(store: Store, size: { bytes: number }): Store {
  const sizeIn = (owner: object, key: string, value: unknown): number =>
    value === undefined ? 0 : slotSize(owner, key) + plainSize(value);
  return {
    get: (owner, key) => store.get(owner, key),
    keys: (object) => store.keys(object),
    items: (list) => store.items(list),
    set(owner, key, value) {
      size.bytes += sizeIn(owner, key as string, value) - sizeIn(owner, key as string, store.get(owner, key));
      store.set(owner, key, value);
    },
    splice(list, start, count, items) {
      for (let i = start; i < start + count; i++) size.bytes -= sizeIn(list, '', store.get(list, i));
      for (const item of items) size.bytes += sizeIn(list, '', item);
      store.splice(list, start, count, items);
    },
  };
}
