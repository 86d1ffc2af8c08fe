import { absent } from '../../list-scans.ts';
import { CallMeter } from '../../memory/call-meter.ts';
import { ownSize, slotSize } from '../../memory/plain-size.ts';
import { isPlain, maxDepth, plainProblem } from '../../plain-data.ts';
import type { OnMissing } from '../../shape/lost-fields.ts';
import { maxListItems, maxObjectKeys, tooManyItems, tooManyKeys } from '../../state-limits.ts';
import type { Sequence } from '../patches/long-list.ts';
import { isContainer, keysInOrder, type Properties, type Store } from '../patches/store.ts';
import { type Part, type Path, pathText, type Write } from '../patches/writes.ts';
import { type Call, type Draft, draftBehind } from './draft.ts';
import { DraftHandler } from './draft-handler.ts';
import { ListDraft } from './list-draft.ts';
import { matchItems } from './match-items.ts';
import { NewObjects } from './new-objects.ts';
import { ObjectDraft } from './object-draft.ts';
import { encodingSize, ownEncodingSize, storedSize } from './value-sizes.ts';

/** A range of a list with more assignments is compared as a whole, which also finds the items that a sort has only moved. */
const maxSingleChanges = 32;
/** Comparing so many items costs about as much as recording one assignment. */
const itemsPerChange = 8;
/** So many deletions from an object are always recorded by key. */
const maxSingleDeletions = 1024;
/** The heap of a write and of a removed key, each with its entry in the overlay, and of an item while its list is compared. */
const patchBytes = { write: 512, removedKey: 176, comparedItem: 32 } as const;

type Limits = Readonly<Partial<Record<'patchBytes' | 'objectKeys' | 'listItems', number>>>;

/** Reports that an object or a list would grow beyond its limit. */
export class LimitError extends Error {}

/**
 * Calls `mutate` with a draft of a state, and returns the writes that make the state equal to that draft. The state does not change.
 * Throws what `mutate` throws, if the draft has a value that is not JSON or has outgrown a limit, or if `meter` ends the call.
 */
export function recordWrites<State extends object>(
  state: State,
  view: Store,
  mutate: (draft: State) => void,
  meter: CallMeter = new CallMeter('mutation'),
  onMissing?: OnMissing,
  limits: Limits = {},
): Write[] {
  const newObjects = new NewObjects(isDraft, meter);
  const call: Call = { view, meter, sizeOf: storedSize, draftOf, newObjects, onMissing, isOver: false };
  const [root, recorder] = [new DraftHandler(call, state, undefined, '').draft, new Recorder(view, meter, limits)];
  try {
    newObjects.during(() => mutate(root.proxy as State));
    // The mutation may have caught the meter's error, which the meter then throws again.
    meter.add(0);
    recorder.edit(root, []);
    return recorder.writes;
  } finally {
    call.isOver = true;
  }
}

function isDraft(value: object): boolean {
  return draftBehind(value) !== undefined;
}

function draftOf(handler: DraftHandler): Draft {
  return Array.isArray(handler.original) ? new ListDraft(handler) : new ObjectDraft(handler);
}

/** Compares what a mutation has touched with the state before it. */
class Recorder {
  readonly writes: Write[] = [];
  readonly #view: Store;
  readonly #meter: CallMeter;
  readonly #limits: Limits;
  /** The bytes of the patch that deletions by key may still take. */
  #deletionRoom: number;

  constructor(view: Store, meter: CallMeter, limits: Limits) {
    this.#meter = meter;
    this.#view = view;
    this.#limits = limits;
    this.#deletionRoom = 0.75 * (limits.patchBytes ?? Infinity);
  }

