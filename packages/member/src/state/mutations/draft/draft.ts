import { absent } from '../../list-scans.ts';
import type { CallMeter } from '../../memory/call-meter.ts';
import { isContainer, type Key, type View } from '../patches/store.ts';

/** What the drafts of one call of a mutation share. */
export interface Call {
  readonly view: View;
  readonly meter: CallMeter;
  /** Estimates the heap of a value that the mutation stores. */
  readonly sizeOf: (value: unknown) => number;
  readonly draftOf: (original: object, parent: Draft, step: Key) => Draft;
  isOver: boolean;
}

/** The heap of a draft with its proxy, of its collections once it has changed, of a stored slot, and of a listed key. */
export const draftBytes = { read: 192, changed: 256, slot: 96, key: 64 } as const;
const draftKey = Symbol('draft');

const inspection = {
  // Node prints the target of a proxy, and calls this method on the proxy.
  [Symbol.for('nodejs.util.inspect.custom')](this: object): unknown {
    return JSON.parse(JSON.stringify(this));
  },
};
/** A proxy may not differ from a frozen target, so the targets are stand-ins. */
const targets = { object: { ...inspection }, list: Object.assign([], inspection) };

/** Returns the draft behind a proxy. Throws if the call of that draft is over. */
export function draftBehind(value: unknown): Draft | undefined {
  return isContainer(value) ? (value as { readonly [draftKey]?: Draft })[draftKey] : undefined;
}

/**
 * An object or a list of the state as a mutation sees it. It is the handler of its proxy, and keeps all changes to itself. What a mutation
 * stores is kept as it is, so that later changes through any reference count.
 */
export abstract class Draft<Slot extends Key = Key> implements ProxyHandler<object> {
  readonly original: object;
  readonly proxy: object;
  /** The values that the mutation has stored. */
  written: Map<Slot, unknown> | undefined;
  /** The children that have changed, wherever they are now. Undefined unless this draft or a descendant has changed. */
  changed: Draft<Slot>[] | undefined;
  /** The key or index of the original in its parent. */
  readonly step: Slot;
  protected readonly call: Call;
  readonly #parent: Draft | undefined;
  /** Most drafts have one child, and need no collection. */
  #firstChild: Draft | undefined;

  constructor(call: Call, original: object, parent: Draft | undefined, step: Key) {
    call.meter.add(draftBytes.read);
    this.call = call;
    this.original = original;
    this.#parent = parent;
    this.step = step as Slot;
    this.proxy = new Proxy(Array.isArray(original) ? targets.list : targets.object, this);
  }

  /** Where the original is in the state before the mutation. */
  get origin(): Key[] {
    return this.#parent === undefined ? [] : [...this.#parent.origin, this.step];
  }

  /** Returns the draft of a child other than the first, which is the same one each time. */
  protected abstract laterChild(slot: Slot, old: object): Draft;
  protected abstract read(key: string): unknown;
  protected abstract write(key: string, value: unknown): void;
  protected abstract listKeys(): readonly string[];
  protected abstract inherited(key: string | symbol): unknown;

  get(_: object, key: string | symbol): unknown {
    const value = this.own(key);
    if (value !== absent) return value;
    // A key from a client must not lead to the prototype of all objects.
    return key === draftKey ? this : key === '__proto__' ? undefined : this.inherited(key);
  }

  set(_: object, key: string | symbol, value: unknown): boolean {
    this.check();
    if (typeof key === 'symbol' || key === '__proto__') throw new TypeError(`the state cannot have the key ${String(key)}`);
    this.write(key, value);
    return true;
  }

  defineProperty(target: object, key: string | symbol, descriptor: PropertyDescriptor): boolean {
    if (!('value' in descriptor) || descriptor.enumerable !== true)
      throw new TypeError('the state cannot have getters, setters or hidden properties');
    return this.set(target, key, descriptor.value);
  }

  deleteProperty(_: object, key: string | symbol): boolean {
    if (this.own(key) !== absent) this.write(key as string, absent);
    return true;
  }

  has(target: object, key: string | symbol): boolean {
    return this.own(key) !== absent || key in target;
  }

  ownKeys(): ArrayLike<string> {
    this.check();
    return this.listKeys();
  }

  getOwnPropertyDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
    const value = this.own(key);
    const isOrdinary = key !== 'length' || target !== targets.list;
    return value === absent ? undefined : { value, writable: true, enumerable: isOrdinary, configurable: isOrdinary };
  }

  preventExtensions(): never {
    throw new TypeError('the state cannot be frozen or sealed');
  }

  setPrototypeOf(): never {
    throw new TypeError('the state cannot get another prototype');
  }

  /** Returns what the mutation sees in a slot, whose value before the mutation was `old`. */
  protected valueIn(slot: Slot, old: unknown): unknown {
    if (this.written?.has(slot) === true) {
      const value = this.written.get(slot);
      // A new object is no draft, so it can grow unseen.
      if (isContainer(value)) this.call.meter.suspect();
      return value;
    }
    if (!isContainer(old)) return old === undefined ? absent : old;
    this.#firstChild ??= this.call.draftOf(old, this, slot);
    return (this.#firstChild.step === slot ? this.#firstChild : this.laterChild(slot, old)).proxy;
  }

  protected store(slot: Slot, value: unknown): void {
    const { meter, sizeOf } = this.call;
    const written = (this.written ??= new Map<Slot, unknown>());
    const before = written.get(slot);
    if (before === undefined && !written.has(slot)) meter.add(draftBytes.slot + sizeOf(slot) + sizeOf(value));
    else if (before !== value) meter.add(sizeOf(value) - sizeOf(before));
    written.set(slot, value);
    this.markChanged();
  }

  protected markChanged(): Draft<Slot>[] {
    if (this.changed !== undefined) return this.changed;
    this.call.meter.add(draftBytes.changed);
    this.#parent?.markChanged().push(this);
    return (this.changed = []);
  }

  protected check(): void {
    if (this.call.isOver)
      throw new TypeError('the state was used after its mutation had returned. Return what you need as the reply instead');
  }

  private own(key: string | symbol): unknown {
    this.check();
    return typeof key === 'string' ? this.read(key) : absent;
  }
}
