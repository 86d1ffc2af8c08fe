// Hides the inherited names of objects that are no proxies, for the length of one call.
//
// In `(state.notes[author] ??= {})[title]`, the mutation holds the new object itself, and no draft sees what it reads. Only the object's
// prototype decides that. So the object gets a prototype that has no names. That prototype is a proxy, because JavaScript also passes it each
// assignment of a new key, whose value may be the next such object. A list gets one for that second reason alone.

import type { CallMeter } from '../../memory/call-meter.ts';
import { isPlain, maxDepth } from '../../plain-data.ts';
import { isContainer, type Properties } from '../patches/store.ts';

interface Entry {
  /** The object itself, or its copy if it is frozen. */
  readonly shown: object;
  readonly prototype: object | null;
  /** The last search that has visited the object. */
  search: number;
  isLarge: boolean;
}

/** The heap of an entry, with its place in a map that is growing. */
const entryBytes = 112;
/** An object with more values is not searched again at each read, or a loop that fills it would take quadratic time. */
const maxRevisited = 256;

let current: NewObjects | undefined;

function set(target: object, key: string | symbol, value: unknown, receiver: unknown): boolean {
  current?.add(value);
  return Reflect.set(target, key, value, receiver);
}

/** Outside a call it acts like `Object.prototype`, because an object that was frozen during the call must keep it. */
const objectPrototype: object = new Proxy(
  Object.create(null, { constructor: { value: Object, writable: true, configurable: true } }) as object,
  {
    set,
    // immer and lodash recognize a plain object by the `constructor` of its prototype.
    get: (_, key, receiver): unknown =>
      current === undefined || receiver === objectPrototype ? Reflect.get(Object.prototype, key, receiver) : inheritedValue(key),
    has: (_, key) => current === undefined && key in Object.prototype,
  },
);
const listPrototype: object = new Proxy([], { set });

/** Returns what an object of the state has under a key that it lacks. Without `toString`, it needs this symbol to become a text. */
export function inheritedValue(key: string | symbol): unknown {
  return key === Symbol.toPrimitive ? () => '[object Object]' : undefined;
}

/** The objects of one call whose inherited names are hidden. They may be constants of the program, so they are restored afterwards. */
export class NewObjects {
  readonly #isDraft: (value: object) => boolean;
  readonly #meter: CallMeter | undefined;
  #entries: Map<object, Entry> | undefined;
  #search = 0;
  #visits = 0;

  constructor(isDraft: (value: object) => boolean = () => false, meter?: CallMeter) {
    this.#isDraft = isDraft;
    this.#meter = meter;
  }

  /** Runs the call. The other methods do nothing outside it. */
  during<Result>(call: () => Result): Result {
    const outer = current;
    try {
      // oxlint-disable-next-line typescript/no-this-alias, unicorn/no-this-assignment -- All calls share the two prototypes, so that V8 can reuse the layouts of objects.
      current = this;
      return call();
    } finally {
      current = outer;
      if (this.#entries !== undefined)
        for (const { shown, prototype } of this.#entries.values()) Reflect.setPrototypeOf(shown, prototype);
    }
  }

  /**
   * Hides the inherited names in a value, and returns the value. A frozen object cannot get another prototype, so its copy is returned. Adding a
   * value again finds the objects that have replaced its properties, which no prototype is told.
   */
  add(value: unknown): unknown {
    if (!isContainer(value) || current !== this) return value;
    [this.#search, this.#visits] = [this.#search + 1, 0];
    const entry = this.#visit(value, 0);
    if (entry !== undefined) entry.isLarge ||= this.#visits > maxRevisited;
    return entry?.shown ?? value;
  }

  #visit(value: unknown, depth: number): Entry | undefined {
    this.#visits += 1;
    if (!isContainer(value) || depth > maxDepth) return undefined;
    const known = this.#entries?.get(value);
    if (known?.search === this.#search || known?.isLarge === true) return known;
    if (known === undefined && (this.#isDraft(value) || !isPlain(value))) return undefined;
    const entry = known ?? this.#hide(value);
    entry.search = this.#search;
    if (known !== undefined || entry.shown === value) for (const inner of Object.values(value)) this.#visit(inner, depth + 1);
    else {
      const copy = entry.shown as Properties;
      for (const key of Object.keys(copy)) copy[key] = this.#visit(copy[key], depth + 1)?.shown ?? copy[key];
      Object.freeze(copy);
    }
    return entry;
  }

  #hide(value: object): Entry {
    this.#meter?.add(entryBytes);
    const [prototype, isList] = [Reflect.getPrototypeOf(value), Array.isArray(value)];
    const isHidden = Reflect.setPrototypeOf(value, isList ? listPrototype : objectPrototype);
    const shown =
      isHidden || isList || !Object.isFrozen(value) ? value : (Object.setPrototypeOf({ ...value }, objectPrototype) as object);
    const entry = { shown, prototype, search: 0, isLarge: false };
    (this.#entries ??= new Map()).set(value, entry);
    return entry;
  }
}
