import { at } from '@quorate/interface';
import { isPromise } from '@quorate/interface/internal';
import type { TrialResult, TrialStep } from '@quorate/replica/internal';
import { directStore, isContainer } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import { plainHash } from '../plain-hash.ts';
import { textOf } from '../plain-values.ts';
import type { Default } from '../shape/fields.ts';
import { assignmentOf } from '../shape/lost-fields.ts';
import type { StateDefinition } from '../state-definition.ts';
import { copyAsTree, copyExactly } from './copies.ts';
import { addHidden, watchMissing } from './missed-fields.ts';
import { pathOf, problemInSteps } from './searches.ts';
import { sharedObject } from './shared-objects.ts';
import { isWorthATurn, type Upgrade } from './upgraded-tree.ts';
import { type KeysOf, rememberingKeys, type Steps } from './walk.ts';

export interface Trial extends Upgrade {
  readonly definition: Upgrade['definition'] & Partial<Pick<StateDefinition<object, never, unknown>, 'initial' | 'runsOnLeader'>>;
  /** Returns the state as it is by now. Default: `state`. */
  readonly latest?: () => Pick<Upgrade, 'state' | 'treeKeys'>;
  /** The defaults that a deploy which this data has missed may have stored. Given only if `initial` may have been edited. */
  readonly unstored?: readonly Default[] | undefined;
  /** Says why `upgrade` must not run on this data. */
  readonly obstacle?: string | undefined;
  /** Gets the missing fields that `upgrade` has read, and its result. Returns why that result is wrong. */
  readonly judgeMissing?: (read: readonly Path[], result: object) => Steps<string | undefined>;
}

interface Copy {
  readonly state: object;
  /** The objects that it had before `upgrade`. */
  readonly made: object[];
  keysOf: KeysOf;
}

const hashStepsPerTurn = 16;
const uncopied = 'the state cannot be copied';

/** Upgrades a copy of a state, in steps. The state must not change after a step that yields `copying`. */
export function* tryUpgrade(trial: Trial, isWatched = true): Generator<TrialStep, TrialResult> {
  const { definition, from, to, unstored, obstacle } = trial;
  if (definition.upgrade === undefined || from >= to) return {};
  if (obstacle !== undefined) return { problem: obstacle };
  const result = yield* plainRun(trial);
  // After a failure, the watch may find the reason.
  const needsWatch = result.problem === undefined ? isWatched : !result.problem.startsWith(uncopied);
  if (unstored === undefined || !needsWatch) return result;
  const problem = yield* missingProblem(trial, unstored, result.problem);
  return problem === undefined ? result : { problem };
}

/** Runs `upgrade` on the same ordinary objects as the activation will. */
function* plainRun(trial: Trial): Generator<TrialStep, TrialResult> {
  let copy: Copy;
  try {
    copy = yield* copying(copyOf(trial));
  } catch (error) {
    return { problem: `${uncopied}: ${textOf(error)}` };
  }
  const before = yield* hashOf(copy);
  const problem = (yield* run(trial, copy)) ?? (yield* resultProblem(trial, copy));
  return problem === undefined ? { hashes: [before, yield* hashOf(copy)] } : { problem };
}

/** Runs `upgrade` on another copy, to learn which missing fields it reads. `failure` is the problem of the plain run. */
function* missingProblem(
  trial: Trial,
  unstored: readonly Default[],
  failure: string | undefined,
): Generator<TrialStep, string | undefined> {
  const copy = yield* copying(copyOf(trial.latest?.() ?? trial));
  const endWatch = watchMissing(copy.state, unstored);
  const hasFailed = (yield* run(trial, copy)) !== undefined;
  const missing = endWatch();
  const read = new Set(missing.map(pathText));
  const missed = read.size === 0 ? [] : unstored.filter(([, path]) => read.has(pathText(path)));
  if (failure !== undefined) return missed.length > 0 ? `${failure.replace(/\.?$/u, '.')} ${skippedText(missed)}` : failure;
  // The watch has changed some prototypes, which `upgrade` may insist on.
  if (hasFailed) return undefined;
  if (missed.length > 0 && (yield* dependsOn(trial, missed))) return skippedText(missed);
  return trial.judgeMissing && (yield* trial.judgeMissing(missing, copy.state));
}

