import { argumentError, at, checkOptionNames, ConsensusError, decodeText, describeValue } from '@quorate/interface';
import { untilOf } from '@quorate/groups/internal';
import type { SpaceId, Until } from '@quorate/groups/assembly';
import { defaultReplicaLimits } from '@quorate/replica';
import { toPromise } from '@quorate/replica/internal';
import type { CallOptions } from '@quorate/replica';
import { callOptionNames } from '@quorate/runtime/internal';
import { notApplied } from '../errors.ts';
import type { StepResult } from '../format/fields.ts';
import type { StepFailure } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import { maxRecordBytes, maxSteps } from '../limits.ts';
import type { Shards } from '../start-shards.ts';
import type { SpaceStep, TransactionOutcome } from '../transactions/transaction.ts';
import type { Encoding } from './encodings.ts';

declare const resultType: unique symbol;

/** One step of a transaction, from `space.step` or `space.key`. It may be used more than once, at the node that made it. */
export interface Step<Result = unknown> {
  readonly [resultType]: Result;
}

/** The results of a list of steps, in their order. */
export type ResultsOf<Steps extends readonly Step[]> = { -readonly [I in keyof Steps]: Steps[I][typeof resultType] };

/** A record as it was read. */
export interface Versioned<Value> {
  /** Undefined if there is no record. */
  readonly record: Value | undefined;
  /** 0 if there is no record. Otherwise it is higher than every earlier version of this key. */
  readonly version: number;
}

/** A step that has cancelled its transaction. */
export interface Refusal {
  /** The position of the step in the call. */
  readonly step: number;
  /** `version` if the record does not have the version in `ifVersion`, and `refused` if the record function has refused the command. */
  readonly cause: 'version' | 'refused';
  /** What the record function gave as `refuse`. */
  readonly reason: unknown;
  /** The version that the step found, or 0 if there was no record. */
  readonly version: number;
}

/** The error `E_REFUSED`, with every step that has cancelled the call. Nothing was changed. */
export interface RefusedError extends ConsensusError {
  readonly code: 'E_REFUSED';
  readonly refusals: readonly [Refusal, ...Refusal[]];
}

/** True if the error says that a record function has refused a command, or a record did not have the demanded version. */
export function isRefused(error: unknown): error is RefusedError {
  return error instanceof ConsensusError && error.code === 'E_REFUSED';
}

/** A space, as its steps know it. */
export interface StepOwner {
  readonly shards: Shards;
  readonly id: SpaceId;
  readonly name: string;
  readonly encoding: Encoding;
}

/** What a {@link Step} is. */
export class BoundStep implements SpaceStep {
  readonly owner: StepOwner;
  readonly space: SpaceId;
  readonly key: Key;
  readonly command: Uint8Array | undefined;
  readonly ifVersion: number | undefined;

  constructor(owner: StepOwner, key: unknown, command: Uint8Array | undefined, ifVersion: number | undefined) {
    if (ifVersion !== undefined && !(Number.isSafeInteger(ifVersion) && ifVersion >= 0))
      throw argumentError(
        `ifVersion must be the version from a read, or 0 for no record, got ${typeof ifVersion === 'number' ? ifVersion : describeValue(ifVersion)}.`,
      );
    this.owner = owner;
    this.space = owner.id;
    this.key = owner.encoding.encodeKey(key, 'the key');
    this.command = command;
    this.ifVersion = ifVersion;
  }

  decode({ version, bytes }: StepResult): unknown {
    const value = this.owner.encoding.decodeValue(bytes);
    return this.command === undefined ? { record: value, version } : value;
  }

  /** Names the key for an error message. */
  describe(): string {
    const key = this.owner.encoding.decodeKey(this.key);
    const what = typeof key === 'string' ? `the key ${JSON.stringify(key.slice(0, 100))}` : 'a key';
    return `${what} of ${JSON.stringify(this.owner.name)}`;
  }
}

