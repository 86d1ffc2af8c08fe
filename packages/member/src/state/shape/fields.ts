import { directStore, isContainer, type Properties } from '../mutations/patches/store.ts';
import type { Path } from '../mutations/patches/writes.ts';

/** The paths through the objects of a state, as a tree. Lists and other values are leaves. */
export interface Fields {
  readonly [key: string]: Fields;
}

/** A field of `initial` and its default, as the write that stores it. */
export type Default = [kind: 's', path: Path, value: unknown];

function isRecord(value: unknown): value is Properties {
  return isContainer(value) && !Array.isArray(value);
}

/** Returns a field of an object. Lists and other values have none. */
export function childOf(owner: unknown, key: Path[number]): unknown {
  return isRecord(owner) ? directStore.get(owner, key) : undefined;
}

export function valueAt(root: unknown, path: Path): unknown {
  return path.reduce<unknown>((owner, key) => childOf(owner, key), root);
}

/** Returns the outermost of the fields that a state lacks, although it has an object for their parent. */
export function absentPaths(fields: Fields, state: unknown, parent: Path = [], found: Path[] = []): Path[] {
  if (!isRecord(state)) return found;
  for (const key in fields) {
    const value = directStore.get(state, key);
    if (value === undefined) found.push([...parent, key]);
    else if (isRecord(value)) absentPaths(fields[key] as Fields, value, [...parent, key], found);
  }
  return found;
}

export function treeOf(paths: readonly Path[]): Fields {
  const tree = {};
  for (const path of paths)
    path.reduce<Properties>((owner, key) => (directStore.get(owner, key) ?? (owner[key] = {})) as Properties, tree);
  return tree;
}

/** Returns the paths of the fields at all depths. */
export function pathsIn(fields: Fields, parent: Path = []): Path[] {
  return Object.entries(fields).flatMap(([key, inner]) => [[...parent, key], ...pathsIn(inner, [...parent, key])]);
}

/** Returns the fields of `value`, together with those in `known`. */
export function fieldsOf(value: unknown, known: Fields = {}): Fields {
  const fields = { ...known };
  if (isRecord(value)) for (const key in value) fields[key] = fieldsOf(value[key], directStore.get(known, key) as Fields);
  return fields;
}

/** Yields the outermost fields of `initial` that `known` lacks. */
export function* unknownFields(initial: unknown, known: Fields, parent: Path = []): Generator<Default, void> {
  if (!isRecord(initial)) return;
  for (const key in initial) {
    const inner = directStore.get(known, key) as Fields | undefined;
    if (inner === undefined) yield ['s', [...parent, key], initial[key]];
    else yield* unknownFields(initial[key], inner, [...parent, key]);
  }
}

/** Yields the parts of a default that a state lacks. A default whose parent is gone, or is no object, has none. */
export function* missingParts(state: object, [, path, value]: Default): Generator<Default, void> {
  const parent = valueAt(state, path.slice(0, -1));
  if (!isRecord(parent)) return;
  if (childOf(parent, path.at(-1) as string) === undefined) yield ['s', path, value];
  else if (isRecord(value)) for (const key in value) yield* missingParts(state, ['s', [...path, key], value[key]]);
}

/** Returns a state with defaults, without changing the state. Only the objects on their paths are copied. */
export function withDefaults<State extends object>(state: State, defaults: readonly Default[]): State {
  const [top, copies] = [{ state } as Properties, new Set<unknown>()];
  for (const [, path, value] of defaults) {
    let owner = top;
    for (const key of ['state', ...path.slice(0, -1)]) {
      if (!copies.has(owner[key])) copies.add((owner[key] = { ...(owner[key] as Properties) }));
      owner = owner[key] as Properties;
    }
    owner[path.at(-1) as string] = value;
  }
  return top['state'] as State;
}

export function kindOf(value: unknown): string {
  return Array.isArray(value) ? 'a list' : isRecord(value) ? 'an object' : `a ${typeof value}`;
}

export type ChangedKind = readonly [path: Path, own: unknown, stored: unknown];

/** Finds the fields whose stored value is of another kind than in `initial`. Either may be `null`, which stands for no value. */
export function changedKinds(initial: unknown, stored: unknown, path: Path = []): ChangedKind[] {
  if (initial === null || stored === null || stored === undefined) return [];
  if (kindOf(initial) !== kindOf(stored)) return [[path, initial, stored]];
  if (!isRecord(initial)) return [];
  return Object.keys(initial).flatMap((key) => changedKinds(initial[key], directStore.get(stored, key), [...path, key]));
}
