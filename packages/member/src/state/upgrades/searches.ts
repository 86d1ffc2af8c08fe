import { isContainer } from '../mutations/patches/store.ts';
import type { Path } from '../mutations/patches/writes.ts';
import { ObjectSet } from '../object-set.ts';
import { isPlain, maxDepth, plainProblem, stateProblems } from '../plain-data.ts';
import { keysAt, type KeysOf, pathAt, type Steps, walk } from './walk.ts';

/** Like `plainProblem` for a state, in steps. It adds the objects that it has visited to `seen`. */
export function* problemInSteps(state: object, keysOf: KeysOf, seen: ObjectSet = new ObjectSet()): Steps<string | undefined> {
  let problem: string | undefined;
  const steps = walk(state, true, keysOf, (value, key, { keys }, levels) => {
    if (problem !== undefined) return undefined;
    if (key === '__proto__') problem = pathAt(levels.slice(0, -1)) + stateProblems.prototypeKey;
    else if (isScalar(value) || (value === undefined && keys !== undefined)) return undefined;
    else if (!isContainer(value) || !isPlain(value) || (!Array.isArray(value) && Object.getOwnPropertySymbols(value).length > 0))
      problem = plainProblem(value, 'state', pathAt(levels));
    else if (!seen.add(value)) problem = pathAt(levels) + stateProblems.repeated;
    else if (levels.length > maxDepth) problem = pathAt(levels) + stateProblems.tooDeep;
    return problem === undefined || undefined;
  });
  for (const _ of steps) {
    if (problem !== undefined) break;
    yield;
  }
  return problem;
}

function isScalar(value: unknown): boolean {
  return typeof value === 'string' || typeof value === 'boolean' || value === null || Number.isFinite(value);
}

/** Returns the path at which a state holds an object, or undefined. It also ends for a state that contains itself. */
export function* pathOf(wanted: object, state: object, keysOf: KeysOf): Steps<string | undefined> {
  const seen = new ObjectSet();
  let path: string | undefined;
  const steps = walk(state, true, keysOf, (value, _key, _level, levels) => {
    if (value === wanted) path ??= pathAt(levels);
    return (path === undefined && isContainer(value) && seen.add(value)) || undefined;
  });
  for (const _ of steps) {
    if (path !== undefined) break;
    yield;
  }
  return path;
}

/** Returns the path of the first property that is `undefined`, unless `isMeant` accepts it. */
export function* undefinedProperty(state: object, isMeant: (path: Path) => boolean): Steps<Path | undefined> {
  let found: Path | undefined;
  yield* walk(state, true, Object.keys, (value, _key, _level, levels) => {
    if (value === undefined && found === undefined && !isMeant(keysAt(levels))) found = keysAt(levels);
    return (found === undefined && isContainer(value) && levels.length <= maxDepth) || undefined;
  });
  return found;
}
