import { absent } from '../../list-scans.ts';
import type { CallMeter } from '../../memory/call-meter.ts';
import { ownSize } from '../../memory/plain-size.ts';
import { isContainer, type Key, type View } from '../patches/store.ts';
import type { OnMissing } from '../../shape/lost-fields.ts';
import { DraftHandler } from './draft-handler.ts';
import type { NewObjects } from './new-objects.ts';

/** What the drafts of one call of a mutation share. */
export interface Call {
  readonly view: View;
  readonly meter: CallMeter;
  /** Estimates the heap of a value that the mutation stores. */
  readonly sizeOf: (value: unknown) => number;
  readonly draftOf: (handler: DraftHandler) => Draft;
  readonly newObjects: NewObjects;
  readonly onMissing: OnMissing | undefined;
  isOver: boolean;
}

/** The heap of a proxy with its handler, of a draft, of its collections once it has changed, of a stored slot, of a frozen slot, and of a listed key. */
export const draftBytes = { proxy: 144, draft: 128, changed: 256, slot: 96, frozenSlot: 48, key: 64 } as const;
const draftKey = Symbol('draft');

/** Returns the draft behind a proxy. Throws if the call of that draft is over. */
export function draftBehind(value: unknown): Draft | undefined {
  return isContainer(value) ? (value as { readonly [draftKey]?: Draft })[draftKey] : undefined;
}

/**
 * An object or a list of the state as a mutation sees it. It keeps all changes to itself. What a mutation
 * stores is not copied, so that later changes through any reference count.
 */
export abstract class Draft<Slot extends Key = Key> {
  readonly original: object;
  readonly proxy: object;
  /** The values that the mutation has stored. */
  written: Map<Slot, unknown> | undefined;
  /** The children that have changed, wherever they are now. Undefined unless this draft or a descendant has changed. */
  changed: Draft<Slot>[] | undefined;
  /** The key or index of the original in its parent. */
  readonly step: Slot;
  /** True once the mutation has frozen or sealed the proxy. */
  isFrozen = false;
  protected readonly call: Call;
  readonly #parent: Draft | undefined;
  /** Most drafts have one child, and need no collection. */
  #firstChild: DraftHandler | undefined;

  constructor({ call, original, parent, step, proxy }: DraftHandler) {
    call.meter.add(draftBytes.draft);
    this.call = call;
    this.original = original;
    this.#parent = parent;
    this.step = step as Slot;
    this.proxy = proxy;
  }

  /** Where the original is in the state before the mutation. */
  get origin(): Key[] {
    return this.#parent === undefined ? [] : [...this.#parent.origin, this.step];
  }

  /** Returns the handler of a child other than the first, which is the same one each time. */
  protected abstract laterChild(slot: Slot, old: object): DraftHandler;
  protected abstract read(key: string): unknown;
  protected abstract write(key: string, value: unknown): void;
  protected abstract listKeys(): readonly string[];
  protected abstract inherited(key: string | symbol): unknown;

  get(key: string | symbol): unknown {
    const value = this.own(key);
    if (value !== absent) return value;
    // A key from a client must not lead to the prototype of all objects.
    return key === draftKey ? this : key === '__proto__' ? undefined : this.inherited(key);
  }

  /** Returns `absent` unless the draft has the key itself. */
  own(key: string | symbol): unknown {
    this.check();
    return typeof key === 'string' ? this.read(key) : absent;
  }

  /** The value `absent` deletes a property. */
  set(key: string | symbol, value: unknown): void {
    this.check();
    if (typeof key === 'symbol' || key === '__proto__') throw new TypeError(`the state cannot have the key ${String(key)}`);
    // `Object.assign(state, reducer(state, action))` writes equal values to a frozen state if the action changes nothing.
    if (this.isFrozen && this.read(key) === value) return;
    this.checkUnfrozen();
    this.write(key, value);
  }

  keys(): readonly string[] {
    this.check();
    return this.listKeys();
  }

  protected childOf(slot: Slot, old: object): DraftHandler {
    this.call.meter.add(draftBytes.proxy);
    return new DraftHandler(this.call, old, this, slot);
  }

  /** Returns what the mutation sees in a slot, whose value before the mutation was `old`. */
  protected valueIn(slot: Slot, old: unknown): unknown {
    if (this.written?.has(slot) === true) {
      const value = this.written.get(slot);
      if (!isContainer(value)) return value;
      // A new object is no draft, so it can grow unseen.
      this.call.meter.suspect();
      const shown = this.call.newObjects.add(value);
      // A list keeps the very item, so that `indexOf` finds it.
      return typeof slot === 'number' ? value : shown;
    }
    if (!isContainer(old)) return old === undefined ? absent : old;
    this.#firstChild ??= this.childOf(slot, old);
    return (this.#firstChild.step === slot ? this.#firstChild : this.laterChild(slot, old)).proxy;
  }

  protected store(slot: Slot, value: unknown): void {
    const { meter, sizeOf } = this.call;
    const written = (this.written ??= new Map<Slot, unknown>());
    if (!written.has(slot)) meter.add(draftBytes.slot + ownSize(slot) + sizeOf(value));
    else if (written.get(slot) !== value) meter.add(sizeOf(value) - sizeOf(written.get(slot)));
    written.set(slot, value);
    this.call.newObjects.add(value);
    this.markChanged();
  }

  protected markChanged(): Draft<Slot>[] {
    if (this.changed !== undefined) return this.changed;
    this.call.meter.add(draftBytes.changed);
    this.#parent?.markChanged().push(this);
    return (this.changed = []);
  }

  protected checkUnfrozen(): void {
    if (this.isFrozen)
      throw new TypeError(
        "this part of the state was frozen earlier in the mutation, as immer does with its results. Change it before that, or call immer's setAutoFreeze(false)",
      );
  }

  protected check(): void {
    if (this.call.isOver)
      throw new TypeError('the state was used after its mutation had returned. Return what you need as the reply instead');
  }
}
