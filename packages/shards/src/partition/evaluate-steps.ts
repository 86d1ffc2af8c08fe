import { describeValue, encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import { isError } from '@quorate/runtime/internal';
import { isStackOverflow } from '@quorate/member/internal';
import type { Work } from '../format/commands.ts';
import { intermediateVersion } from '../format/fields.ts';
import type { KeyStep, StepResult, StoredRecord } from '../format/fields.ts';
import type { Reply, StepFailure } from '../format/replies.ts';
import type { Key } from '../keys.ts';
import { maxRecordBytes, maxResultBytes, maxWrittenBytes } from '../limits.ts';
import { sizeOf } from './partition-state.ts';
import type { PartitionState, Write } from './partition-state.ts';
import type { RecordChange, RecordFunction } from './record-function.ts';

/** What steps would do. */
export interface Evaluation {
  readonly is: 'evaluated';
  readonly writes: readonly Write[];
  /** The record that each write would replace now. It is empty for a batch. */
  readonly found: readonly (StoredRecord | undefined)[];
  readonly results: readonly StepResult[];
  readonly generation: number;
}

type Failure = Pick<StepFailure, 'cause' | 'bytes'>;

const unversioned: Failure = { cause: 'version', bytes: undefined };

/**
 * Runs steps on free keys without changing the state. Returns what they would do, or why they must not. The keys differ, except in a batch,
 * where each step finds what the earlier ones have written.
 */
export function evaluateSteps(
  state: PartitionState,
  kind: RecordFunction,
  { steps, mayGrow, isBatch }: Work,
  stamp: Stamp,
): Evaluation | Reply {
  let writes: Write[] = [];
  let results: StepResult[] = [];
  const failures: StepFailure[] = [];
  let found: (StoredRecord | undefined)[] = [];
  let growth = 0;
  let writtenBytes = 0;
  let resultBytes = 0;
  let { generation } = state;
  const batch = isBatch === true ? new Map<Key, Write['record']>() : undefined;
  for (let i = 0; i < steps.length; i++) {
    const step = steps[i] as KeyStep;
    const { key } = step;
    const earlier = batch?.get(key);
    const current = earlier === undefined ? state.records.get(key) : undefined;
    const stored = earlier === undefined ? current : { version: intermediateVersion, bytes: earlier ?? undefined };
    const version = stored?.version ?? 0;
    let change = evaluate(kind, step, stored, stamp, state);
    // The later calls of a batch would not be held to a higher generation.
    if (batch !== undefined && !('cause' in change) && (change.generation ?? 0) > generation) change = unversioned;
    if ('cause' in change) failures.push({ step: i, version, ...change });
    else {
      // Deleting an absent record changes nothing, so it must not disturb the readers of other absent keys.
      const record = change.record === null && stored?.bytes === undefined ? undefined : change.record;
      if (batch === undefined) {
        writes = appended(writes, { key, record });
        found = appended(found, current);
      } else batch.set(key, record === undefined ? earlier : record);
      generation = Math.max(generation, change.generation ?? 0);
      results = appended(results, { version, bytes: change.reply });
      if (record !== undefined) growth += sizeOf(key, record) - sizeOf(key, stored?.bytes);
      writtenBytes += record?.length ?? 0;
    }
    resultBytes += ('cause' in change ? change.bytes : change.reply)?.length ?? 0;
    if (writtenBytes > maxWrittenBytes || resultBytes > maxResultBytes) return { is: 'too-large' };
  }
  if (failures.length > 0) return { is: 'failed', failures };
  if (batch !== undefined) for (const [key, record] of batch) writes.push({ key, record });
  return growth > 0 && !mayGrow ? { is: 'full' } : { is: 'evaluated', writes, found, results, generation };
}

/** Most lists have one item, and the first `push` would make room for seventeen. */
function appended<Item>(list: Item[], item: Item): Item[] {
  if (list.length === 0) return [item];
  list.push(item);
  return list;
}

function evaluate(
  kind: RecordFunction,
  step: KeyStep,
  stored: StepResult | undefined,
  stamp: Stamp,
  state: PartitionState,
): RecordChange | Failure {
  const { key, ifVersion, command } = step;
  if (ifVersion !== undefined && ifVersion !== (stored?.version ?? 0)) return unversioned;
  if (command === undefined) return stored?.version === intermediateVersion ? unversioned : { reply: stored?.bytes };
  try {
    const change = kind.apply(stored?.bytes, command, key, stamp, state);
    if (change.refusal !== undefined) return { cause: 'refused', bytes: change.refusal };
    const bytes = change.record?.length ?? 0;
    return bytes > maxRecordBytes ? { cause: 'too-large', bytes: encodeText(String(bytes)) } : change;
  } catch (error) {
    if (isStackOverflow(error)) throw error;
    return { cause: 'threw', bytes: encodeText(describe(error)) };
  }
}

/** `String` could throw for any other object, and so stop every replica. */
function describe(thrown: unknown): string {
  if (isError(thrown)) return `${thrown.name}: ${thrown.message}`.slice(0, 1000);
  return typeof thrown === 'string' ? thrown.slice(0, 1000) : describeValue(thrown);
}
