import { absent } from '../../list-scans.ts';
import { isPlain, maxDepth, plainProblem } from '../../plain-data.ts';
import { isContainer, type Key, keysInOrder, type Properties, type View } from '../patches/store.ts';
import { type Part, type Path, pathText, type Write } from '../patches/writes.ts';
import { type Call, type Draft, draftBehind } from './draft.ts';
import { ListDraft } from './list-draft.ts';
import { matchItems } from './match-items.ts';
import { ObjectDraft } from './object-draft.ts';

/** A list with more changes is compared as a whole, which also finds the items that a sort has only moved. */
const maxSingleChanges = 32;

/**
 * Calls `mutate` with a draft of a state, and returns the writes that make the state equal to that draft. The state does not change.
 * Throws what `mutate` throws, or if the draft has a value that is not JSON.
 */
export function recordWrites<State extends object>(state: State, view: View, mutate: (draft: State) => void): Write[] {
  const draftOf = (original: object, parent: Draft | undefined, step: Key): Draft =>
    Array.isArray(original) ? new ListDraft(call, original, parent, step) : new ObjectDraft(call, original, parent, step);
  const call: Call = { view, draftOf, isOver: false };
  const [root, recorder] = [draftOf(state, undefined, ''), new Recorder(view)];
  try {
    mutate(root.proxy as State);
    recorder.edit(root, []);
    return recorder.writes;
  } finally {
    call.isOver = true;
  }
}

/** Compares what a mutation has touched with the state before it. */
class Recorder {
  readonly writes: Write[] = [];
  readonly #view: View;

  constructor(view: View) {
    this.#view = view;
  }

  /** Records the changes of a draft whose original, or a copy of that, is at `path`. */
  edit(draft: Draft, path: Path): void {
    if (draft.changed === undefined) return;
    checkDepth(path);
    if (draft instanceof ListDraft) return this.#editList(draft, path);
    const { original, written, added } = draft as ObjectDraft;
    for (const child of draft.changed) if (written?.has(child.step as string) !== true) this.edit(child, [...path, child.step]);
    // A key in a patch is much longer than a position, so many deletions are recorded as runs.
    if ((written?.size ?? 0) - (added?.size ?? 0) > 32 * maxSingleChanges)
      return this.#compareObject(original, draft.proxy, path, written);
    for (const [key, value] of written ?? []) {
      const old = this.#view.get(original, key);
      const isGone = value === absent || value === undefined;
      const isDeleted = isGone || added?.has(key) === true;
      if (isDeleted && old !== undefined) this.writes.push(['s', [...path, key]]);
      if (!isGone) this.#replace(isDeleted ? undefined : old, value, [...path, key]);
    }
  }

  #editList(draft: ListDraft, path: Path): void {
    const { old, pieces, written, changed = [] } = draft;
    const slots = new Set([...(written?.keys() ?? []), ...changed.map(({ step }) => step)].filter((slot) => slot < old.length));
    const items = draft.proxy as unknown[];
    if (slots.size > maxSingleChanges) return this.#compareList(old, items, path);
    const parts: Part[] = [];
    if (pieces.length !== 1 || pieces[0]?.[0] !== 0 || pieces[0][1] !== old.length) this.writes.push(['a', path, parts]);
    let start = 0;
    for (const [from, count] of pieces) {
      if (from < old.length) parts.push([from, count]);
      else for (let i = start; i < start + count; i++) addItem(parts, this.#literal(items[i], [...path, i]));
      for (const slot of slots)
        if (slot >= from && slot < from + count)
          this.#replace(old[slot], items[start + slot - from], [...path, start + slot - from]);
      start += count;
    }
  }

  #replace(old: unknown, value: unknown, path: Path): void {
    if (old === value && old !== undefined) return;
    const draft = draftBehind(value);
    if (draft !== undefined) {
      if (draft.original !== old) this.writes.push(['c', path, draft.origin]);
      return this.edit(draft, path);
    }
    // A new object in the place of another is often a copy with few changes, as after a spread or `filter`.
    if (isContainer(old) && isContainer(value) && Array.isArray(old) === Array.isArray(value)) {
      check(value, path);
      if (Array.isArray(old)) return this.#compareList(this.#view.items(old), value as unknown[], path);
      if (Object.keys(value).some((key) => this.#view.get(old, key) !== undefined)) return this.#compareObject(old, value, path);
    }
    const write: Write = ['s', path, null];
    this.writes.push(write);
    write[2] = this.#literal(value, path);
  }

  /** If `only` is given, the values of all other keys are recorded already. */
  #compareObject(old: object, object: object, path: Path, only?: ReadonlyMap<string, unknown>): void {
    const [wanted, added]: [string[], string[]] = [[], []];
    for (const key of Object.keys(object)) {
      const [before, value] = [this.#view.get(old, key), (object as Properties)[key]];
      if (value === undefined) continue;
      wanted.push(key);
      if (before === undefined) added.push(key);
      if (only?.has(key) !== false) this.#replace(before, value, [...path, key]);
    }
    const keys = keysInOrder(this.#view.keys(old), added);
    if (keys.length === wanted.length && keys.every((key, i) => key === wanted[i])) return;
    const runs: Part[] = [];
    for (const index of matchItems(keys, wanted)) addIndex(runs, index);
    this.writes.push(['a', path, runs]);
  }

  #compareList(old: readonly unknown[], list: readonly unknown[], path: Path): void {
    const items: unknown[] = [];
    // A list with holes may be billions of items long, so the first hole ends the loop.
    for (const item of list) items.push(item === undefined ? check(item, [...path, items.length]) : item);
    const [indexes, parts]: [number[], Part[]] = [matchItems(old, items), []];
    if (indexes.length !== old.length || indexes.some((index, i) => index !== i)) this.writes.push(['a', path, parts]);
    indexes.forEach((index, i) => {
      if (index < 0) return addItem(parts, this.#literal(items[i], [...path, i]));
      addIndex(parts, index);
      return this.#replace(old[index], items[i], [...path, i]);
    });
  }

  /** Returns a copy of a new value. A draft in it gets a placeholder, which a later write replaces. */
  #literal(value: unknown, path: Path): unknown {
    if (draftBehind(value) !== undefined) {
      this.#replace(undefined, value, path);
      return null;
    }
    check(value, path);
    // JSON has no negative zero.
    if (!isContainer(value)) return value === 0 ? 0 : value;
    const copy = (Array.isArray(value) ? [] : {}) as Properties;
    for (const key of Array.isArray(value) ? value.keys() : Object.keys(value)) {
      const item = (value as Properties)[key];
      if (typeof item === 'string') copy[key] = item;
      else if (item !== undefined || typeof key === 'number') copy[key] = this.#literal(item, [...path, key]);
    }
    return copy;
  }
}

function addIndex(parts: Part[], index: number): void {
  const last = parts.at(-1);
  if (last?.length === 2 && last[0] + last[1] === index) last[1] += 1;
  else parts.push([index, 1]);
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
