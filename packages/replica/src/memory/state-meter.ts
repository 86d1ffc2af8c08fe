import { isBytes } from '@quorate/interface';
import type { MemoryUse } from '@quorate/interface';
import { applicationOf } from '../deploys/application.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { GrowthWindow } from './growth-window.ts';
import { addUse, noMemory, onHeap } from './memory-use.ts';

/** The most that a byte of a snapshot is taken to count in memory. A map of short texts comes close. */
const bytesPerSnapshotByte = 16;
const chunkBytes = 65_536;
/** What an idle replica on a node counts besides its state. It is about half of its memory, which is never needed twice. */
const replicaUse = onHeap(32 * 1024);

/** The memory of one replica's state, as last measured. */
export class StateMeter {
  reported: MemoryUse = noMemory;
  /** True if the state machine does not report its use. `boundBytes` is then the most that it is charged with. */
  isUnknown = false;
  boundBytes: number;
  /** The memory that the state has in common with others. */
  shared: { readonly bytes: number } | undefined;
  /** It is kept only for a state machine that reports its use. */
  readonly window: GrowthWindow = new GrowthWindow();
  private readonly member: Pick<ReplicaContext<unknown>, 'share' | 'state'> & {
    readonly machine: Pick<ReplicaContext<unknown>['machine'], 'memoryUse' | 'snapshot' | 'contain'>;
    readonly options: Pick<ReplicaContext<unknown>['options'], 'stateMachine'>;
  };
  private snapshotBytes = 0;
  private addedBytes = 0;

  constructor(member: StateMeter['member']) {
    this.member = member;
    // With an initializer, V8 would take the field for a small integer, and discard optimised code once it is none.
    this.boundBytes = 0;
  }

  /** Notes the size of a command or a snapshot that the state machine has received. */
  add(bytes: number): void {
    this.addedBytes += bytes;
  }

  /** For an unknown state, it reads a snapshot until that explains `examineUpToBytes` of memory. 0 reads none. */
  measure(examineUpToBytes: number): void {
    const { machine, share, state, options } = this.member;
    const hasEnded = state === 'stopped' || state === 'failed';
    const use = hasEnded ? noMemory : (machine.memoryUse() ?? (options.stateMachine.durable && noMemory));
    this.reported = addUse(use ?? noMemory, replicaUse, share === undefined || hasEnded ? 0 : 1);
    this.isUnknown = use === undefined;
    this.shared = hasEnded ? undefined : applicationOf(options.stateMachine)?.shape.shared;
    if (this.isUnknown && examineUpToBytes > 0 && this.addedBytes > 0) {
      this.snapshotBytes = this.readSnapshot(examineUpToBytes / bytesPerSnapshotByte) ?? this.snapshotBytes + this.addedBytes;
      this.addedBytes = 0;
    }
    this.boundBytes = this.isUnknown ? bytesPerSnapshotByte * (this.snapshotBytes + this.addedBytes) : 0;
  }

  private readSnapshot(maxBytes: number): number | undefined {
    const { machine, options } = this.member;
    let estimate: number | undefined;
    machine.contain('snapshotBytes', () => (estimate = options.stateMachine.snapshotBytes?.()));
    if (Number.isFinite(estimate)) return estimate;
    const reader = machine.snapshot();
    if (reader === undefined) return undefined;
    let bytes = 0;
    let chunk = reader.next(chunkBytes);
    for (; isBytes(chunk) && bytes < maxBytes; chunk = reader.next(chunkBytes)) bytes += chunk.length;
    reader.close();
    return chunk === undefined || isBytes(chunk) ? bytes : undefined;
  }
}
