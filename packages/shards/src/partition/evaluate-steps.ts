import { encodeText } from '@quorate/interface';
import type { Stamp } from '@quorate/interface';
import type { Work } from '../format/commands.ts';
import type { KeyStep, StepResult, StoredRecord } from '../format/fields.ts';
import type { Obstacle, Reply, StepFailure } from '../format/replies.ts';
import { maxRecordBytes, maxResultBytes, maxWrittenBytes } from '../limits.ts';
import { sizeOf } from './partition-state.ts';
import type { PartitionState, Write } from './partition-state.ts';
import type { RecordChange, RecordFunction } from './record-function.ts';

/** What steps would do. */
export interface Evaluation {
  readonly is: 'evaluated';
  readonly writes: readonly Write[];
  readonly results: readonly StepResult[];
}

type Failure = Pick<StepFailure, 'cause' | 'bytes'>;

/** Runs steps on different keys without changing the state. Returns what they would do, or why they must not. */
export function evaluateSteps(
  state: PartitionState,
  kind: RecordFunction,
  { steps, mayGrow }: Work,
  { stamp, isLocking }: { readonly stamp: Stamp; readonly isLocking: boolean },
): Evaluation | Reply {
  const obstacle = obstacleOf(state, steps, isLocking);
  if (obstacle !== undefined) return obstacle;
  const writes: Write[] = [];
  const results: StepResult[] = [];
  const failures: StepFailure[] = [];
  let [growth, writtenBytes, resultBytes] = [0, 0, 0];
  for (const [i, step] of steps.entries()) {
    const { key } = step;
    const stored = state.records.get(key);
    const version = stored?.version ?? 0;
    const change = evaluate(kind, step, stored, stamp);
    if ('cause' in change) failures.push({ step: i, version, ...change });
    else {
      // Deleting an absent record changes nothing, so it must not disturb the readers of other absent keys.
      const record = change.record === null && stored === undefined ? undefined : change.record;
      writes.push({ key, record });
      results.push({ version, bytes: change.reply });
      if (record !== undefined) growth += sizeOf(key, record) - sizeOf(key, stored?.bytes);
      writtenBytes += record?.length ?? 0;
    }
    resultBytes += ('cause' in change ? change.bytes : change.reply)?.length ?? 0;
    if (writtenBytes > maxWrittenBytes || resultBytes > maxResultBytes) return { is: 'too-large' };
  }
  if (failures.length > 0) return { is: 'failed', failures };
  return growth > 0 && !mayGrow ? { is: 'full' } : { is: 'evaluated', writes, results };
}

/** Prefers a key that has moved to one that is blocked, because waiting would not help then. */
function obstacleOf(state: PartitionState, steps: readonly KeyStep[], isLocking: boolean): Obstacle | undefined {
  let blocked: Obstacle | undefined;
  for (const { key } of steps) {
    const obstacle = state.obstacle(key, isLocking ? 'lock' : 'write');
    if (obstacle !== undefined && obstacle.is !== 'blocked') return obstacle;
    blocked ??= obstacle;
  }
  return blocked;
}

function evaluate(kind: RecordFunction, step: KeyStep, stored: StoredRecord | undefined, stamp: Stamp): RecordChange | Failure {
  const { key, ifVersion, command } = step;
  if (ifVersion !== undefined && ifVersion !== (stored?.version ?? 0)) return { cause: 'version', bytes: undefined };
  if (command === undefined) return { reply: stored?.bytes };
  try {
    const change = kind.apply(stored?.bytes, command, key, stamp);
    if (change.refusal !== undefined) return { cause: 'refused', bytes: change.refusal };
    const bytes = change.record?.length ?? 0;
    return bytes > maxRecordBytes ? { cause: 'too-large', bytes: encodeText(String(bytes)) } : change;
  } catch (error) {
    // Whether the stack overflows depends on the replica, so going on would let their states diverge.
    if (error instanceof RangeError && error.message.includes('call stack')) throw error;
    return { cause: 'threw', bytes: encodeText(String(error)) };
  }
}
