// What a state remembers of the programs that it has met, and how a leader's program changes that.
//
// A field of `initial` that a state lacks may be new, or may have been deleted. The known fields tell the two apart: a known field is never
// added again. Three cases need more than that.
//
// - `upgrade` may move a field that was deleted, so that its new path is unknown. The activation of a version therefore notes the deleted
//   paths, and until the next patch a missing field with the same key counts as deleted too.
// - A version may remove a field for good. No program that has the field can run again, so it is forgotten, and a later one may add it anew.
// - A program that lacks a field may lose it by accident, as after a rollback, or delete it on purpose. Nobody can tell which, so the field
//   is marked as unattended while such a program leads. If it is missing afterwards it stays so, and reading it fails. The same
//   holds if `upgrade` removes a field that the `initial` of that very version has: a skipped deploy may have added it again.

import { directStore } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import { absentPaths, childOf, type Default, type Fields, fieldsOf, missingParts, pathsIn, valueAt } from './fields.ts';

/** The part of a state's shape that patches replicate. */
export interface KnownFields {
  readonly fields: Fields;
  /** The paths of the fields that the state held when a program without them began to lead. Preview 7 ignores this. */
  readonly unattended?: readonly string[] | undefined;
}

interface Situation extends KnownFields {
  readonly state: object;
  /** The fields of the leader's program. */
  readonly own: Fields;
  /** The known fields that were missing before the last `upgrade`. Undefined unless that upgrade was the last change of the state. */
  readonly deleted: readonly Path[] | undefined;
}

/** A program may drop very many keys from `initial` at once, and the marks must fit into a patch. */
const maxUnattended = 1000;

/** Returns the known fields from a leader's first patch on, or undefined if they stay as they are. `doubtful` gets marks too. */
export function nextKnownFields(
  { fields, unattended = [], state, own, deleted }: Situation,
  doubtful: readonly Path[],
): KnownFields | undefined {
  if (fields === own && unattended.length + doubtful.length === 0) return undefined;
  const [wasMarked, marks] = [new Set([...unattended, ...doubtful.map(pathText)]), [] as string[]];
  const merge = (known: Fields | undefined, mine: Fields | undefined, value: unknown, parent: Path): Fields => {
    const merged: Record<string, Fields> = {};
    for (const key in { ...known, ...mine }) {
      const [inKnown, inMine] = [known, mine].map((tree) => tree && (directStore.get(tree, key) as Fields | undefined));
      const [path, inState] = [[...parent, key], childOf(value, key)];
      if (inState === undefined && inMine === undefined && deleted !== undefined) continue;
      const isMarked = inState === undefined ? wasMarked.size > 0 && wasMarked.has(pathText(path)) : inMine === undefined;
      if (isMarked && marks.length < maxUnattended) marks.push(pathText(path));
      merged[key] = merge(inKnown, inMine, inState, path);
    }
    return merged;
  };
  const next = { fields: merge(fields, own, state, []), unattended: marks };
  if (JSON.stringify(next) === JSON.stringify({ fields, unattended })) return undefined;
  return marks.length > 0 ? next : { fields: next.fields };
}

/**
 * Returns the parts of new fields that a state lacks. Just after `upgrade`, a part whose key was known elsewhere gets no default. It is
 * `doubtful` unless it was deleted before, and `upgrade` has made its parent, as the renaming of a map does.
 */
export function defaultsFor(
  added: readonly Default[],
  { state, own, fields, deleted }: Situation,
): { readonly defaults: readonly Default[]; readonly doubtful: readonly Path[] } {
  const isGone = (path: Path): boolean => valueAt(own, path) === undefined;
  const deletedKeys = new Set(deleted?.filter(isGone).map((path) => path.at(-1)));
  const gone = deleted === undefined ? [] : absentPaths(fields, state).filter(isGone);
  const isDropped = droppedEntries(gone, fields, state, added);
  const [defaults, doubtful] = [[] as Default[], [] as Path[]];
  for (const field of added)
    for (const part of missingParts(state, field)) {
      const [, path] = part;
      const [wasDeleted, isInside] = [deletedKeys.has(path.at(-1)), path.length > field[1].length];
      if (!wasDeleted && !(isInside && isDropped(path))) defaults.push(part);
      else if (!wasDeleted || !isInside) doubtful.push(path);
    }
  return { defaults, doubtful };
}

/**
 * One step of `upgrade` may have deleted an entry of a map that another step has moved. Returns a test for such an entry at its new path: its
 * key was known below the fields that are `gone`, and has arrived below the new fields less often than that.
 */
function droppedEntries(
  gone: readonly Path[],
  fields: Fields,
  state: object,
  added: readonly Default[],
): (path: Path) => boolean {
  if (gone.length === 0) return () => false;
  const before = gone.flatMap((path) => pathsIn(valueAt(fields, path) as Fields, path));
  const after = added.flatMap(([, path, value]) => [path, ...pathsIn(fieldsOf(value), path)]);
  const lastKey = (path: Path): unknown => path.at(-1);
  const known = Map.groupBy(before, lastKey);
  const arrived = Map.groupBy(
    after.filter((path) => valueAt(state, path) !== undefined),
    lastKey,
  );
  return (path) => {
    // An object that has kept its name tells for itself whether it had the key.
    const origins = known.get(path.at(-2));
    if (origins !== undefined) return origins.some((origin) => valueAt(fields, [...origin, path.at(-1) as string]) !== undefined);
    return (known.get(lastKey(path))?.length ?? 0) > (arrived.get(lastKey(path))?.length ?? 0);
  };
}
