import { absent } from '../../list-scans.ts';
import { isContainer, type Key } from '../patches/store.ts';
import type { Call, Draft } from './draft.ts';

const inspection = {
  // Node prints the target of a proxy, and calls this method on the proxy.
  [Symbol.for('nodejs.util.inspect.custom')](this: object): unknown {
    return JSON.parse(JSON.stringify(this));
  },
};
/** A proxy may not differ from a frozen target, so the targets are stand-ins. */
const targets = { object: { ...inspection }, list: Object.assign([], inspection) };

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
    this.proxy = new Proxy(Array.isArray(original) ? targets.list : targets.object, this);
  }

  get draft(): Draft {
    return (this.#draft ??= this.call.draftOf(this));
  }

  get(target: object, key: string | symbol): unknown {
    if (this.#draft === undefined && target === targets.object && typeof key === 'string' && !this.call.isOver) {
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
    if (!('value' in descriptor) || descriptor.enumerable !== true)
      throw new TypeError('the state cannot have getters, setters or hidden properties');
    return this.set(target, key, descriptor.value);
  }

  deleteProperty(_: object, key: string | symbol): boolean {
    if (this.draft.own(key) !== absent) this.draft.set(key, absent);
    return true;
  }

  has(target: object, key: string | symbol): boolean {
    return this.draft.own(key) !== absent || key in target;
  }

  ownKeys(): ArrayLike<string> {
    return this.draft.keys();
  }

  getOwnPropertyDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
    const value = this.draft.own(key);
    const isOrdinary = key !== 'length' || target !== targets.list;
    return value === absent ? undefined : { value, writable: true, enumerable: isOrdinary, configurable: isOrdinary };
  }

  preventExtensions(): never {
    throw new TypeError('the state cannot be frozen or sealed');
  }

  setPrototypeOf(): never {
    throw new TypeError('the state cannot get another prototype');
  }
}