function* copying<Result>(steps: Steps<Result>): Generator<TrialStep, Result> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    yield 'copying';
  }
}

function* copyOf({ state, treeKeys }: Pick<Upgrade, 'state' | 'treeKeys'>): Steps<Copy> {
  const made: object[] = [];
  if (treeKeys === undefined) return { state: yield* copyExactly(state, made), made, keysOf: Object.keys };
  const listed = new Map<object, readonly string[]>();
  const tree = yield* copyAsTree(state, treeKeys, { made, listed });
  return { state: tree.state, made, keysOf: (object) => listed.get(object) ?? Object.keys(object) };
}

function* hashOf({ state, keysOf }: Copy): Steps<number> {
  const step = plainHash(state, { ...directStore, keys: keysOf });
  for (let steps = 1; ; steps++) {
    const hash = step();
    if (hash !== undefined) return hash;
    if (steps % hashStepsPerTurn === 0) yield;
  }
}

/** Runs the steps of `upgrade` on a copy, and returns their problem. */
function* run({ definition, from, to }: Trial, copy: Copy): Steps<string | undefined> {
  let problem: string | undefined;
  for (let version = from + 1; version <= to && problem === undefined; version++) {
    if (isWorthATurn(version, to)) yield;
    let result: unknown;
    try {
      result = definition.upgrade?.(copy.state, version);
    } catch (error) {
      problem = `upgrade(state, ${version}) threw ${textOf(error)}`;
    }
    if (isContainer(result) && result !== copy.state) problem = yield* returnProblem(result, copy, version);
  }
  copy.keysOf = rememberingKeys();
  yield;
  return problem;
}

/** An arrow function returns its last value by accident, such as what it has assigned or removed. That is no new state. */
function* returnProblem(result: object, { state, made }: Copy, version: number): Steps<string | undefined> {
  if (isPromise(result)) {
    // The refusal reports this function. Unhandled, its rejection would end the process.
    result.then(undefined, () => undefined);
    return `upgrade(state, ${version}) returned a promise, but must be synchronous.`;
  }
  if (Array.isArray(result) !== Array.isArray(state) || made.includes(result)) return undefined;
  yield;
  if ((yield* pathOf(result, state, Object.keys)) !== undefined) return undefined;
  return `upgrade(state, ${version}) returned a new state, but must change the state in place and return nothing.`;
}

function* resultProblem(trial: Trial, { state, made, keysOf }: Copy): Steps<string | undefined> {
  const objects = new Set<object>();
  const problem = yield* problemInSteps(state, keysOf, objects);
  // Only commands can have left an invalid value, for which `upgrade` is not to blame.
  const isOld =
    problem !== undefined && trial.treeKeys === undefined && problem === (yield* problemInSteps(trial.state, Object.keys));
  if (problem !== undefined && !isOld) return `after upgrade, ${problem}, which a snapshot cannot hold.`;
  const shared = trial.definition.runsOnLeader === true ? undefined : yield* sharedObject(trial.definition, objects, made);
  if (shared === undefined) return undefined;
  return (
    `upgrade puts an object of the program into the state, at ${(yield* pathOf(shared, state, keysOf)) ?? 'state'}. Commands would change ` +
    'that object, which all groups and later upgrades share. Assign a copy instead, such as structuredClone(object).'
  );
}

/** True if `upgrade` gives another result on data that has these fields, as it would if a deploy had stored them before. */
function* dependsOn(trial: Trial, missed: readonly Default[]): Generator<TrialStep, boolean> {
  const latest = trial.latest?.() ?? trial;
  const without = yield* copying(copyOf(latest));
  const given = yield* copyOf({ state: without.state, treeKeys: latest.treeKeys && without.keysOf });
  addHidden(given.state, missed);
  for (const copy of [without, given]) yield* run(trial, copy);
  return (yield* hashOf(without)) !== (yield* hashOf(given));
}

function skippedText(missed: readonly Default[]): string {
  const field = at(missed, 0);
  return (
    `upgrade reads ${pathText(field[1])}, which this data lacks, perhaps because a deploy was skipped or the backup is older. ` +
    `First deploy the program that added the field, or begin that step with ${assignmentOf(field, '??=')}.`
  );
}
