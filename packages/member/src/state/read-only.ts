import { argumentError } from '@quorate/interface';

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
  const handler: ProxyHandler<object> = {
    get: (target, key) => viewOf((target as Record<string | symbol, unknown>)[key]),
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
