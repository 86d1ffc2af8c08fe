import { encodeText } from '@quorate/interface';
import type { SnapshotReader } from '@quorate/interface';
import type { FrozenHash } from '@quorate/replica/internal';
import { plainHash } from '../../plain-hash.ts';
import { directStore, type Store } from '../patches/store.ts';
import { FrozenView } from './frozen-view.ts';
import { jsonLines } from './json-lines.ts';
import { WideKeys } from './wide-keys.ts';

/** Writes snapshots line by line and hashes in steps, while patches go on changing the state through `store`. */
export class SlicedSnapshots {
  wideKeys: WideKeys = new WideKeys();
  /** Each open view, and the function that ends its use. */
  readonly #open = new Map<FrozenView, () => void>();

  readonly store: Store = {
    ...directStore,
    countKeys: (object) => this.wideKeys.count(object),
    set: (owner, key, value) => {
      for (const view of this.#open.keys()) view.beforeChange(owner, key);
      this.wideKeys.written(owner, key, value);
      directStore.set(owner, key, value);
    },
    splice: (list, start, count, items) => {
      for (const view of this.#open.keys()) view.beforeChange(list, start);
      directStore.splice(list, start, count, items);
    },
  };

  begin(state: object, note: string): SnapshotReader {
    const view = new FrozenView(this.wideKeys);
    let lines: IterableIterator<string, undefined> = jsonLines(state, view);
    let rest = encodeText(note);
    const close = (): void => void this.#open.delete(view);
    this.#open.set(view, () => (lines = [...lines].values()));
    return {
      next(maxBytes) {
        if (rest.length === 0) {
          const { value } = lines.next();
          if (value === undefined) {
            close();
            return undefined;
          }
          rest = encodeText(`${value}\n`);
        }
        const chunk = rest.subarray(0, maxBytes);
        rest = rest.subarray(chunk.length);
        return chunk;
      },
      close,
    };
  }

  hash(state: object): FrozenHash {
    const view = new FrozenView(this.wideKeys);
    const hash = { isLost: false, step: plainHash(state, view), close: () => void this.#open.delete(view) };
    this.#open.set(view, () => (hash.isLost = true));
    return hash;
  }

  /** Must be called before the state changes in any other way than through `store`. */
  detach(): void {
    for (const end of this.#open.values()) end();
    this.#open.clear();
    this.wideKeys = new WideKeys();
  }
}
