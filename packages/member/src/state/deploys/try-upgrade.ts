import { isPromise } from '@quorate/interface/internal';
import type { TrialResult } from '@quorate/replica/internal';
import { isPlain, plainProblem } from '../plain-data.ts';
import { plainHash } from '../plain-hash.ts';
import { textOf } from '../plain-values.ts';
import type { StateDefinition } from '../state-definition.ts';

export interface Upgrade<State extends object> {
  readonly definition: Pick<StateDefinition<State, never, unknown>, 'upgrade'>;
  readonly state: State;
  readonly from: number;
  readonly to: number;
}

const stepsPerTurn = 32;

/** Upgrades a copy of a state. It yields after each walk of the state, so that heartbeats go out. */
export function* tryUpgrade<State extends object>(upgrade: Upgrade<State>): Generator<undefined, TrialResult> {
  const { definition, state, from, to } = upgrade;
  if (definition.upgrade === undefined || from >= to) return {};
  const copies = new Map<object, object>();
  let copy: State;
  try {
    copy = copyOf(state, copies);
  } catch (error) {
    return { problem: `the state cannot be copied: ${textOf(error)}` };
  }
  const before = yield* hashOf(copy);
  const problem = yield* problemOf(upgrade, copy, copies);
  return problem === undefined ? { hashes: [before, yield* hashOf(copy)] } : { problem };
}

function* hashOf(state: object): Generator<undefined, number> {
  const step = plainHash(state);
  for (let steps = 1; ; steps++) {
    const hash = step();
    if (hash !== undefined) return hash;
    if (steps % stepsPerTurn === 0) yield;
  }
}

function* problemOf<State extends object>(
  { definition, state, from, to }: Upgrade<State>,
  copy: State,
  copies: ReadonlyMap<object, object>,
): Generator<undefined, string | undefined> {
  for (let version = from + 1; version <= to; version++) {
    yield;
    try {
      const result: unknown = definition.upgrade?.(copy, version);
      if (isPromise(result)) {
        // The refusal below reports this function. Unhandled, its rejection would end the process.
        result.then(undefined, () => undefined);
        return `upgrade(state, ${version}) returned a promise, but must be synchronous.`;
      }
      if (isNewState(result, copy, copies))
        return `upgrade(state, ${version}) returned a new state, but must change the state in place and return nothing.`;
    } catch (error) {
      return `upgrade(state, ${version}) threw ${textOf(error)}`;
    }
  }
  yield;
  const problem = plainProblem(copy, 'state');
  const isNew = problem !== undefined && problem !== plainProblem(state, 'state');
  return isNew ? `after upgrade, ${problem}, which a snapshot cannot hold.` : undefined;
}

/** An arrow function returns its last value by accident, such as what it has assigned or removed. That is no new state. */
function isNewState(result: unknown, state: object, copies: ReadonlyMap<object, object>): boolean {
  if (typeof result !== 'object' || result === null || Array.isArray(result) !== Array.isArray(state)) return false;
  const known = new Set([state, ...copies.values()]);
  // The iteration of a set also visits what is added meanwhile.
  for (const object of known) {
    if (object === result) return false;
    for (const value of Object.values(object) as unknown[]) if (typeof value === 'object' && value !== null) known.add(value);
  }
  return true;
}

/** Unlike `structuredClone`, this keeps what `upgrade` may fail on: a missing prototype, or that an object is frozen. */
function copyOf<T>(value: T, copies: Map<object, object>): T {
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value) as T;
  if (!isPlain(value)) return structuredClone(value);
  const copy = (Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value) as object | null)) as T & object;
  copies.set(value, copy);
  if (Array.isArray(value)) for (const item of value as unknown[]) (copy as unknown[]).push(copyOf(item, copies));
  else for (const key in value) (copy as T)[key] = copyOf(value[key], copies);
  return Object.isFrozen(value) ? Object.freeze(copy) : copy;
}
