import { absent } from '../../list-scans.ts';
import { keysInOrder } from '../patches/store.ts';
import { Draft } from './draft.ts';

/** The draft of an object. It never copies the object, which may have millions of keys. */
export class ObjectDraft extends Draft<string> {
  /** The keys that were added, or deleted and added again. `written` has them in their order. */
  added: Set<string> | undefined;
  #children: Map<string, Draft> | undefined;

  protected laterChild(key: string, old: object): Draft {
    let child = (this.#children ??= new Map<string, Draft>()).get(key);
    if (child === undefined) this.#children.set(key, (child = this.call.draftOf(old, this, key)));
    return child;
  }

  protected read(key: string): unknown {
    return this.valueIn(key, this.call.view.get(this.original, key));
  }

  protected write(key: string, value: unknown): void {
    const { written } = this;
    const isAdded =
      written?.has(key) === true ? written.get(key) === absent : this.call.view.get(this.original, key) === undefined;
    if (isAdded) {
      (this.added ??= new Set()).add(key);
      written?.delete(key);
    }
    this.store(key, value);
  }

  protected listKeys(): readonly string[] {
    const { written, added } = this;
    const keys = this.call.view.keys(this.original);
    if (written === undefined) return keys;
    return keysInOrder(
      keys.filter((key) => written.get(key) !== absent && added?.has(key) !== true),
      [...written.keys()].filter((key) => written.get(key) !== absent && added?.has(key) === true),
    );
  }

  protected inherited(key: string | symbol): unknown {
    return Reflect.get(Object.prototype, key);
  }
}
