import { at, crc32, encodeText } from '@quorate/interface';

const maxShownLength = 100;
const prefixLength = 80;
/** Bounds the search for a key order to about a second. */
const maxSearchedCharacters = 20_000_000;

/**
 * Builds the state machine's name, which includes the initial state. Members with different initial states would diverge, and so
 * would a member that replays its log after the initial state was edited. With different names, such data is refused like that of
 * any other state machine.
 */
export function machineNameOf(name: string, initial: string): string {
  const isShort = initial.length <= maxShownLength;
  return `${name} from ${isShort ? initial : `${initial.slice(0, prefixLength)}… (CRC-32 ${crc32(encodeText(initial), 0)})`}`;
}

/**
 * Returns the JSON `initial` in the key order with which data of the name `stored` was created, or undefined if no order gives
 * that name. The order must be kept, because `apply` can observe it and peers compare the name.
 *
 * The name of a long state has only its beginning and its checksum, so the order of the remaining keys is searched for: first those
 * with one key moved, then all.
 */
export function initialNamed(stored: string, name: string, initial: string): string | undefined {
  if (!stored.startsWith(`${name} from `)) return undefined;
  const objects: Branch[] = [];
  const root = treeOf(JSON.parse(initial), objects);
  align(root, stored, `${name} from `.length);
  let budget = maxSearchedCharacters;
  for (const _ of reorder(objects.filter(({ fields, fixed }) => fields.length - fixed > 1))) {
    const text = textOf(root);
    if (machineNameOf(name, text) === stored) return text;
    budget -= text.length;
    if (budget < 0) break;
  }
  return undefined;
}

/** A JSON value: its text, or an object or array whose first `fixed` fields are known to be in order. */
type Tree = string | Branch;

interface Branch {
  readonly brackets: '{}' | '[]';
  /** The label is the key with its colon, and empty in an array. */
  fields: readonly { readonly label: string; readonly value: Tree }[];
  fixed: number;
}

function treeOf(value: unknown, objects: Branch[]): Tree {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const isArray = Array.isArray(value);
  const fields = Object.entries(value).map(([key, item]) => ({
    label: isArray ? '' : `${JSON.stringify(key)}:`,
    value: treeOf(item, objects),
  }));
  const branch: Branch = { brackets: isArray ? '[]' : '{}', fields, fixed: 0 };
  if (!isArray) objects.push(branch);
  return branch;
}

function textOf(tree: Tree): string {
  if (typeof tree === 'string') return tree;
  return `${tree.brackets[0]}${tree.fields.map(({ label, value }) => label + textOf(value)).join()}${tree.brackets[1]}`;
}

/** Orders the keys as in `known` from `start` on. Returns the position after the value, or Infinity once `known` tells no more. */
function align(tree: Tree, known: string, start: number): number {
  if (typeof tree === 'string') return start + tree.length;
  let position = start + 1;
  while (tree.fixed < tree.fields.length) {
    const from = tree.fields.findIndex(({ label }, i) => i >= tree.fixed && known.startsWith(label, position));
    if (from < 0 || position > known.length) return Number.POSITIVE_INFINITY;
    const { label, value } = at(tree.fields, from);
    tree.fields = moved(tree.fields, from, tree.fixed++);
    position = align(value, known, position + label.length) + 1;
  }
  return Math.max(position, start + 2);
}

/** Puts the objects' keys into one order after another, and yields after each. */
function* reorder(objects: readonly Branch[]): Generator<undefined> {
  yield;
  for (const object of objects) {
    const { fields, fixed } = object;
    for (let from = fixed; from < fields.length; from++)
      for (let to = fixed; to < fields.length; to++) {
        object.fields = moved(fields, from, to);
        if (to !== from) yield;
      }
    object.fields = fields;
  }
  // Each open position is a digit of a counter. The budget ends the search long before 32 of them have changed.
  yield* permute(
    objects
      .flatMap((object) => object.fields.slice(object.fixed + 1).map((_, i) => ({ object, to: object.fixed + i })))
      .slice(-32),
  );
}

function* permute([position, ...later]: readonly { readonly object: Branch; readonly to: number }[]): Generator<undefined> {
  if (position === undefined) {
    yield;
    return;
  }
  const { object, to } = position;
  const { fields } = object;
  for (let from = to; from < fields.length; from++) {
    object.fields = moved(fields, from, to);
    yield* permute(later);
  }
  object.fields = fields;
}

function moved<T>(items: readonly T[], from: number, to: number): readonly T[] {
  return items.toSpliced(from, 1).toSpliced(to, 0, at(items, from));
}
