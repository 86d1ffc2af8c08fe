import { absent } from '../../list-scans.ts';
import { keysInOrder } from '../patches/store.ts';
import { Draft, draftBytes } from './draft.ts';
import type { DraftHandler } from './draft-handler.ts';
import { inheritedValue } from './new-objects.ts';

/** The draft of an object. It never copies the object, which may have millions of keys. */
export class ObjectDraft extends Draft<string> {
  /** The keys that were added, or deleted and added again. `written` has them in their order. */
  added: Set<string> | undefined;
  #children: Map<string, DraftHandler> | undefined;

  protected laterChild(key: string, old: object): DraftHandler {
    let child = (this.#children ??= new Map<string, DraftHandler>()).get(key);
    if (child === undefined) this.#children.set(key, (child = this.childOf(key, old)));
    return child;
  }

  protected read(key: string): unknown {
    return this.valueIn(key, this.call.view.get(this.original, key));
  }

  protected write(key: string, value: unknown): void {
    const { written } = this;
    const isWritten = written?.has(key) === true;
    const wasDeleted = isWritten && written.get(key) === absent;
    const isAdded = isWritten ? wasDeleted : this.call.view.get(this.original, key) === undefined;
    this.store(key, value);
    if (!isAdded) return;
    (this.added ??= new Set()).add(key);
    // A key that was deleted before goes to the end.
    if (wasDeleted && written.delete(key)) written.set(key, value);
  }

  protected listKeys(): readonly string[] {
    const { written, added } = this;
    const keys = this.call.view.keys(this.original);
    this.call.meter.borrow(draftBytes.key * keys.length);
    if (written === undefined) return keys;
    return keysInOrder(
      keys.filter((key) => written.get(key) !== absent && added?.has(key) !== true),
      [...written.keys()].filter((key) => written.get(key) !== absent && added?.has(key) === true),
    );
  }

  protected inherited(key: string | symbol): unknown {
    if (typeof key === 'string' && this.written?.has(key) !== true) this.call.onMissing?.(this.original, key);
    return inheritedValue(key);
  }
}
