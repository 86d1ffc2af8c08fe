import { at } from '@quorate/interface';
import { isPromise } from '@quorate/runtime/internal';
import type { TrialResult, TrialStep, UpgradeRoom } from '@quorate/replica/internal';
import { stateWeight } from '../memory/plain-size.ts';
import { directStore, isContainer } from '../mutations/patches/store.ts';
import { type Path, pathText } from '../mutations/patches/writes.ts';
import { ObjectSet } from '../object-set.ts';
import { plainHash } from '../plain-hash.ts';
import { textOf } from '../plain-values.ts';
import type { Default } from '../shape/fields.ts';
import { assignmentOf } from '../shape/lost-fields.ts';
import type { StateDefinition } from '../state-definition.ts';
import { copyAsTree, copyExactly } from './copies.ts';
import { type Extent, extentOf, oversizedPart } from './extent.ts';
import { addHidden, watchMissing } from './missed-fields.ts';
import { minSampled, sampleOf } from './samples.ts';
import { pathOf, problemInSteps } from './searches.ts';
import { sharedObject } from './shared-objects.ts';
import { isWorthATurn, type Upgrade } from './upgraded-tree.ts';
import { type KeysOf, rememberingKeys, type Steps } from './walk.ts';

export interface Trial extends Upgrade {
  readonly definition: Upgrade['definition'] & Partial<Pick<StateDefinition<object, never, unknown>, 'initial' | 'runsOnLeader'>>;
  /** Returns the state as it is by now. Default: `state`. */
  readonly latest?: () => Pick<Upgrade, 'state' | 'treeKeys'>;
  /** Default: any result fits into memory. */
  readonly room?: UpgradeRoom | undefined;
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
/** Each sample is this many times as large as the last. The heap has room for so many times a state that is within its limit. */
const sampleFactor = 4;
const uncopied = 'the state cannot be copied';
const moreHeap = 'a larger heap (NODE_OPTIONS=--max-old-space-size=MIB) or more memory';
const noRoom = `this process has too little memory left for the copies that an upgrade needs. Delete data, or restart it with ${moreHeap}.`;

/** Upgrades a copy of a state, in steps. The state must not change after a step that yields `copying`. */
export function* tryUpgrade(trial: Trial, isWatched = true): Generator<TrialStep, TrialResult> {
  const { definition, from, to, unstored, obstacle } = trial;
  if (definition.upgrade === undefined || from >= to) return {};
  if (obstacle !== undefined) return { problem: obstacle };
  const { forbidsCopy = false, ...result } = yield* plainRun(trial);
  // After a failure, the watch may find the reason.
  const needsWatch = result.problem === undefined ? isWatched : !forbidsCopy;
  if (unstored === undefined || !needsWatch) return result;
  const problem = yield* missingProblem(trial, unstored, result.problem);
  return problem === undefined ? result : { problem };
}

/** Runs `upgrade` on the same ordinary objects as the activation will. After a problem that `forbidsCopy`, no further copy may be tried. */
function* plainRun(trial: Trial): Generator<TrialStep, TrialResult & { readonly forbidsCopy?: boolean }> {
  const { room } = trial;
  if (room?.canAllocate(room.usedBytes) === false) return { problem: `${uncopied}: ${noRoom}`, forbidsCopy: true };
  let copy: Copy;
  try {
    copy = yield* copying(copyOf(trial));
  } catch (error) {
    return { problem: `${uncopied}: ${textOf(error)}`, forbidsCopy: true };
  }
  const [before, extent] = [yield* hashOf(copy), yield* extentOf(copy.state, copy.keysOf)];
  const unfit = yield* sampleProblem(trial, copy, extent);
  if (unfit !== undefined) return { problem: unfit, forbidsCopy: true };
  const failure = yield* run(trial, copy);
  if (failure !== undefined) return { problem: failure };
  // The activation holds the result twice.
  const fit = yield* fitOf(trial, copy, extent, 1);
  if (fit.problem !== undefined) return { problem: fit.problem, forbidsCopy: true };
  const problem = yield* resultProblem(trial, copy);
  if (problem !== undefined) return { problem };
  room?.reserve(stateWeight * Math.max(fit.bytes - extent.bytes, 0));
  return { hashes: [before, yield* hashOf(copy)] };
}

/**
 * Runs `upgrade` on ever larger samples of the state. Nothing can interrupt that function, so a result that would exhaust the heap must show
 * on a part that does not. Any other failure proves nothing, because `upgrade` may rely on what a sample lacks.
 */
function* sampleProblem(trial: Trial, whole: Copy, extent: Extent): Steps<string | undefined> {
  let stride = 1;
  while (trial.room !== undefined && stride * sampleFactor * minSampled <= extent.values) stride *= sampleFactor;
  for (; stride > 1; stride /= sampleFactor) {
    const { state, values } = yield* sampleOf(whole.state, whole.keysOf, stride);
    // The state has no large objects or lists to thin out.
    if (values > extent.values / 2) break;
    const sample: Copy = { state, made: [], keysOf: Object.keys };
    yield* run(trial, sample);
    const { problem } = yield* fitOf(trial, sample, extent, sampleFactor - 1);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Measures what `upgrade` has made. The process must have room for so many `moreCopies` of it. A full state may keep its size. */
function* fitOf(
  { room }: Trial,
  { state, keysOf }: Copy,
  before: Extent,
  moreCopies: number,
): Steps<{ bytes: number; problem: string | undefined }> {
  const maxBytes = Math.max((room?.maxBytes ?? Infinity) / stateWeight, before.bytes);
  const after = yield* extentOf(state, keysOf, maxBytes);
  let problem = oversizedPart(before, after);
  if (room !== undefined && after.bytes > maxBytes) {
    const limit =
      maxBytes > before.bytes
        ? `the memory of ${room.name} allows this state`
        : `the state has now, which fill the memory of ${room.name}`;
    problem ??= `it needs more than the ${stateWeight * maxBytes} bytes that ${limit}. Let upgrade add less, delete data and wait up to 5 minutes for the next trial, or restart ${room.name} with ${moreHeap}.`;
  } else if (room?.canAllocate(moreCopies * after.bytes) === false) problem ??= noRoom;
  return { bytes: after.bytes, problem: problem && `the result of upgrade does not fit: ${problem}` };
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
  if (treeKeys === undefined) return { state: yield* copyExactly(state, made), made, keysOf: rememberingKeys() };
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
  const objects = new ObjectSet();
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