/** Returns how long a call for records may take. */
export function recordUntil({ node }: Shards, options: CallOptions | undefined): Until {
  return untilOf(node, options, defaultReplicaLimits.requestTimeoutMs);
}

/** Runs steps that have been checked as one transaction. */
export async function runSteps(
  shards: Shards,
  steps: readonly BoundStep[],
  options: CallOptions | undefined,
): Promise<unknown[]> {
  const outcome = await toPromise<TransactionOutcome>(
    (done) => shards.records.transact(steps, recordUntil(shards, options), done),
    true,
    options,
  );
  if ('failures' in outcome) throw errorOf(steps, outcome.failures);
  return outcome.results.map((result, i) => at(steps, i).decode(result));
}

export async function transact(shards: Shards, given: unknown, options: CallOptions | undefined): Promise<unknown[]> {
  checkOptionNames('transact', options, callOptionNames);
  const steps = checkSteps(shards, given);
  return steps.length === 0 ? [] : runSteps(shards, steps, options);
}

export async function readTogether(shards: Shards, given: unknown, options: CallOptions | undefined): Promise<unknown[]> {
  checkOptionNames('readTogether', options, callOptionNames);
  const steps = checkSteps(shards, given);
  if (steps.some(({ command, ifVersion }) => command !== undefined || ifVersion !== undefined))
    throw argumentError('readTogether takes only space.key(…) without ifVersion. Pass other steps to transact.');
  if (steps.length === 0) return [];
  const results = await toPromise<readonly StepResult[]>(
    (done) => shards.records.readTogether(steps, recordUntil(shards, options), done),
    false,
    options,
  );
  return results.map((result, i) => at(steps, i).decode(result));
}

function checkSteps(shards: Shards, given: unknown): readonly BoundStep[] {
  if (!Array.isArray(given)) throw argumentError(`the steps must be an array, got ${describeValue(given)}.`);
  if (given.length > maxSteps)
    throw notApplied('E_TOO_LARGE', `the call has ${given.length} steps, but the limit is ${maxSteps}. Split it.`);
  const keys = given.length > 1 ? new Set<string>() : undefined;
  return Array.from(given, (step: unknown, i) => {
    if (!(step instanceof BoundStep))
      throw argumentError(`step ${i} must come from space.step or space.key, got ${describeValue(step)}.`);
    if (step.owner.shards !== shards)
      throw argumentError(`step ${i} is from another node's handle. Call openSpace at this node, and use that.`);
    if (keys?.add(`${step.space}/${step.key}`).size === i)
      throw argumentError(`two steps have ${step.describe()}. Join them into one command.`);
    return step;
  });
}

function errorOf(steps: readonly BoundStep[], failures: readonly StepFailure[]): ConsensusError {
  const refusals: Refusal[] = [];
  for (const { step, cause, version, bytes } of failures) {
    const bound = at(steps, step);
    const text = (): string => decodeText(bytes ?? new Uint8Array(0))?.replace(/\.$/u, '') ?? '';
    if (cause === 'threw') return notApplied('E_STATE_MACHINE', `the record function failed for ${bound.describe()}: ${text()}.`);
    if (cause === 'too-large')
      return notApplied(
        'E_TOO_LARGE',
        `the record for ${bound.describe()} would have ${text()} bytes, but the limit is ${maxRecordBytes}. Spread it over several keys.`,
      );
    refusals.push({ step, cause, reason: bound.owner.encoding.decodeValue(bytes), version });
  }
  const { step, cause, reason, version } = at(refusals, 0);
  const first = at(steps, step);
  const why = typeof reason === 'string' ? `: ${reason.slice(0, 200).replace(/\.$/u, '')}` : '';
  const text =
    cause === 'version'
      ? `${first.describe()} has the version ${version}, not ${first.ifVersion}. Nothing was changed.`
      : `the command for ${first.describe()} was refused${why}.`;
  return Object.assign(notApplied('E_REFUSED', text), { refusals });
}