  /** Records the changes of a draft whose original, or a copy of that, is at `path`. */
  edit(draft: Draft, path: Path): void {
    if (draft.changed === undefined) return;
    checkDepth(path);
    if (draft instanceof ListDraft) return this.#editList(draft, path);
    const { original, written, added } = draft as ObjectDraft;
    for (const child of draft.changed) if (written?.has(child.step as string) !== true) this.edit(child, [...path, child.step]);
    if (written === undefined) return;
    const deleted: string[] = [];
    let growth = 0;
    for (const [key, value] of written) {
      const [isOld, isGone] = [this.#view.get(original, key) !== undefined, value === absent || value === undefined];
      if (isOld && (isGone || added?.has(key) === true)) deleted.push(key);
      growth += Number(!isGone) - Number(isOld);
    }
    if (growth > 0) this.#checkSize(original, this.#view.countKeys(original) + growth, path);
    if (deleted.length > 0) this.#delete(original, deleted, path);
    for (const [key, value] of written)
      if (value !== absent && value !== undefined)
        this.#replace(added?.has(key) === true ? undefined : this.#view.get(original, key), value, [...path, key]);
  }

  /** Runs are much shorter than keys, but make every member list the object. So they are for most of an object, or a patch without room. */
  #delete(object: object, deleted: readonly string[], path: Path): void {
    const pathBytes = JSON.stringify(['s', [...path, '']]).length + 1;
    const bytes = deleted.reduce((sum, key) => sum + pathBytes + key.length, 0);
    if (
      deleted.length <= maxSingleDeletions ||
      (bytes <= this.#deletionRoom && 2 * deleted.length < this.#view.countKeys(object))
    ) {
      this.#deletionRoom -= bytes;
      for (const key of deleted) this.#record(['s', [...path, key]]);
      return;
    }
    const [keys, gone, runs] = [this.#view.keys(object), new Set(deleted), [] as Part[]];
    this.#meter.keep(patchBytes.removedKey * deleted.length, patchBytes.comparedItem * keys.length);
    for (const [i, key] of keys.entries()) if (!gone.has(key)) addRun(runs, i, 1);
    this.#record(['a', path, runs]);
  }

  #checkSize(container: object, count: number, path: Path): void {
    const { objectKeys = maxObjectKeys, listItems = maxListItems } = this.#limits;
    const [limit, describe] = Array.isArray(container) ? [listItems, tooManyItems] : [objectKeys, tooManyKeys];
    if (count > limit) throw new LimitError(describe(pathText(path), count, limit));
  }

  #record(write: Write): void {
    let encodingBytes = write[0] === 'c' ? encodingSize(write[2]) : 0;
    for (const key of write[1]) encodingBytes += ownEncodingSize(key);
    this.#meter.keep(patchBytes.write, encodingBytes);
    this.writes.push(write);
  }

  #editList(draft: ListDraft, path: Path): void {
    const { old, pieces, written, changed = [] } = draft;
    const slots = new Set([...(written?.keys() ?? []), ...changed.map(({ step }) => step)].filter((slot) => slot < old.length));
    const items = draft.proxy as unknown[];
    const [head, tail] = untouchedEnds(draft, slots);
    const assigned = slots.size - changed.filter(({ step }) => written?.has(step) !== true).length;
    if (assigned > maxSingleChanges && assigned * itemsPerChange >= old.length - head - tail)
      return this.#compareList(old, items, path, [head, tail]);
    const parts: Part[] = [];
    if (pieces.length !== 1 || pieces[0]?.[0] !== 0 || pieces[0][1] !== old.length) this.#record(['a', path, parts]);
    // The pieces of old items are in ascending order, so each takes its slots from the end of this list.
    const left = [...slots].toSorted((a, b) => b - a);
    let start = 0;
    for (const [from, count] of pieces) {
      if (from < old.length) parts.push([from, count]);
      else for (let i = start; i < start + count; i++) addItem(parts, this.#literal(items[i], [...path, i]));
      while (from < old.length && (left.at(-1) ?? Infinity) < from + count) {
        const slot = left.pop() as number;
        if (slot >= from) this.#replace(old.at(slot), items[start + slot - from], [...path, start + slot - from]);
      }
      start += count;
    }
    if (start > old.length) this.#checkSize(items, start, path);
  }

