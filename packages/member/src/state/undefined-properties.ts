import type { Hole, Note } from './deploys/snapshot-note.ts';
import { ObjectSet } from './object-set.ts';
import { plainProblem } from './plain-data.ts';
import { copyAsTree } from './upgrades/copies.ts';
import { finish } from './upgrades/walk.ts';

/** A state of up to so many values is swept after each command. A larger one is swept so rarely that a command pays for one value. */
const smallValues = 64;

type Properties = Record<string, unknown>;

/**
 * Deletes the `undefined` properties of a plain state, which JSON omits. `apply` can tell such a property from an absent one, so all
 * members must delete it after the same command, even if they have restored a snapshot in between. A snapshot therefore notes when the
 * next sweep is due, and which properties wait for it.
 */
export class UndefinedProperties {
  /** The key of the property that was deleted last. */
  lastDeleted: string | undefined;
  /** The ordinal from which the next sweep is due. It is 0 while the state is small. */
  #due = 0;

  /** Called after each command. */
  applied(state: object, ordinal: number): void {
    if (ordinal < this.#due) return;
    const values = this.sweep(state);
    // Sweeps fall on multiples of a power of two, so that members get in step after one has restored a snapshot without a note.
    const interval = 2 ** (32 - Math.clz32(values));
    this.#due = values <= smallValues ? 0 : (Math.floor(ordinal / interval) + 1) * interval;
  }

  /** Deletes the `undefined` properties now, and returns the number of the state's values. */
  sweep(state: object): number {
    return deleteUndefined(state, this);
  }

  /** Returns what a snapshot must note. */
  pending(state: object): Pick<Note, 'due' | 'holes'> {
    const holes: Hole[] = [];
    let count = 0;
    eachObject(state, (object) => {
      let position = 0;
      for (const key in object) {
        if (object[key] === undefined) holes.push([count, position, key]);
        position += 1;
      }
      count += 1;
    });
    return { due: this.#due, holes };
  }

  /** Completes the state that was parsed from the text of a snapshot. */
  restored(state: object, { due, holes }: Note): void {
    this.#due = due;
    let count = 0;
    let next = 0;
    if (holes.length === 0) return;
    eachObject(state, (object) => {
      if (holes[next]?.[0] !== count++) return;
      // The order of the keys matters too, because a property that is set again keeps its position.
      const defined = Object.entries(object);
      for (const [key] of defined) Reflect.deleteProperty(object, key);
      for (let position = 0, taken = 0; taken < defined.length || holes[next]?.[0] === count - 1; position++) {
        const isHole = holes[next]?.[0] === count - 1 && holes[next]?.[1] === position;
        const [key, value] = isHole ? [holes[next++]?.[2] as string, undefined] : (defined[taken++] as [string, unknown]);
        object[key] = value;
      }
    });
  }
}

function deleteUndefined(state: object, report: Pick<UndefinedProperties, 'lastDeleted'>): number {
  const found = { isFrozen: false };
  const values = eachObject(state, undefined, (object, key) => {
    report.lastDeleted = key;
    if (!Reflect.deleteProperty(object, key)) found.isFrozen = true;
  });
  // A frozen object keeps its properties, so the parts of the state are replaced with copies.
  if (found.isFrozen && plainProblem(state, 'state') === undefined)
    for (const [key, copy] of Object.entries(finish(copyAsTree(state, Object.keys)).state)) Reflect.set(state, key, copy);
  return values;
}

/**
 * Visits the objects of a state that are not arrays, and returns the number of all values. `onUndefined` is called for the
 * `undefined` properties, which do not count. It also ends for an invalid state that contains itself.
 */
function eachObject(
  state: object,
  visit: ((object: Properties) => void) | undefined,
  onUndefined?: (object: object, key: string) => void,
): number {
  const stack = [state];
  let seen: ObjectSet | undefined;
  let values = 0;
  for (let object = stack.pop(); object !== undefined; object = stack.pop()) {
    if (values > smallValues && !(seen ??= new ObjectSet()).add(object)) continue;
    if (Array.isArray(object)) {
      values += object.length;
      for (const item of object as unknown[]) if (typeof item === 'object' && item !== null) stack.push(item);
      continue;
    }
    visit?.(object as Properties);
    for (const key in object) {
      const value = (object as Properties)[key];
      if (value !== undefined) values += 1;
      else onUndefined?.(object, key);
      if (typeof value === 'object' && value !== null) stack.push(value);
    }
  }
  return values;
}
