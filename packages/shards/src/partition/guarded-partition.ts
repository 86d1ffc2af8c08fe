import { isUrgentKey } from '@quorate/groups/internal';
import type { ApplySink, MemoryUse, Stamp, StateMachine } from '@quorate/interface';
import { tryWithLessStack } from '@quorate/member/internal';
import { decodeLogEntry, endsTransaction } from '../format/commands.ts';
import type { LogEntry } from '../format/commands.ts';
import type { Key } from '../keys.ts';
import { maxWrittenBytes, recordHeapBytes } from '../limits.ts';
import { evaluateSteps } from './evaluate-steps.ts';
import { PartitionMachine } from './partition-machine.ts';
import type { RecordFunction } from './record-function.ts';

/** A partition with the checks that its leader makes before it proposes a command. None of them changes the replicated state. */
export class GuardedPartition extends PartitionMachine {
  readonly prepare?: NonNullable<StateMachine['prepare']>;
  /** What the commands in flight are expected to write, oldest first. Two of them may overflow the stack only together. */
  private readonly expected = new Map<Key, { readonly record: Uint8Array | undefined; readonly clusterMs: number }>();
  private appliedMs = 0;
  /** The stamp of the last command that was tried, and how many commands in flight have it. */
  private newestMs = 0;
  private newestCount = 0;

  constructor(recordFunction: RecordFunction, triesCommands: boolean) {
    super(recordFunction);
    Object.assign(this, { [isUrgentKey]: endsTransaction });
    if (triesCommands) this.prepare = (entry, stamp) => this.tryCommand(entry, { ordinal: 0, index: 0, ...stamp });
  }

  protected override applyEntry(entry: LogEntry, stamp: Stamp, out: ApplySink): void {
    super.applyEntry(entry, stamp, out);
    const { expected, state } = this;
    const isDrained = stamp.clusterMs >= this.newestMs && --this.newestCount <= 0;
    if (expected.size === 0 || (!isDrained && stamp.clusterMs === this.appliedMs)) return;
    this.appliedMs = stamp.clusterMs;
    // Stamps rise along the log, so an earlier command has been applied or lost by now. A locked key still waits for its commit.
    for (const [key, { clusterMs }] of expected) {
      if (clusterMs >= stamp.clusterMs && !isDrained) break;
      if (state.locks.get(key) !== true) expected.delete(key);
    }
  }

  memoryUse(): MemoryUse {
    return this.useInMemory();
  }

  /** The memory that the records need on a node without an engine. */
  useInMemory(): MemoryUse {
    const { records, keyBytes, storedBytes } = this.state;
    const overhead = recordHeapBytes * records.size;
    return { heapBytes: overhead + keyBytes, totalBytes: overhead + storedBytes };
  }

  /** Only steps are ever refused. A transaction or a handover that has begun must be able to end. */
  grows(entry: Uint8Array, stamp: Stamp): boolean {
    const { command } = decodeLogEntry(entry);
    if (!('steps' in command) || !command.mayGrow) return false;
    return evaluateSteps(this.state, this.kind, { ...command, mayGrow: false }, stamp).is === 'full';
  }

  /** Throws if a step would overflow the stack, and so stop every replica. */
  private tryCommand(entry: Uint8Array, stamp: Stamp): Uint8Array {
    const { command: work } = decodeLogEntry(entry);
    const { expected, state, kind } = this;
    const writes = new Map<Key, Uint8Array | undefined>();
    let writtenBytes = 0;
    /** What the earlier steps of a batch have made of the stored record. */
    const batch = 'steps' in work && work.isBatch === true ? new Map<Key, Uint8Array | undefined>() : undefined;
    for (const { key, command } of 'steps' in work ? work.steps : []) {
      if (command === undefined) continue;
      const tryOn = (record: Uint8Array | undefined): Uint8Array | null | undefined =>
        tryWithLessStack(command.length + (record?.length ?? 0), () => kind.apply(record, command, key, stamp, state).record);
      const stored = batch?.has(key) === true ? batch.get(key) : state.records.get(key)?.bytes;
      const ahead = expected.get(key);
      // The commands ahead may yet fail, so this one must be safe with and without them.
      let record = tryOn(stored);
      if (record !== undefined) batch?.set(key, record ?? undefined);
      if (ahead !== undefined) record = tryOn(writes.has(key) ? writes.get(key) : ahead.record);
      writtenBytes += record?.length ?? 0;
      if (record !== undefined && writtenBytes <= maxWrittenBytes) writes.set(key, record ?? undefined);
    }
    for (const [key, record] of writes) {
      expected.delete(key);
      expected.set(key, { record, clusterMs: stamp.clusterMs });
    }
    this.newestCount = stamp.clusterMs === this.newestMs ? this.newestCount + 1 : 1;
    this.newestMs = stamp.clusterMs;
    return entry;
  }
}
