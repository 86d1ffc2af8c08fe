import type { CoreKind } from '@quorate/interface';
import { Cache, Interner } from './cache.ts';
import { MemberDriver } from './member-driver.ts';
import type { Action, MemberState, Start } from './member-state.ts';

/** Enough running members for a cluster and the probes that interrupt it. */
const keptDrivers = 32;
/** At this many states, all transitions are forgotten to bound the memory. */
const keptStates = 100_000;

/** Computes each transition of a member once. A core cannot be copied, so an old state is reached again by replaying its actions. */
export class Transitions<M> {
  readonly kind: CoreKind<M>;
  readonly interner: Interner = new Interner();
  private readonly roots = new Cache<string, MemberState<M>>();
  private readonly parents: MemberState<M>[] = [];
  /** The running members by their current states, the least recently used first. */
  private readonly drivers = new Map<MemberState<M>, MemberDriver<M>>();
  private lastId = 0;

  constructor(kind: CoreKind<M>) {
    this.kind = kind;
  }

  start(start: Start): MemberState<M> {
    const { self, incarnation, now, random, disk } = start;
    const key = `start ${self} ${incarnation} ${now} ${random} ${disk?.id}`;
    return this.roots.get(key) ?? this.roots.set(key, this.compute({ start, parent: undefined, action: { type: 'start' }, now }));
  }

  next(parent: MemberState<M>, action: Action<M>, now: number): MemberState<M> {
    const known = parent.children?.find((child) => child.now === now && isSame(child.action, action));
    if (known !== undefined) return known;
    if (this.parents.length >= keptStates) for (const state of this.parents.splice(0)) state.children = undefined;
    const child = this.compute({ start: parent.start, parent, action, now });
    if (parent.children === undefined) parent.children = [child];
    else parent.children.push(child);
    this.parents.push(parent);
    return child;
  }

  private compute({ start, parent, action, now }: Omit<MemberState<M>, 'id' | 'view' | 'children'>): MemberState<M> {
    const driver = this.takeDriver(start, parent);
    driver.run(action, now);
    const state = { id: ++this.lastId, start, parent, action, now, view: driver.view(action, parent?.view), children: undefined };
    this.drivers.set(state, driver);
    if (this.drivers.size > keptDrivers) this.drivers.delete(this.drivers.keys().next().value ?? state);
    return state;
  }

  private takeDriver(start: Start, state: MemberState<M> | undefined): MemberDriver<M> {
    const kept = state && this.drivers.get(state);
    if (state !== undefined) this.drivers.delete(state);
    if (kept !== undefined) return kept;
    const path: MemberState<M>[] = [];
    for (let earlier = state; earlier !== undefined; earlier = earlier.parent) path.push(earlier);
    const driver = new MemberDriver(this.kind, start, this.interner);
    for (const { action, now } of path.toReversed()) driver.run(action, now);
    return driver;
  }
}

function isSame<M>(one: Action<M>, other: Action<M>): boolean {
  return one.type === other.type && keyOf(one) === keyOf(other);
}

/** A text that distinguishes an action from all others. */
export function keyOf<M>(action: Action<M>): string {
  if (action.type === 'receive') return `${action.packet.id}`;
  if (action.type === 'read') return `read from the ${action.from} after index ${action.acknowledged}`;
  if (action.type === 'download') return `download ${action.applied?.join(', ') ?? 'fails'}`;
  return 'peer' in action ? `${action.type} ${action.peer}` : action.type;
}
