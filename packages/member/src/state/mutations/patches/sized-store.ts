import { plainSize, slotSize } from '../../memory/plain-size.ts';
import type { ListChange, Store } from './store.ts';

/** Wraps a store, and adds to `size` what each write does to the state's `plainSize`. */
export function sizedStore(store: Store, size: { bytes: number }): Store {
  const sizeIn = (owner: object, key: string, value: unknown): number =>
    value === undefined ? 0 : slotSize(owner, key) + plainSize(value);
  const addChange = ([old, splices]: ListChange): void => {
    for (const [start, count, items] of splices) {
      for (let i = start; i < start + count; i++) size.bytes -= sizeIn(items, '', old.at(i));
      for (const item of items) size.bytes += sizeIn(items, '', item);
    }
  };
  return {
    get: (owner, key) => store.get(owner, key),
    keys: (object) => store.keys(object),
    items: (list) => store.items(list),
    countKeys: (object) => store.countKeys(object),
    set(owner, key, value, change) {
      if (change !== undefined) addChange(change);
      else size.bytes += sizeIn(owner, key as string, value) - sizeIn(owner, key as string, store.get(owner, key));
      store.set(owner, key, value);
    },
    splice(list, start, count, items) {
      addChange([store.items(list), [[start, count, items]]]);
      store.splice(list, start, count, items);
    },
  };
}
