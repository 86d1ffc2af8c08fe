import { at, checkChunk, failure, invariant, isFailure, lastOf, payloadBytes } from '@quorate/interface';
import type {
  Crc32,
  EntryBatch,
  Failure,
  IndexRange,
  Journal,
  JournalBatch,
  MemberId,
  Recovered,
  StoredReplica,
} from '@quorate/interface';
import { sizeOf } from '../format/batch-encoder.ts';
import type { BatchLocation } from '../format/batch-encoder.ts';
import { headerBytes, sharedVersion } from '../format/batch-format.ts';
import { createSharedEncoder } from '../format/shared-batch.ts';
import type { EncodedSharedBatch } from '../format/shared-batch.ts';
import { inOrder, loop } from '../io/loop.ts';
import type { Done } from '../io/whole-file.ts';
import { describeLog } from '../journal/describe-log.ts';
import type { ReadDone } from '../journal/journal-reader.ts';
import { mergedBytes, SegmentLog } from '../journal/segment-log.ts';
import type { JournalContext } from '../journal/segment.ts';
import type { ScrubTarget } from '../scrub/scrub.ts';
import { segmentTargets, snapshotTargets } from '../scrub/targets.ts';
import { BatchDraft } from './batch-draft.ts';
import { adviseNode, adviseReplica, undescribed } from './shared-failures.ts';
import { Relocator } from './relocator.ts';
import { directoryMember, SharedState } from './shared-state.ts';
import type { ReplicaState } from './shared-state.ts';

/** The open journal of one replica, as the shared journal sees it. */
export interface Appender {
  /** Counts one more of its batches as durable. */
  count(): void;
  /** Reports the batches that were counted. */
  acknowledge(): void;
  fail(failed: Failure): void;
  /** Completes a `close` that has nothing more to wait for. */
  finishClosing(): void;
  readonly onDamage: Journal['onDamage'];
}

/** A queued journal batch, creation or drop. A change without a description is a drop. */
type Write =
  | { readonly replica: ReplicaState; readonly batch: JournalBatch; readonly appender: Appender }
  | {
      readonly replica: ReplicaState;
      readonly description: Uint8Array | undefined;
      readonly ordinal: number;
      readonly done: Done;
    };

const closed = failure('E_CLOSED', "the node's storage is closed. Start the node again.", 70);

/** The journal of a node. It has one queue for all replicas, and writes what a flush finds there with one write and one sync. */
export class SharedJournal {
  readonly #context: JournalContext;
  readonly #onFlushNeeded: () => void;
  readonly #log: SegmentLog<SharedState, EncodedSharedBatch>;
  private readonly relocator: Relocator;
  readonly #appenders = new Map<ReplicaState, Appender>();
  /** The replicas whose drop is queued or durable. A later section would make the journal unreadable. */
  readonly #dropped = new WeakSet<ReplicaState>();
  // The writes in `#taken` are in `#draft`, and those in `#queue` are waiting.
  #queue: Write[] = [];
  #taken: Write[] = [];
  #draft: BatchDraft | undefined;
  #ordinal = 0;
  #failure: Failure | undefined;
  #isAcknowledging = false;
  #isFlushWanted = false;

