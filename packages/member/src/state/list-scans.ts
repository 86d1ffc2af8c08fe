/** Stands for a deleted property, or a hole in a list. */
export const absent: unique symbol = Symbol('absent');
/** The key under which the proxy of a list has its {@link Items}. */
export const itemsKey: unique symbol = Symbol('items');

/** Reads a list as its proxy would, but passes no trap and turns no index into a string. */
export interface Items {
  readonly proxy: object;
  size(): number;
  /** Returns `absent` for a hole, and beyond the end. */
  item(index: number): unknown;
}

type Method = (this: unknown, ...given: never[]) => unknown;
type Callback = (...given: unknown[]) => unknown;

/** A method may be called on anything, also on an object that inherits from a proxy or wraps it. */
function itemsOf(list: unknown): Items | undefined {
  const items = (list as { readonly [itemsKey]?: Items } | null | undefined)?.[itemsKey];
  return items?.proxy === list ? items : undefined;
}

function valueAt(items: Items, index: number): unknown {
  const item = items.item(index);
  return item === absent ? undefined : item;
}

/** Calls `visit` for each item that is no hole, until it returns true. As in the built-in methods, items that are appended do not count. */
function someItem(items: Items, visit: (item: unknown, index: number) => unknown): boolean {
  for (let i = 0, length = items.size(); i < length; i++) {
    const item = items.item(i);
    if (item !== absent && visit(item, i)) return true;
  }
  return false;
}

/** Unlike the other methods, `find` and its relatives also visit holes. */
function search(items: Items, test: Callback, step: 1 | -1): [item: unknown, index: number] {
  const length = items.size();
  for (let i = step > 0 ? 0 : length - 1; i >= 0 && i < length; i += step) {
    const item = valueAt(items, i);
    if (test(item, i, items.proxy)) return [item, i];
  }
  return [undefined, -1];
}

const scans = {
  find: (items, test) => search(items, test, 1)[0],
  findIndex: (items, test) => search(items, test, 1)[1],
  findLast: (items, test) => search(items, test, -1)[0],
  findLastIndex: (items, test) => search(items, test, -1)[1],
  some: (items, test) => someItem(items, (item, i) => test(item, i, items.proxy)),
  every: (items, test) => !someItem(items, (item, i) => !test(item, i, items.proxy)),
  forEach: (items, visit) => void someItem(items, (item, i) => void visit(item, i, items.proxy)),
  filter(items, test) {
    const kept: unknown[] = [];
    someItem(items, (item, i) => void (test(item, i, items.proxy) && kept.push(item)));
    return kept;
  },
  map(items, convert) {
    const results: unknown[] = [];
    results.length = items.size();
    someItem(items, (item, i) => void (results[i] = convert(item, i, items.proxy)));
    return results;
  },
} satisfies Record<string, (items: Items, callback: Callback) => unknown>;

/** Like the built-in iterator, it follows changes of the length, and stays at its end once it has reached that. */
class ItemIterator {
  #items: Items | undefined;
  #index = 0;

  constructor(items: Items) {
    this.#items = items;
  }

  next(): IteratorResult<unknown, undefined> {
    const items = this.#items;
    if (items !== undefined && this.#index < items.size()) return { value: valueAt(items, this.#index++), done: false };
    this.#items = undefined;
    return { value: undefined, done: true };
  }
}
Object.setPrototypeOf(ItemIterator.prototype, Object.getPrototypeOf([].values()) as object);

const replacements = new Map<unknown, Method>();

/** `run` gets the calls on a proxy that `accepts` lets through. The built-in method gets all others, and throws the usual errors. */
function replace(name: string, accepts: (given: unknown[]) => boolean, run: (items: Items, given: unknown[]) => unknown): void {
  const builtIn = Reflect.get(Array.prototype, name) as Callback;
  function method(this: unknown, ...given: unknown[]): unknown {
    const items = accepts(given) ? itemsOf(this) : undefined;
    return items === undefined ? builtIn.apply(this, given) : run(items, given);
  }
  replacements.set(builtIn, Object.defineProperties(method, { name: { value: name }, length: { value: builtIn.length } }));
}

const hasCallback = (given: unknown[]): boolean => typeof given[0] === 'function';

for (const [name, scan] of Object.entries(scans))
  replace(name, hasCallback, (items, [callback, self]) =>
    scan(items, self === undefined ? (callback as Callback) : (...given) => Reflect.apply(callback as Callback, self, given)),
  );
replace(
  'reduce',
  (given) => hasCallback(given) && given.length > 1,
  (items, [combine, initial]) => {
    let result = initial;
    someItem(items, (item, i) => void (result = (combine as Callback)(result, item, i, items.proxy)));
    return result;
  },
);
replace(
  'values',
  () => true,
  (items) => new ItemIterator(items),
);

/** Returns a faster equivalent if the value is a built-in method that scans a list, and otherwise the value. */
export function fasterScan(value: unknown): unknown {
  return replacements.get(value) ?? value;
}
