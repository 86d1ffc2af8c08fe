import { plainSize, slotSize } from './plain-size.ts';

/** A draft needs several times the memory of what it touches, so it ends after so many objects and changes. */
const maxTouches = 10_000;
const deleted = Symbol('deleted');

type Changes = Map<string | symbol, unknown>;

/**
 * A view of a plain state that keeps changes to itself, on which a command can be tried. Unlike the drafts of the libraries for
 * immutable data, it does not copy a changed object, which may have millions of keys.
 */
export class StateDraft<State extends object> {
  readonly state: State;
  private readonly views = new Map<object, { readonly view: object; readonly changes: Changes }>();
  private touches = 0;

  constructor(state: State) {
    this.state = this.viewOf(state) as State;
  }

  /** Returns by how many bytes the changes would grow the state. Throws if the draft has ended. */
  growth(): number {
    this.touch();
    let bytes = 0;
    // The changes within an object count once, with that object, however it has moved.
    const originals = new Map<unknown, object>([...this.views].map(([original, { view }]) => [view, original]));
    for (const [original, { changes }] of this.views)
      for (const [key, value] of changes) {
        if (typeof key !== 'string') continue;
        if (value !== deleted) bytes += slotSize(original, key) + plainSize(originals.get(value) ?? value);
        if (Object.hasOwn(original, key)) bytes -= slotSize(original, key) + plainSize(Reflect.get(original, key));
      }
    return bytes;
  }

  /** Yields each object and list that was touched, with the number of values that it has gained. It also works once the draft has ended. */
  *gains(): Generator<readonly [owner: object, gain: number], void> {
    for (const [original, { changes }] of this.views) {
      let gain = 0;
      for (const [key, value] of changes) gain += Number(value !== deleted) - Number(Object.hasOwn(original, key));
      yield [original, gain];
    }
  }

  private touch(): void {
    if (++this.touches > maxTouches) throw new Error('the command touches too much of the state to be tried');
  }

  private viewOf(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    const known = this.views.get(value);
    if (known !== undefined) return known.view;
    this.touch();
    const changes: Changes = new Map();
    // The target is a stand-in, because a proxy may not differ from a frozen target.
    const view = new Proxy(Array.isArray(value) ? [] : {}, this.handlerOf(value, changes));
    this.views.set(value, { view, changes });
    return view;
  }

  private handlerOf(original: object, changes: Changes): ProxyHandler<object> {
    const isList = Array.isArray(original);
    const owns = (key: string | symbol): boolean =>
      changes.has(key) ? changes.get(key) !== deleted : Object.hasOwn(original, key);
    const read = (key: string | symbol): unknown => {
      if (!changes.has(key)) return this.viewOf(Reflect.get(original, key));
      return owns(key) ? changes.get(key) : undefined;
    };
    const write = (key: string | symbol, value: unknown): true => {
      if (!changes.has(key)) this.touch();
      if (isList && typeof key === 'string' && value !== deleted) {
        const length = read('length') as number;
        if (key === 'length') for (let i = value as number; i < length; i++) write(String(i), deleted);
        else if (Number(key) >= length) changes.set('length', Number(key) + 1);
      }
      changes.set(key, value);
      return true;
    };
    return {
      get: (_, key) => read(key),
      set: (_, key, value) => write(key, value),
      defineProperty: (_, key, { value }) => write(key, value),
      deleteProperty: (_, key) => write(key, deleted),
      has: (_, key) => (changes.has(key) ? owns(key) : key in original),
      ownKeys: () =>
        [...Reflect.ownKeys(original), ...[...changes.keys()].filter((key) => !Object.hasOwn(original, key))].filter(owns),
      getOwnPropertyDescriptor: (_, key) => {
        const isOrdinary = !isList || key !== 'length';
        return owns(key) ? { value: read(key), writable: true, enumerable: isOrdinary, configurable: isOrdinary } : undefined;
      },
    };
  }
}
