import { decodeText, encodeText } from '@quorate/interface';
import { plainProblem } from './plain-data.ts';

/** A state of up to so many values is swept after each command. A larger one is swept so rarely that a command pays for one value. */
const smallValues = 64;
/** The whitespace of JSON. Each byte stands for two bits. */
const digits = [0x20, 0x09, 0x0a, 0x0d];

type Properties = Record<string, unknown>;
/** An `undefined` property: the number of its object in the order of `eachObject`, its position among the keys, and its key. */
type Hole = readonly [object: number, position: number, key: string];

/**
 * Deletes the `undefined` properties of a plain state, which JSON omits. `apply` can tell such a property from an absent one, so all
 * members must delete it after the same command, even if they have restored a snapshot in between. A snapshot therefore notes when the
 * next sweep is due, and which properties wait for it. The note is whitespace, which every reader of JSON skips. It
 * precedes the JSON, so that a snapshot which is cut off anywhere does not parse.
 */
export class UndefinedProperties {
  /** The ordinal from which the next sweep is due. It is 0 while the state is small. */
  #due = 0;

  /** Called after each command. */
  applied(state: object, ordinal: number): void {
    if (ordinal < this.#due) return;
    const values = deleteUndefined(state);
    // Sweeps fall on multiples of a power of two, so that members get in step after one has restored a snapshot without a note.
    const interval = 2 ** (32 - Math.clz32(values));
    this.#due = values <= smallValues ? 0 : (Math.floor(ordinal / interval) + 1) * interval;
  }

  /** Returns the text that precedes the JSON of a snapshot. */
  note(state: object): string {
    if (this.#due === 0) return '';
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
    const bytes = encodeText(JSON.stringify([this.#due, holes]));
    const digitAt = (i: number): number => digits[((bytes[i >> 2] as number) >> (2 * (i & 3))) & 3] as number;
    return decodeText(Uint8Array.from({ length: 4 * bytes.length }, (_, i) => digitAt(i))) ?? '';
  }

  /** Completes the state that was parsed from the text of a snapshot. */
  restored(state: object, text: string): void {
    const [due, holes] = readNote(text.slice(0, text.length - text.trimStart().length));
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

function readNote(whitespace: string): readonly [due: number, holes: readonly Hole[]] {
  const bytes = new Uint8Array(whitespace.length >> 2);
  for (let i = 0; i < 4 * bytes.length; i++)
    bytes[i >> 2] = (bytes[i >> 2] as number) | (digits.indexOf(whitespace.codePointAt(i) ?? 0) << (2 * (i & 3)));
  const json = decodeText(bytes) ?? '';
  // An imported text may begin with ordinary whitespace.
  return json.startsWith('[') && json.endsWith(']]') ? (JSON.parse(json) as [number, Hole[]]) : [0, []];
}

/** Deletes the `undefined` properties of a state, and returns the number of its values. */
export function deleteUndefined(state: object): number {
  const found = { isFrozen: false };
  const values = eachObject(
    state,
    undefined,
    (object, key) => (found.isFrozen = !Reflect.deleteProperty(object, key) || found.isFrozen),
  );
  // A frozen object keeps its properties, so the parts of the state are replaced with copies, as a restored snapshot has them.
  if (found.isFrozen && plainProblem(state, 'state') === undefined)
    for (const [key, copy] of Object.entries(JSON.parse(JSON.stringify(state)) as object)) Reflect.set(state, key, copy);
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
  let seen: Set<object> | undefined;
  let values = 0;
  for (let object = stack.pop(); object !== undefined; object = stack.pop()) {
    if (values > smallValues && (seen ??= new Set()).size === seen.add(object).size) continue;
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
