import { absent } from '../../list-scans.ts';
import { isContainer, type Key } from '../patches/store.ts';
import { type Call, type Draft, draftBytes } from './draft.ts';

// A proxy may not differ from a frozen target, so the targets are stand-ins, which stay empty unless a mutation freezes their proxies.
// An instance of a class without fields takes 24 bytes, against 56 for `{}`.
class ObjectTarget {
  /** Node prints the target of a proxy, and calls this method on the proxy. */
  [Symbol.for('nodejs.util.inspect.custom')](): unknown {
    return JSON.parse(JSON.stringify(this));
  }
}

class ListTarget extends Array {
  [Symbol.for('nodejs.util.inspect.custom')](): unknown {
    return JSON.parse(JSON.stringify(this));
  }
}

/**
 * The handler of the proxy for an object or a list of the state. A scan reads a few texts and numbers of most records, and nothing else. So
 * the handler answers those reads itself, and creates the much larger {@link Draft} only for other operations.
 */
export class DraftHandler implements ProxyHandler<object> {
  readonly call: Call;
  readonly original: object;
  readonly parent: Draft | undefined;
  /** The key or index of the original in its parent. */
  readonly step: Key;
  readonly proxy: object;
  #draft: Draft | undefined;

  constructor(call: Call, original: object, parent: Draft | undefined, step: Key) {
    this.call = call;
    this.original = original;
    this.parent = parent;
    this.step = step;
    this.proxy = new Proxy(Array.isArray(original) ? new ListTarget() : new ObjectTarget(), this);
  }

  get draft(): Draft {
    return (this.#draft ??= this.call.draftOf(this));
  }

  get(target: object, key: string | symbol): unknown {
    if (this.#draft === undefined && !Array.isArray(target) && typeof key === 'string' && !this.call.isOver) {
      const value = this.call.view.get(this.original, key);
      if (value !== undefined && !isContainer(value)) return value;
    }
    return this.draft.get(key);
  }

  set(_: object, key: string | symbol, value: unknown): boolean {
    this.draft.set(key, value);
    return true;
  }

  defineProperty(target: object, key: string | symbol, descriptor: PropertyDescriptor): boolean {
    if (this.draft.isFrozen && !('value' in descriptor)) return Reflect.defineProperty(target, key, descriptor);
    if (!('value' in descriptor) || descriptor.enumerable !== true)
      throw new TypeError('the state cannot have getters, setters or hidden properties');
    return this.set(target, key, descriptor.value);
  }

  deleteProperty(_: object, key: string | symbol): boolean {
    if (this.draft.own(key) !== absent) this.draft.set(key, absent);
    return true;
  }

  has(target: object, key: string | symbol): boolean {
    return this.draft.own(key) !== absent || (Array.isArray(target) && key in target);
  }

  ownKeys(): ArrayLike<string> {
    return this.draft.keys();
  }

  getOwnPropertyDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
    const value = this.draft.own(key);
    if (this.draft.isFrozen) return Reflect.getOwnPropertyDescriptor(target, key);
    const isOrdinary = key !== 'length' || !Array.isArray(target);
    return value === absent ? undefined : { value, writable: true, enumerable: isOrdinary, configurable: isOrdinary };
  }

  /** immer freezes its result, including the parts of the state that the result has kept. Only the draft freezes, so that ends with the call. */
  preventExtensions(target: object): boolean {
    const { draft } = this;
    if (draft.isFrozen) return true;
    const keys = draft.keys();
    this.call.meter.add(draftBytes.frozenSlot * keys.length);
    Reflect.setPrototypeOf(target, this.getPrototypeOf(target));
    for (const key of keys) Reflect.set(target, key, draft.own(key));
    draft.isFrozen = true;
    return Reflect.preventExtensions(target);
  }

  getPrototypeOf(target: object): object {
    return Array.isArray(target) ? Array.prototype : Object.prototype;
  }

  setPrototypeOf(): never {
    throw new TypeError('the state cannot get another prototype');
  }
}
