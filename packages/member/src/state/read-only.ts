import { argumentError } from '@quorate/interface';
import { type Application, applicationKey } from '@quorate/replica/internal';
import { absent, fasterScan, type Items, itemsKey } from './list-scans.ts';
import { CallMeter } from './memory/call-meter.ts';

/** The heap of a proxy, and of its entry in a map that is growing. */
const viewBytes = 112;
const keyBytes = 64;

/**
 * Returns a read-only view of the state. A change outside `apply` would happen on one member only, and make it diverge from the
 * others. The view throws `E_TOO_LARGE` before it would exhaust the heap of the member that runs `machine`.
 */
export function readOnly<T extends object>(state: T, machine?: object): T {
  const application = (machine as { readonly [applicationKey]?: Application } | undefined)?.[applicationKey];
  return meteredView(state, new CallMeter('read', application?.patches.callLimit));
}

/** Like {@link readOnly}, for a caller that needs to know whether the meter has ended the read. */
export function meteredView<T extends object>(state: T, meter: CallMeter): T {
  // Each object has exactly one view, so that `===` and `indexOf` work on views.
  const views = new Map<object, object>();
  let listHandler: ProxyHandler<object> | undefined;
  const viewOf = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    let view = views.get(value);
    if (view === undefined) {
      meter.add(viewBytes);
      view = new Proxy(open(value), Array.isArray(value) ? (listHandler ??= { ...handler, ownKeys }) : handler);
      views.set(value, view);
    }
    return view;
  };
  // The copy of a frozen list has no view, so it is scanned through its proxy.
  const itemsOf = (list: object): Items | undefined =>
    Array.isArray(list) && views.has(list) ? new ViewItems(list, viewOf) : undefined;
  // The keys of a list take several times the memory of the list.
  const ownKeys = (list: object): (string | symbol)[] => {
    meter.borrow(keyBytes * (list as unknown[]).length);
    return Reflect.ownKeys(list);
  };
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