  #replace(old: unknown, value: unknown, path: Path): void {
    if (old === value && old !== undefined) return;
    const draft = draftBehind(value);
    if (draft !== undefined) {
      if (draft.original !== old) this.#record(['c', path, draft.origin]);
      return this.edit(draft, path);
    }
    // A new object in the place of another is often a copy with few changes, as after a spread or `filter`.
    if (isContainer(old) && isContainer(value) && Array.isArray(old) === Array.isArray(value)) {
      check(value, path);
      if (Array.isArray(old)) return this.#compareList(this.#view.items(old), value as unknown[], path);
      if (Object.keys(value).some((key) => this.#view.get(old, key) !== undefined)) return this.#compareObject(old, value, path);
    }
    const write: Write = ['s', path, null];
    this.#record(write);
    write[2] = this.#literal(value, path);
  }

  #compareObject(old: object, object: object, path: Path): void {
    const [wanted, added]: [string[], string[]] = [[], []];
    for (const key of Object.keys(object)) {
      const [before, value] = [this.#view.get(old, key), (object as Properties)[key]];
      if (value === undefined) continue;
      wanted.push(key);
      if (before === undefined) added.push(key);
      this.#replace(before, value, [...path, key]);
    }
    const keys = keysInOrder(this.#view.keys(old), added);
    if (wanted.length > keys.length - added.length) this.#checkSize(object, wanted.length, path);
    if (keys.length === wanted.length && keys.every((key, i) => key === wanted[i])) return;
    const runs: Part[] = [];
    this.#meter.keep(patchBytes.removedKey * (keys.length - wanted.length));
    for (const index of matchItems(keys, wanted, this.#meter)) addRun(runs, index, 1);
    this.#record(['a', path, runs]);
  }

  /** The first `head` and the last `tail` items are known to be unchanged. They get no drafts, so a range costs no more than its items. */
  #compareList(whole: Sequence, list: readonly unknown[], path: Path, [head, tail] = [0, 0]): void {
    const [old, items]: [unknown[], unknown[]] = [whole.slice(head, whole.length - tail), []];
    this.#meter.borrow(patchBytes.comparedItem * old.length);
    // A list with holes may be billions of items long, so the first hole ends the loop.
    for (let i = head, end = list.length - tail; i < end; i++) {
      const item = list[i];
      items.push(item === undefined ? check(item, [...path, i]) : item);
    }
    if (list.length > whole.length) this.#checkSize(list, list.length, path);
    const [indexes, parts]: [number[], Part[]] = [matchItems(old, items, this.#meter), []];
    if (indexes.length !== old.length || indexes.some((index, i) => index !== i)) this.#record(['a', path, parts]);
    addRun(parts, 0, head);
    indexes.forEach((index, i) => {
      if (index < 0) return addItem(parts, this.#literal(items[i], [...path, head + i]));
      addRun(parts, head + index, 1);
      return this.#replace(old[index], items[i], [...path, head + i]);
    });
    addRun(parts, whole.length - tail, tail);
  }

  /** Returns a copy of a new value. A draft in it gets a placeholder, which a later write replaces. */
  #literal(value: unknown, path: Path): unknown {
    if (draftBehind(value) !== undefined) {
      this.#replace(undefined, value, path);
      return null;
    }
    check(value, path);
    this.#meter.keep(ownSize(value), ownEncodingSize(value));
    // JSON has no negative zero.
    if (!isContainer(value)) return value === 0 ? 0 : value;
    const copy = (Array.isArray(value) ? [] : {}) as Properties;
    let count = 0;
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
      const item = (value as Properties)[key];
      if (item !== undefined) count += 1;
      const text = typeof item === 'string' ? item : undefined;
      this.#meter.keep(slotSize(value, key as string) + ownSize(text), ownEncodingSize(key) + ownEncodingSize(text));
      if (typeof item === 'string') copy[key] = item;
      else if (item !== undefined || typeof key === 'number') copy[key] = this.#literal(item, [...path, key]);
    }
    this.#checkSize(value, count, path);
    return copy;
  }
}

/** Returns how many items at the start and at the end of a list are in their places, and in none of the `touched` slots. */
function untouchedEnds({ old, pieces }: ListDraft, touched: ReadonlySet<number>): [head: number, tail: number] {
  const [first, last] = [pieces[0], pieces.at(-1)];
  let head = first?.[0] === 0 ? first[1] : 0;
  let tail = last !== undefined && last[0] + last[1] === old.length ? last[1] : 0;
  for (const slot of touched) [head, tail] = [Math.min(head, slot), Math.min(tail, old.length - 1 - slot)];
  return [head, tail];
}

function addRun(parts: Part[], from: number, count: number): void {
  const last = parts.at(-1);
  if (last?.length === 2 && last[0] + last[1] === from) last[1] += count;
  else if (count > 0) parts.push([from, count]);
}

function addItem(parts: Part[], item: unknown): void {
  const last = parts.at(-1);
  if (last?.length === 1) last[0].push(item);
  else parts.push([[item]]);
}

/** Throws unless a value is JSON, apart from what it contains. */
function check(value: unknown, path: Path): void {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return;
  checkDepth(path);
  if (isContainer(value) && isPlain(value) && !Object.hasOwn(value, '__proto__')) return;
  const advice = 'The state may contain only objects, arrays, strings, finite numbers, booleans and null';
  throw new TypeError(`${plainProblem(value, 'command', pathText(path))}. ${advice}`);
}

function checkDepth(path: Path): void {
  if (path.length >= maxDepth) throw new TypeError(`${pathText(path)} is more than ${maxDepth} levels deep, or contains itself`);
}
