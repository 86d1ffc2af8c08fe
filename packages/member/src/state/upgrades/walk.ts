import type { Key, Properties } from '../mutations/patches/store.ts';
import { maxNarrowKeys } from '../mutations/snapshots/wide-keys.ts';
import { pathText } from '../mutations/patches/writes.ts';

/** Work that yields whenever the event loop should get a turn. */
export type Steps<Result> = Generator<undefined, Result>;
export type KeysOf = (object: object) => readonly string[];

/** An object or a list whose values are being visited, and what the visitor keeps for it. */
export interface Level<Data> {
  readonly owner: object;
  /** Undefined for a list. */
  readonly keys: readonly string[] | undefined;
  readonly length: number;
  readonly data: Data;
  /** The position of the next value. A visitor may raise it to skip values. */
  next: number;
}

/** Gets a value and the levels above it. To visit the inside of an object or a list, it returns what to keep for that level. */
type Visitor<Data> = (value: unknown, key: Key, level: Level<Data>, levels: readonly Level<Data>[]) => Data | undefined;

/** A step takes a few milliseconds. It is counted and not timed, so that a simulation has the same steps. */
const valuesPerStep = 16_384;

/** Visits a state depth first. The state itself is the only item of the first level, which keeps `top`. */
export function* walk<Data>(state: object, top: Data, keysOf: KeysOf, visit: Visitor<Data>): Steps<void> {
  const levels: Level<Data>[] = [{ owner: [state], keys: undefined, length: 1, data: top, next: 0 }];
  while (!takeStep(levels, keysOf, visit)) yield;
}

function takeStep<Data>(levels: Level<Data>[], keysOf: KeysOf, visit: Visitor<Data>): boolean {
  for (let work = 0; work < valuesPerStep; work++) {
    const level = levels.at(-1);
    if (level === undefined) return true;
    if (level.next === level.length) {
      levels.pop();
      continue;
    }
    const position = level.next++;
    const key = level.keys?.[position] ?? position;
    const value = (level.owner as Properties)[key];
    const data = visit(value, key, level, levels);
    if (data === undefined) continue;
    const keys = Array.isArray(value) ? undefined : keysOf(value as object);
    levels.push({ owner: value as object, keys, length: (keys ?? (value as unknown[])).length, data, next: 0 });
    work += keys?.length ?? 0;
  }
  return false;
}

/** Returns the path of the value that is being visited. */
export function keysAt(levels: readonly Level<unknown>[]): Key[] {
  return levels.slice(1).map(({ keys, next }) => keys?.[next - 1] ?? next - 1);
}

export function pathAt(levels: readonly Level<unknown>[]): string {
  return pathText(keysAt(levels));
}

/** For a state that no longer changes. V8 lists the keys of a wide object in one long step, so that is done only once. */
export function rememberingKeys(keysOf: KeysOf = Object.keys): KeysOf {
  const wide = new Map<object, readonly string[]>();
  return (object) => {
    const keys = wide.get(object) ?? keysOf(object);
    if (keys.length > maxNarrowKeys) wide.set(object, keys);
    return keys;
  };
}

/** Takes all steps at once. */
export function finish<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
