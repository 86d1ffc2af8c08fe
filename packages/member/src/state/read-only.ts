import { argumentError, ConsensusError } from '@quorate/interface';
import { type Application, applicationKey, type Patches } from '@quorate/replica/internal';
import { absent, fasterScan, type Items, itemsKey } from './list-scans.ts';
import { CallMeter } from './memory/call-meter.ts';
import { inheritedValue } from './mutations/draft/new-objects.ts';
import { type Sequence, sequenceOf } from './mutations/patches/long-list.ts';
import type { OnMissing } from './shape/lost-fields.ts';
import { notedVersion, withVersion } from './shape/version-of.ts';

/** The heap of a proxy, and of its entry in a map that is growing. */
const viewBytes = 112;
const keyBytes = 64;
/** A shorter list is not worth an array of its own for the views of its records. */
const minIndexedLength = 64;

/**
 * Returns a read-only view of the state. A change outside `apply` would happen on one member only, and make it diverge from the
 * others. The view throws `E_TOO_LARGE` before it would exhaust the heap of the member that runs `machine`. Throws `E_VERSION` if
 * that machine's program refuses the version of the state.
 */
export function readOnly<T extends object>(state: T, machine?: object): T {
  const { patches, shape } = (Reflect.get(machine ?? {}, applicationKey) as Application | undefined) ?? {};
  const tooOld = shape?.versionProblem();
  if (tooOld !== undefined) throw new ConsensusError('E_VERSION', tooOld, 'not-applied');
  return withVersion(new Views(patches).of(state) as T, shape?.version ?? notedVersion(state));
}

/** The views of one read. Each object has exactly one view, so that `===` and `indexOf` work on views. */
export class Views {
  readonly meter: CallMeter;
  onMissing: OnMissing | undefined;
  /** Only patches guarantee that no object is in two places. */
  readonly #isTree: boolean;
  readonly #byObject = new Map<object, object>();
  #longLists: Map<object, ListItems> | undefined;
  readonly #objectHandler = new ViewHandler(this);
  readonly #listHandler = new ListHandler(this);

  constructor(patches: Pick<Patches, 'callLimit' | 'history'> | undefined) {
    this.meter = new CallMeter('read', patches?.callLimit);
    this.#isTree = patches?.history === 'patches';
  }

  of(value: unknown): unknown {
    if (typeof value !== 'object' || value === null) return value;
    let view = this.#byObject.get(value);
    if (view === undefined) this.#byObject.set(value, (view = this.create(value)));
    return view;
  }

  create(value: object): object {
    this.meter.add(viewBytes);
    return new Proxy(open(value), Array.isArray(value) ? this.#listHandler : this.#objectHandler);
  }

  ofProperty(target: object, key: string | symbol, value: unknown): unknown {
    const index = this.#isIndexed(target) && typeof key === 'string' ? Number(key) : -1;
    const items = index >= 0 ? this.itemsOf(target) : undefined;
    return items === undefined ? this.of(value) : items.item(index);
  }

  itemsOf(list: object): Items | undefined {
    // The copy of a frozen list has no view, so it is scanned through its proxy.
    if (!Array.isArray(list) || !this.#byObject.has(list)) return undefined;
    if (!this.#isIndexed(list)) return new ListItems(list, this, undefined);
    let items = (this.#longLists ??= new Map<object, ListItems>()).get(list);
    if (items === undefined) this.#longLists.set(list, (items = new ListItems(list, this, [])));
    return items;
  }

  #isIndexed(target: object): boolean {
    return this.#isTree && Array.isArray(target) && target.length >= minIndexedLength;
  }
}

class ViewHandler implements ProxyHandler<object> {
  readonly set = refuse;
  readonly defineProperty = refuse;
  readonly deleteProperty = refuse;
  readonly setPrototypeOf = refuse;
  readonly preventExtensions = refuse;
  protected readonly views: Views;

  constructor(views: Views) {
    this.views = views;
  }

  get(target: object, key: string | symbol): unknown {
    const value = (target as Record<string | symbol, unknown>)[key];
    if (isInherited(target, key, value)) return undefined;
    if (typeof value === 'object') return this.views.ofProperty(target, key, value);
    if (typeof value === 'function') return fasterScan(value);
    if (value !== undefined) return value;
    if (Array.isArray(target)) return key === itemsKey ? this.views.itemsOf(target) : undefined;
    if (typeof key === 'string') this.views.onMissing?.(target, key);
    return inheritedValue(key);
  }

  getOwnPropertyDescriptor(target: object, key: string | symbol): PropertyDescriptor | undefined {
    const found = Reflect.getOwnPropertyDescriptor(target, key);
    return found?.value === undefined ? undefined : { ...found, value: this.views.ofProperty(target, key, found.value) };
  }

  /** A property that is `undefined` counts as absent, although a large state keeps it until its next sweep. */
  has(target: object, key: string | symbol): boolean {
    const value: unknown = Reflect.get(target, key);
    return value !== undefined && !isInherited(target, key, value);
  }
}

/** True for a name such as `constructor`, which an object has from its prototype. Lists keep their methods. */
function isInherited(target: object, key: string | symbol, value: unknown): boolean {
  return (typeof value === 'function' || key === '__proto__') && !Array.isArray(target) && !Object.hasOwn(target, key);
}

class ListHandler extends ViewHandler {
  /** The keys of a list take several times the memory of the list. */
  ownKeys(list: object): (string | symbol)[] {
    this.views.meter.borrow(keyBytes * (list as unknown[]).length);
    return Reflect.ownKeys(list);
  }
}

class ListItems implements Items {
  readonly proxy: object;
  readonly #list: Sequence;
  readonly #views: Views;
  /**
   * For a long list in a tree, each record followed by its view. That is twice as fast as a map. The record tells whether the list has changed,
   * which a view that outlives its read can see.
   */
  readonly #records: object[] | undefined;

  constructor(list: readonly unknown[], views: Views, records: object[] | undefined) {
    this.proxy = views.of(list) as object;
    this.#list = sequenceOf(list);
    this.#views = views;
    this.#records = records;
  }

  size(): number {
    return this.#list.length;
  }

  item(index: number): unknown {
    const item = this.#list.at(index);
    const records = this.#records;
    if (item === undefined) return absent;
    if (records === undefined || typeof item !== 'object' || item === null || Array.isArray(item)) return this.#views.of(item);
    if (records[2 * index] !== item) {
      const view = this.#views.create(item);
      records[2 * index] = item;
      records[2 * index + 1] = view;
    }
    return records[2 * index + 1];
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
