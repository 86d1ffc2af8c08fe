import { encodeText } from '@quorate/interface';
import type { SnapshotReader } from '@quorate/interface';
import { directStore, type Store } from '../patches/store.ts';
import { FrozenView } from './frozen-view.ts';
import { jsonLines } from './json-lines.ts';

/** Writes snapshots line by line, while patches go on changing the state through `store`. */
export class SlicedSnapshots {
  /** The view of each open snapshot, and the function that reads all that is left of it. */
  readonly #open = new Map<FrozenView, () => void>();

  readonly store: Store = {
    ...directStore,
    set: (owner, key, value) => {
      for (const view of this.#open.keys()) view.beforeChange(owner, key);
      directStore.set(owner, key, value);
    },
    splice: (list, start, count, items) => {
      for (const view of this.#open.keys()) view.beforeChange(list, start);
      directStore.splice(list, start, count, items);
    },
  };

  begin(state: object, note: string): SnapshotReader {
    const view = new FrozenView();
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

  /** Must be called before the state changes in any other way than through `store`. */
  detach(): void {
    for (const readAll of this.#open.values()) readAll();
    this.#open.clear();
  }
}
