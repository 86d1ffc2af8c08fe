import { failure, isFailure, lostData } from '@quorate/interface';
import type { Failure, SnapshotMeta, SnapshotSink, StateMachine } from '@quorate/interface';
import { upgradeAdvice } from '../apply/machine-problems.ts';
import type { Checkpoints } from '../checkpoints/checkpoints.ts';
import { readsDataOf } from '../deploys/application.ts';
import { MemberStop } from '../member-stop.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { guardInstall } from '../memory/install-guard.ts';
import { SnapshotDecoder } from './snapshot-format.ts';
import type { RestoredState } from './snapshot-format.ts';

const readBytes = 512 * 1024;
/** The clock is checked each time the state machine has been given this many bytes. */
const feedBytes = 32 * 1024;

/** A chunk of the snapshot, with its CRC-32 if the storage supplied one. */
interface Chunk {
  readonly bytes: Uint8Array;
  readonly checksum: number | undefined;
}

const rereadMs = 1000;
const readsUntilProof = 4;

/** Where a snapshot comes from, and the checkpoints of a state on disk. */
interface RestoreSetting<M> {
  readonly origin: 'stored' | 'received';
  readonly checkpoints: Checkpoints<M> | undefined;
}

/** Restores the state machine from a stored snapshot, in time slices. The old state stays in place until the restore finishes. */
export class SnapshotRestore<M> {
  doneBytes = 0;
  private readonly member: ReplicaContext<M>;
  private readonly meta: SnapshotMeta;
  private readonly done: (state: RestoredState) => void;
  private readonly decoder: SnapshotDecoder;
  private readonly setting: RestoreSetting<M>;
  private target: SnapshotSink | undefined;
  private chunk: Uint8Array = new Uint8Array(0);
  /** The read-ahead chunk, which waits here until the state machine has consumed the current one. */
  private ahead: Chunk | undefined;
  private over = false;

  /** `done` is called inside a turn. A corrupt snapshot stops the member, because it has no other copy of the state. */
  constructor(member: ReplicaContext<M>, meta: SnapshotMeta, setting: RestoreSetting<M>, done: (state: RestoredState) => void) {
    this.member = member;
    this.meta = meta;
    this.done = done;
    const { stateMachine, host } = member.options;
    if (!readsDataOf(stateMachine, meta.stateMachine)) throw new MemberStop(foreign(meta, stateMachine.name));
    if (meta.version > stateMachine.version) throw new MemberStop(newer(meta, stateMachine));
    this.setting = setting;
    this.decoder = new SnapshotDecoder(host.crc32, (bytes) => this.target?.write(bytes));
  }

  begin(): void {
    const { checkpoints } = this.setting;
    if (checkpoints === undefined) this.open();
    else checkpoints.beforeRestore(() => this.open());
  }

  private open(): void {
    if (this.over) return;
    const { member, meta } = this;
    const sink = member.machine.restore(meta.version);
    const limit = this.setting.origin === 'received' ? member.memory.installLimit : undefined;
    this.target = limit === undefined ? sink : guardInstall(sink, meta, limit);
    this.read();
  }

  /** Cancels the restore. The state machine gets no more bytes, and the snapshot's file may be deleted. */
  cancel(): void {
    this.over = true;
  }

  private read(failedReads = 0): void {
    const { member, meta } = this;
    member.options.storage.snapshots.read(meta.id, this.doneBytes, readBytes, (bytes, checksum) =>
      member.post(() => {
        if (this.over) return;
        if (isFailure(bytes)) return this.readLater(bytes, failedReads + 1);
        this.ahead = { bytes, checksum };
        if (this.chunk.length === 0) this.takeNext();
      }),
    );
  }

  /** A running member must outlive the loss of its whole directory, which the storage takes a few seconds to prove. */
  private readLater(problem: Failure, failedReads: number): void {
    const { member } = this;
    const mayReturn = failedReads <= readsUntilProof || member.diskHealth.refusal !== undefined;
    if (problem.code !== 'E_DISK_MISSING' || this.setting.origin === 'stored' || !mayReturn) throw new MemberStop(problem);
    member.options.host.at(member.now() + rereadMs, () => member.post(() => void (this.over || this.read(failedReads))));
  }

  private takeNext(): void {
    if (this.over || this.ahead === undefined) return;
    const { bytes, checksum } = this.ahead;
    this.ahead = undefined;
    if (bytes.length === 0) return this.finish();
    if (checksum !== undefined) this.decoder.announce(checksum, bytes.length);
    this.doneBytes += bytes.length;
    this.chunk = bytes;
    this.read();
    this.feed();
  }

  private feed(): void {
    if (this.over) return;
    if (this.setting.checkpoints?.defersRestore(() => this.feed()) === true) return;
    const until = this.member.now() + this.member.options.limits.sliceMs;
    while (this.chunk.length > 0) {
      const bytes = this.chunk.subarray(0, feedBytes);
      this.chunk = this.chunk.subarray(bytes.length);
      if (!this.decoder.write(bytes)) throw new MemberStop(damaged(this.meta));
      if (this.chunk.length > 0 && this.member.now() >= until) {
        this.member.post(() => this.feed());
        return;
      }
    }
    // Continue in the next turn, so that this time slice stays short.
    if (this.ahead !== undefined) this.member.post(() => this.takeNext());
  }

  private finish(): void {
    const { state } = this.decoder;
    if (!this.decoder.finish() || state === undefined || state.ordinal !== this.meta.ordinal) {
      throw new MemberStop(damaged(this.meta));
    }
    const { stateMachine } = this.member.options;
    if (state.version > stateMachine.version) throw new MemberStop(newer({ ...this.meta, version: state.version }, stateMachine));
    this.target?.finish();
    this.done(state);
  }
}

function damaged(meta: SnapshotMeta): Failure {
  return lostData('E_SNAP_DAMAGED', `snapshot ${meta.id} is damaged.`);
}

function foreign(meta: SnapshotMeta, own: string): Failure {
  const text = `snapshot ${meta.id} belongs to the state machine ${meta.stateMachine}, but this program runs ${own}. Start the program that wrote it on this data directory.`;
  return failure('E_SERVICE', text, 78);
}

function newer(meta: SnapshotMeta, own: StateMachine): Failure {
  const what = `snapshot ${meta.id} needs version ${meta.version} of the state machine ${meta.stateMachine}`;
  return failure('E_VERSION', `${what}${upgradeAdvice(own)}`, 65);
}
