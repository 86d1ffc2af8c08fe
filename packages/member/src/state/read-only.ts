import { argumentError } from '@quorate/interface';
import { absent, fasterScan, type Items, itemsKey } from './list-scans.ts';

/**
 * Returns a read-only view of the state. A change outside `apply` would happen on one member only, and make it diverge from the
 * others.
 */
export function readOnly<T extends object>(state: T): T {
  // Each object has exactly one view, so that `===` and `indexOf` work on views.
  const views = new Map<object, object>();
  const viewOf = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    let view = views.get(value);
    if (view === undefined) {
      view = new Proxy(open(value), handler);
      views.set(value, view);
    }
    return view;
  };
  // The copy of a frozen list has no view, so it is scanned through its proxy.
  const itemsOf = (list: object): Items | undefined =>
    Array.isArray(list) && views.has(list) ? new ViewItems(list, viewOf) : undefined;
  const handler: ProxyHandler<object> = {
    get(target, key) {
      const value = (target as Record<string | symbol, unknown>)[key];
      if (typeof value === 'function') return fasterScan(value);
      return typeof key === 'symbol' && key === itemsKey ? itemsOf(target) : viewOf(value);
    },
    getOwnPropertyDescriptor: (target, key) => {
      const found = Reflect.getOwnPropertyDescriptor(target, key);
      return found?.value === undefined ? undefined : { ...found, value: viewOf(found.value) };
    },
    // A property that is `undefined` counts as absent, although a large state keeps it until its next sweep.
    has: (target, key) => Reflect.get(target, key) !== undefined,
    set: refuse,
    defineProperty: refuse,
    deleteProperty: refuse,
    setPrototypeOf: refuse,
    preventExtensions: refuse,
  };
  return viewOf(state) as T;
}

class ViewItems implements Items {
  readonly proxy: object;
  readonly #list: readonly unknown[];
  readonly #viewOf: (value: unknown) => unknown;

  constructor(list: readonly unknown[], viewOf: (value: unknown) => unknown) {
    this.#list = list;
    this.proxy = viewOf(list) as object;
    this.#viewOf = viewOf;
  }

  size(): number {
    return this.#list.length;
  }

  item(index: number): unknown {
    const item = this.#list[index];
    return item === undefined ? absent : this.#viewOf(item);
  }
}

/**
 * Returns an unfrozen copy of a frozen object. A proxy of a frozen object would have to return its real values instead of
 * read-only views.
 */
function open(value: object): object {
  if (Object.isExtensible(value)) return value;
  return Array.isArray(value) ? [...(value as readonly unknown[])] : { ...value };
}

function refuse(_target: object, key?: unknown): never {
  const what = typeof key === 'string' ? ` (${key})` : '';
  throw argumentError(
    `a query or the function passed to read() or watch() must not modify the state${what}: only commands may, so that all members stay identical. Modify a copy instead.`,
  );
}
