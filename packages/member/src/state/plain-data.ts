import { describeValue } from '@quorate/interface';
import { ObjectSet } from './object-set.ts';

/**
 * What a value is used for, which decides what it may contain. A state must be restored from a snapshot exactly as it was, or
 * members diverge; all other values are only read as copies. All may contain `undefined` properties, because JSON omits
 * them and they read as `undefined` again.
 */
export type PlainKind = 'command' | 'answer' | 'event' | 'state';

export const maxDepth = 1000;
/** What follows the path of a value in the description of a problem. */
export const stateProblems: Readonly<Record<'repeated' | 'tooDeep' | 'prototypeKey', string>> = {
  repeated: ' is an object that occurs more than once in the state',
  tooDeep: ` is more than ${maxDepth} levels deep`,
  prototypeKey: ' has the key __proto__',
};
const maxDepthWithoutSet = 16;
/** The path in an error is cut to this length, because keys may come from clients and be of any length. */
const maxPathLength = 200;

/**
 * Describes the first part of a value that JSON cannot represent, such as `command.at is a Date`. Returns undefined if the value
 * is plain data.
 */
export function plainProblem(value: unknown, kind: PlainKind, name: string = kind): string | undefined {
  // Most values are small and plain. They need no set of objects, because a cycle would exceed the depth.
  if (kind !== 'state' && problemIn(value, kind, { seen: undefined, depth: 0 }) === undefined) return undefined;
  const problem = problemIn(value, kind, { seen: new ObjectSet(), depth: 0 });
  if (problem === undefined) return undefined;
  return `${name}${problem.length > maxPathLength ? `…${problem.slice(-maxPathLength)}` : problem}`;
}

/**
 * The context of the traversal. `seen` holds the objects that must not occur again: for a state, all objects visited so far;
 * otherwise only the ancestors of the current value.
 */
interface Traversal {
  readonly seen: ObjectSet | undefined;
  readonly depth: number;
}

/** Returns the path below `value` followed by the problem there, or undefined. The path is built only if there is a problem. */
function problemIn(value: unknown, kind: PlainKind, walk: Traversal): string | undefined {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return undefined;
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : ` is ${value}`;
  if (typeof value !== 'object')
    return value === undefined && mayBeUndefined(kind, walk) ? undefined : ` is ${describeValue(value)}`;
  const { seen, depth } = walk;
  if (seen?.add(value) === false) return kind === 'state' ? stateProblems.repeated : ' contains itself';
  if (depth === (seen === undefined ? maxDepthWithoutSet : maxDepth)) return stateProblems.tooDeep;
  if (!isPlain(value)) return ` is ${instanceName(value)}`;
  const inside = { seen, depth: depth + 1 };
  const problem = Array.isArray(value) ? problemInList(value, kind, inside) : problemInObject(value, kind, inside);
  if (kind !== 'state') seen?.delete(value);
  return problem;
}

function mayBeUndefined(kind: PlainKind, { depth }: Traversal): boolean {
  return kind === 'answer' || depth > 0;
}

function problemInList(list: readonly unknown[], kind: PlainKind, inside: Traversal): string | undefined {
  for (let i = 0; i < list.length; i++) {
    const item = list[i];
    // JSON would write null for an `undefined` in a list, which is a different value.
    const problem = item === undefined ? ' is undefined' : problemIn(item, kind, inside);
    if (problem !== undefined) return `[${i}]${problem}`;
  }
  return undefined;
}

function problemInObject(object: object, kind: PlainKind, inside: Traversal): string | undefined {
  const [symbol] = Object.getOwnPropertySymbols(object);
  if (symbol !== undefined) return ` has the key ${String(symbol)}`;
  // `for … in` is five times as fast as `Object.keys`, and plain objects inherit no keys.
  for (const key in object) {
    // This key is refused because copying it with `Object.assign` or `target[key] = …` would set the copy's prototype.
    if (key === '__proto__') return stateProblems.prototypeKey;
    const problem = problemIn((object as Record<string, unknown>)[key], kind, inside);
    if (problem !== undefined)
      return `${/^[\p{L}_$][\p{L}\d_$]*$/u.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`}${problem}`;
  }
  return undefined;
}

/**
 * Returns true for a plain object or array, as opposed to a class instance. It checks the length of the prototype chain, because
 * test runners and `node:vm` have their own `Object`.
 */
export function isPlain(value: object): boolean {
  const prototype = prototypeOf(value);
  // `Array.prototype` is a list itself, as is what stands in for it during a mutation.
  if (Array.isArray(value) && Array.isArray(prototype)) return true;
  const root = Array.isArray(value) && prototype !== null ? prototypeOf(prototype) : prototype;
  return root === null || prototypeOf(root) === null;
}

function prototypeOf(value: object): object | null {
  return Object.getPrototypeOf(value) as object | null;
}

function instanceName(value: object): string {
  const name = describeValue(value);
  return name === 'an Object' || name === 'an Array' ? `an instance of ${value.constructor.name}` : name;
}
