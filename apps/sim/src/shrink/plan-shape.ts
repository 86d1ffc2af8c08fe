import { isRecord } from '@quorate/runtime/internal';
import { faultKinds } from '@quorate/simulator';
import { referencePlan } from '@quorate/simulator/internal';
import type { NodeAction, Plan } from '@quorate/simulator';
import { parseKind } from '../lifecycle/lifecycle-plan.ts';
import { defaultNodes, isNodeActionKind } from './node-actions.ts';

/** The optional fields of a plan. */
const optionalFields: Readonly<Record<OptionalKey<Plan>, true>> = {
  calls: true,
  distancesMs: true,
  engines: true,
  lifecycle: true,
  nodeActions: true,
  nodes: true,
  nodeShare: true,
  program: true,
  quiesce: true,
  scrubIntervalMs: true,
  spares: true,
};

const windows = { heldFiles: 0 };
const plainProgram = { releases: [], hasLeaderTask: false, memoryLimitBytes: 0 };
const slowCalls = { atMs: 0, forMs: 0, callMs: 0 };
const firstRelease = { fromMs: 0, version: 1, hasCommands: false };
const unedited = { edits: [], initialVersion: 1 };

type OptionalKey<T> = { [K in keyof T]-?: undefined extends T[K] ? K : never }[keyof T];

/**
 * Validates a parsed JSON value as a plan, or returns what is wrong with it. Missing fields get the values of a plan without
 * faults. `unknown` lists the fields that this version does not know.
 */
export function shapedPlan(
  value: unknown,
): { readonly plan: Plan; readonly unknown: readonly string[] } | { readonly problem: string } {
  if (!isRecord(value)) return { problem: 'plan must be an object' };
  const { seed, chaosMs } = value;
  for (const [name, number] of Object.entries({ seed, chaosMs }))
    if (typeof number !== 'number') return { problem: `plan.${name} is ${JSON.stringify(number)}, but must be a number` };
  const defaults = referencePlan(Number(seed), Number(chaosMs));
  const plan = withCompleteProgram(completed(defaults, value) as Plan);
  const problem =
    differenceOf(defaults, plan, 'plan') ??
    actionsProblem(plan.actions) ??
    callsProblem(plan.calls) ??
    quiesceProblem(plan.quiesce) ??
    enginesProblem(plan.engines) ??
    programProblem(plan.program) ??
    differenceOf(0, plan.scrubIntervalMs ?? 0, 'plan.scrubIntervalMs') ??
    (plan.disk.windows === undefined ? undefined : differenceOf(windows, plan.disk.windows, 'plan.disk.windows')) ??
    lifecycleProblem(plan) ??
    nodesProblem(plan);
  if (problem !== undefined) return { problem };
  const known = { ...defaults, ...optionalFields, disk: { ...defaults.disk, windows }, program: { ...plainProgram, slowCalls } };
  const ofReleases = plan.program?.releases.flatMap((each, i) =>
    unknownFields({ ...firstRelease, ...unedited }, each, `plan.program.releases[${i}]`),
  );
  return { plan, unknown: [...unknownFields(known, value, 'plan'), ...(ofReleases ?? [])] };
}

/** Returns the value with defaults for its missing fields. */
function completed(defaults: unknown, got: unknown): unknown {
  if (got === undefined) return defaults;
  if (!isRecord(defaults) || !isRecord(got)) return got;
  const known = Object.entries(defaults).map(([name, value]) => [name, completed(value, got[name])] as const);
  return { ...got, ...Object.fromEntries(known) };
}

/**
 * Returns the paths of the fields that the defaults lack. `limits` is skipped, because its fields are optional and defined by the
 * replica.
 */
function unknownFields(defaults: object, got: object, path: string): readonly string[] {
  return Object.entries(got).flatMap(([name, value]) => {
    if (!Object.hasOwn(defaults, name)) return [`${path}.${name}`];
    const like = (defaults as Readonly<Record<string, unknown>>)[name];
    return name !== 'limits' && isRecord(like) && isRecord(value) ? unknownFields(like, value, `${path}.${name}`) : [];
  });
}

/** Describes the first field whose type differs from that of the default. */
export function differenceOf(like: unknown, got: unknown, path: string): string | undefined {
  if (Array.isArray(like)) return Array.isArray(got) ? undefined : `${path} must be an array`;
  if (!isRecord(like))
    return typeof got === typeof like ? undefined : `${path} is ${JSON.stringify(got)}, but must be a ${typeof like}`;
  if (!isRecord(got)) return `${path} must be an object`;
  for (const [name, value] of Object.entries(like)) {
    const found = differenceOf(value, got[name], `${path}.${name}`);
    if (found !== undefined) return found;
  }
  return undefined;
}