  constructor(plain: JournalContext, onFlushNeeded: () => void) {
    const context = { ...plain, owner: { ...plain.owner, version: sharedVersion } };
    const encoder = createSharedEncoder(context.owner, context.disk.crc32);
    this.#context = context;
    this.#onFlushNeeded = onFlushNeeded;
    this.#log = new SegmentLog(context, {
      createState: () => new SharedState(),
      hasQueued: () => this.#queue.length > 0 || this.relocator.isDue,
      take: () => this.#take(),
      encode: (location) => this.#currentDraft().encode(encoder, location),
      apply: (encoded, location) => this.#apply(encoded, location),
      acknowledge: () => this.#acknowledge(),
      postponed: () => this.#appenders.forEach((appender) => appender.finishClosing()),
      fail: (failed) => this.#fail(failed),
    });
    this.relocator = new Relocator(context, this.#log);
  }

  get state(): SharedState {
    return this.#log.state;
  }

  /** True while all writes wait for missing files. */
  get isPostponed(): boolean {
    return this.#log.isPostponed;
  }

  get crc32(): Crc32 {
    return this.#context.disk.crc32;
  }

  get ordinal(): number {
    return Math.max(this.#ordinal, this.state.ordinal);
  }

  /** Recovers all replicas, runs `prepare`, and describes the directory's log. */
  open(prepare: (done: Done) => void, done: (result: Recovered | Failure) => void): void {
    const describe = (described: (result: Recovered | Failure) => void): void => {
      const { replicas, directory } = this.state;
      for (const replica of replicas.values()) {
        if (replica.base === undefined && replica !== directory)
          return described(undescribed(this.#context.directory, replica.member));
        replica.log.index.shrink();
      }
      for (const { generation, damage } of this.#log.segments) if (damage !== undefined) this.relocator.evacuate(generation);
      inOrder([(next) => this.#checkDirectory(next), prepare], (failed) =>
        failed === undefined ? this.describe(directory, described) : described(failed),
      );
    };
    this.#log.open(describe, (result) => {
      if (isFailure(result)) this.#failure = adviseNode(result);
      done(this.#failure ?? result);
    });
  }

  describe(replica: ReplicaState, done: (result: Recovered | Failure) => void): void {
    if (this.#failure !== undefined) return done(this.#failure);
    describeLog(replica.log, (range, maxBytes, read) => this.read(replica, range, maxBytes, read), done);
  }

  attach(replica: ReplicaState, appender: Appender): void {
    invariant(!this.#appenders.has(replica), 'the journal of a replica was opened twice');
    invariant(!this.#dropped.has(replica), 'the journal of a dropped replica was opened');
    this.#appenders.set(replica, appender);
  }

  detach(replica: ReplicaState): void {
    this.#appenders.delete(replica);
  }

  append(replica: ReplicaState, batch: JournalBatch, appender: Appender): void {
    if (this.#failure === undefined) this.#queue.push({ replica, batch, appender });
  }

  create({ member, description }: StoredReplica, ordinal: number, done: Done): void {
    invariant(!this.state.replicas.has(member), 'a replica was created twice');
    checkChunk(description, 'description');
    this.#change(member, description, ordinal, done);
  }

  drop(member: MemberId, ordinal: number, done: Done): void {
    this.#change(member, undefined, ordinal, done);
  }

  requestFlush(): void {
    if (this.#log.phase === 'closed') this.#fail(closed);
    else this.#onFlushNeeded();
  }

  flush(): void {
    // What the replicas append on hearing of one batch shares the next.
    if (this.#isAcknowledging) this.#isFlushWanted = true;
    else this.#log.flush();
  }

  read(replica: ReplicaState, range: IndexRange, maxBytes: number, done: ReadDone): void {
    if (this.#log.phase === 'closed') return done(closed);
    const { index } = replica.log;
    this.#log.read(index, range, maxBytes, (result, isChecked) => {
      if (!isFailure(result)) return done(result === 'compacted' ? result : detachPayloads(result), isChecked);
      // One read covers one segment, so the damage is in that of its first entry.
      const position = index.find(range.from);
      if (result.code === 'E_JOURNAL_CORRUPT' && position < index.count) this.relocator.evacuate(index.row(position).generation);
      done(advise(replica, result));
    });
  }

  stats(): Readonly<Record<string, number | string>> {
    return { ...this.#log.stats(), ...this.relocator.counts };
  }

  /** Returns the segments, and the snapshots of all replicas. A replica is asked to help only if its own data is damaged. */
  scrubTargets(folderOf: (member: MemberId) => string): ScrubTarget[] {
    const { replicas } = this.state;
    const ask = (replica: ReplicaState, damage: Failure): void =>
      this.#appenders.get(replica)?.onDamage?.(advise(replica, damage));
    const affected = (): ReplicaState[] => [...replicas.values()].filter((one) => this.relocator.hasDamagedEntries(one));
    const segments = segmentTargets(this.#context, this.#log, ({ generation }, damage) => {
      this.relocator.evacuateNow(generation);
      for (const replica of affected()) ask(replica, damage);
    });
    const snapshots = [...replicas.values()].flatMap((replica) =>
      snapshotTargets(
        { directory: folderOf(replica.member), snapshotSuffix: this.#context.snapshotSuffix },
        () => (this.#dropped.has(replica) ? undefined : replica.log.snapshot),
        (damage) => ask(replica, damage),
      ),
    );
    return [...snapshots, ...segments.map((target) => ({ ...target, lingers: () => affected().length > 0 }))];
  }

  close(done: Done): void {
    this.relocator.stop();
    this.#log.close(done);
  }

  /** A node cannot start without the entries of its directory, so their damage fails the recovery instead of the replay after it. */
  #checkDirectory(done: Done): void {
    if (this.#log.segments.every(({ damage }) => damage === undefined)) return done();
    const { directory } = this.state;
    const { index, snapshot } = directory.log;
    let from = Math.max(index.below, (snapshot?.index ?? 0) + 1);
    loop((again) =>
      this.read(directory, { from, to: index.last }, mergedBytes, (runs) => {
        if (isFailure(runs)) return done(runs);
        const last = runs === 'compacted' ? undefined : runs.at(-1);
        if (last === undefined) return done();
        from = lastOf(last) + 1;
        again();
      }),
    );
  }

  #change(member: MemberId, description: Uint8Array | undefined, ordinal: number, done: Done): void {
    const { phase } = this.#log;
    invariant(phase !== 'new' && phase !== 'opening' && phase !== 'read-only', 'the journal is not open');
    invariant(Number.isSafeInteger(member) && member > directoryMember, 'the member id of a replica must be a positive integer');
    invariant(Number.isSafeInteger(ordinal) && ordinal >= 0, 'an ordinal must be a non-negative integer');
    if (this.#failure !== undefined) return done(this.#failure);
    const replica = this.state.replicaOf(member);
    invariant(!this.#appenders.has(replica), 'a replica was dropped while its journal was open');
    if (description === undefined) this.#dropped.add(replica);
    this.#ordinal = Math.max(this.#ordinal, ordinal);
    this.#queue.push({ replica, description, ordinal, done });
    this.requestFlush();
  }

  #take(): number {
    const draft = new BatchDraft(this.state, Math.max(this.state.firstGeneration, this.relocator.firstGeneration));
    let count = 0;
    for (; count < this.#queue.length; count++) {
      const write = at(this.#queue, count);
      const bytes = 'batch' in write ? sizeOf(write.batch) : 0;
      if (count > 0 && draft.bytes + bytes > mergedBytes) break;
      if ('batch' in write) {
        draft.append(write.replica, write.batch, bytes);
        continue;
      }
      draft.ordinal = Math.max(draft.ordinal, write.ordinal);
      if (write.description === undefined) draft.drop(write.replica);
      else draft.describe(write.replica, write.description);
    }
    this.#taken = this.#queue;
    this.#queue = this.#taken.splice(count);
    this.relocator.addCopies(draft);
    this.#draft = draft;
    return draft.bytes;
  }

  #apply(encoded: EncodedSharedBatch, location: BatchLocation): void {
    const draft = this.#currentDraft();
    this.#draft = undefined;
    draft.apply(encoded, location);
    for (const write of this.#taken) if ('batch' in write) write.appender.count();
    this.relocator.advance({ startedSegment: location.offset === headerBytes, freedSpace: draft.freesSpace });
  }

  #acknowledge(): void {
    const taken = this.#taken;
    this.#taken = [];
    this.#isAcknowledging = true;
    try {
      for (const write of taken) {
        if ('batch' in write) write.appender.acknowledge();
        else write.done();
      }
    } finally {
      this.#isAcknowledging = false;
    }
    if (!this.#isFlushWanted) return;
    this.#isFlushWanted = false;
    this.#log.flush();
  }

  #fail(failed: Failure): void {
    if (this.#failure !== undefined) return;
    this.#failure = failed;
    this.relocator.stop();
    const lost = [...this.#taken, ...this.#queue];
    this.#taken = [];
    this.#queue = [];
    this.#draft = undefined;
    for (const appender of this.#appenders.values()) appender.fail(failed);
    for (const write of lost) if ('done' in write) write.done(failed);
  }

  #currentDraft(): BatchDraft {
    invariant(this.#draft !== undefined, 'no batch is being written');
    return this.#draft;
  }
}

function advise({ member }: ReplicaState, failed: Failure): Failure {
  return member === directoryMember ? adviseNode(failed) : adviseReplica(failed);
}

/** Copies payloads out of a read that consisted mostly of other replicas' data, because a replica may keep them for long. */
function detachPayloads(runs: readonly EntryBatch[]): readonly EntryBatch[] {
  let bytes = 0;
  let heldBytes = 0;
  for (const run of runs) {
    bytes += payloadBytes(run);
    heldBytes = Math.max(heldBytes, run.body[0]?.buffer.byteLength ?? 0);
  }
  return heldBytes <= 2 * bytes ? runs : runs.map((run) => ({ ...run, body: run.body.map((chunk) => new Uint8Array(chunk)) }));
}