function quiesceProblem(quiesce: Plan['quiesce']): string | undefined {
  if (quiesce === undefined) return undefined;
  const lease = quiesce?.lease === undefined ? {} : { lease: { durationMs: 0, maxDrift: 0 } };
  return differenceOf({ afterMs: 0, ...lease }, quiesce, 'plan.quiesce');
}

function enginesProblem(engines: Plan['engines']): string | undefined {
  const like = { fromIncarnation: [], delayMs: 0, capacity: 0, failureRate: 0, wrongDataRate: 0 };
  return engines === undefined ? undefined : differenceOf(like, engines, 'plan.engines');
}

function withCompleteProgram(plan: Plan): Plan {
  if (!isRecord(plan.program)) return plan;
  const program = { ...plainProgram, ...plan.program };
  const releases = Array.isArray(program.releases)
    ? program.releases.map((each) => completed(firstRelease, each))
    : program.releases;
  return { ...plan, program: { ...program, releases } } as Plan;
}

function programProblem(program: Plan['program'] = plainProgram): string | undefined {
  const releaseProblem = (release: typeof firstRelease, path: string): string | undefined =>
    differenceOf(firstRelease, release, path) ??
    differenceOf(unedited, { ...unedited, ...release }, path) ??
    ([1, 2].includes(release.version) ? undefined : `${path}.version is ${release.version}, but must be 1 or 2`);
  return (
    differenceOf(plainProgram, program, 'plan.program') ??
    differenceOf(slowCalls, program.slowCalls ?? slowCalls, 'plan.program.slowCalls') ??
    program.releases.map((each, i) => releaseProblem(each, `plan.program.releases[${i}]`)).find(Boolean)
  );
}

function lifecycleProblem({ lifecycle, voters, spares = 0 }: Plan): string | undefined {
  if (lifecycle === undefined) return undefined;
  const like = { founding: '', hasStandby: false, repairsWiped: false, limitsRepairs: false, sparesQuorum: false };
  const problem = differenceOf(like, lifecycle, 'plan.lifecycle');
  if (problem !== undefined) return problem;
  if (!['listed', 'joined', 'one-absent'].includes(lifecycle.founding))
    return `plan.lifecycle.founding is ${JSON.stringify(lifecycle.founding)}, but must be listed, joined or one-absent`;
  return voters >= 3 && spares >= 1 ? undefined : 'plan.lifecycle needs at least 3 voters and 1 spare';
}

function callsProblem(calls: unknown = []): string | undefined {
  if (!Array.isArray(calls)) return 'plan.calls must be an array';
  const isCount = (value: unknown): boolean => Number.isInteger(value) && Number(value) >= 0;
  const i = calls.findIndex((call) => !isRecord(call) || ![call['id'], call['atMs'], call['client']].every(isCount));
  return i < 0 ? undefined : `plan.calls[${i}] must have the whole numbers id, atMs and client`;
}

function nodesProblem({ nodes = defaultNodes, nodeActions = [], lifecycle }: Plan): string | undefined {
  if (!Array.isArray(nodeActions)) return 'plan.nodeActions must be an array';
  for (const [i, action] of (nodeActions as readonly NodeAction[]).entries()) {
    const problem = differenceOf({ id: 0, atMs: 0, kind: '', forMs: 0 }, action, `plan.nodeActions[${i}]`);
    if (problem !== undefined) return problem;
    if (lifecycle === undefined ? !isNodeActionKind(action.kind) : parseKind(action.kind) === undefined)
      return `plan.nodeActions[${i}].kind is ${JSON.stringify(action.kind)}, which is not a known kind`;
  }
  return differenceOf(defaultNodes, nodes, 'plan.nodes');
}

function actionsProblem(actions: Plan['actions']): string | undefined {
  for (const [i, action] of actions.entries()) {
    if (!isRecord(action)) return `plan.actions[${i}] must be an object`;
    const { kind, slows, ...numbers } = action;
    if (!faultKinds.includes(kind))
      return `plan.actions[${i}].kind is ${JSON.stringify(kind)}, which is not a known kind of fault`;
    if (slows !== undefined && !(['member', 'role'].includes(slows) && ['stall', 'delay', 'disk-slow'].includes(kind)))
      return `plan.actions[${i}].slows must be member or role, in a fault of the kind stall, delay or disk-slow`;
    for (const name of ['atMs', 'member', 'peer', 'forMs', 'amount'] as const) {
      if (typeof numbers[name] !== 'number')
        return `plan.actions[${i}].${name} is ${JSON.stringify(numbers[name])}, but must be a number`;
    }
  }
  return undefined;
}
