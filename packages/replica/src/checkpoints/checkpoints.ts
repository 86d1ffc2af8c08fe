import { checkpointPrefix, failure, firstScrubDelayMs, isFailure } from '@quorate/interface';
import type { Checkpoint, DurableState, Failure, Index, SnapshotMeta } from '@quorate/interface';
import type { Apply } from '../apply/apply.ts';
import { EngineWatch } from '../disk-health/engine-watch.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { MemberStop } from '../member-stop.ts';
import type { EngineStatus } from '../replica-status.ts';
import { replicaStateOf } from '../snapshots/replica-state-of.ts';
import { encodeReplicaState, snapshotTrailerBytes } from '../snapshots/snapshot-format.ts';
import { keepServedMs } from '../snapshots/snapshot-schedule.ts';
import { CheckpointExports } from './checkpoint-exports.ts';
import { encodeHead } from './checkpoint-head.ts';
import { Engine } from './engine.ts';
import type { EngineScrub } from './engine-scrub.ts';
import { ownerOf } from './engine-start.ts';
import type { StartingHead } from './engine-start.ts';
import { scrubOf } from './scrub-of.ts';
import type { StoredCheckpoint } from './stored-checkpoint.ts';

/** Changes wait at most this long for a checkpoint, so that an idle member has nothing to replay and no changes in memory. */
const maxUnsavedMs = 30_000;
/** The fractions of its multiples are spread evenly. */
const goldenRatio = 1.618_034;

/** What `Checkpoints` shares with the snapshots of a state in memory: the schedule, the ids, and the way to the journal's mark. */
interface Marking {
  readonly current: SnapshotMeta | undefined;
  readonly calls: { readonly areWaiting: boolean; written(index: Index): boolean };
  readonly guard: { readonly isTight: boolean; readonly isFull: boolean; readonly engineFreeBytes: number };
  readonly isBetweenCommands: boolean;
  isDue(): boolean;
  nextMeta(prefix: string): SnapshotMeta | undefined;
  begun(index: Index): void;
  taken(meta: SnapshotMeta): void;
}

/**
 * Takes the checkpoints of a state on disk. To the core a checkpoint is a snapshot, whose bytes are produced only if somebody asks for them.
 *
 * The journal marks a checkpoint only after the engine has synced it, so the engine is never behind the mark. While a checkpoint is pinned,
 * later ones are not marked. The core then keeps offering the pinned one and keeps the entries after it, as long as the disk has room.
 * Marks also wait while a peer catches up on those entries, or it would need the next checkpoint too, and so on for ever.
 */
export class Checkpoints<M> {
  readonly engine: Engine<M>;
  readonly watch: EngineWatch<M>;
  readonly exports: CheckpointExports<M>;
  readonly scrub: EngineScrub | undefined;
  /** The engine's checkpoint, unless a restored state is about to replace it. */
  last: StoredCheckpoint | undefined;
  /** True from the beginning of a checkpoint until its result is handled. */
  isTaking = false;
  /** False until the start has adopted or restored a state. */
  private hasState = false;
  /** Continues a restore that waits for the engine. */
  private resume: (() => void) | undefined;
  /** The pressure from which a restore waits. */
  private restoreLimit = 2;
  /** Until this time a peer is taken to need the entries after the marked checkpoint. */
  private logNeededUntilMs = 0;
  private readonly member: ReplicaContext<M>;
  private readonly apply: Readonly<Apply<M>>;
  private readonly marking: Marking;
  private isScrubbing = false;
  private lastPressure = 0;
  private unmarked: SnapshotMeta | undefined;
  /** The position of the last checkpoint that was begun. The index is -1 after a restore, which the engine must be told to keep. */
  private begun = { index: 0, ordinal: 0 };
  private dueAtMs = Number.POSITIVE_INFINITY;

  constructor(member: ReplicaContext<M>, apply: Readonly<Apply<M>>, marking: Marking, durable: DurableState) {
    this.member = member;
    this.apply = apply;
    this.marking = marking;
    this.watch = new EngineWatch(member, durable, marking.guard);
    this.scrub = scrubOf(member, durable);
    this.engine = new Engine(member, durable, this.watch);
    this.exports = new CheckpointExports(member, this.engine);
  }

  /** Continues from the checkpoint that the engine has at the start. */
  adopt({ index, id, section, state }: StartingHead): void {
    const { current } = this.marking;
    const { ordinal, clusterMs, version, tenure } = state;
    this.last = {
      index,
      section,
      ordinal,
      clusterMs,
      version,
      tenure,
      meta: current?.id === id ? current : undefined,
    };
    this.begun = { index, ordinal };
    this.apply.restored(index, state);
    this.last = { ...this.last, commandIds: this.apply.commandIds.encode() };
    this.member.memory.replaced(0);
  }

  /** Calls `begin` inside a turn, once the engine may be given a snapshot. */
  beforeRestore(begin: () => void): void {
    this.resume = undefined;
    this.engine.whenIdle(() =>
      this.member.post(() => {
        const { apply } = this;
        this.exports.release();
        // No checkpoint will relieve the engine of the commands that the restore replaces.
        const hasUnsaved = apply.midCommand || apply.applied > (this.last?.index ?? 0);
        this.restoreLimit = hasUnsaved ? Math.max(2, this.pressure() + 1) : 2;
        this.last = this.unmarked = undefined;
        this.begun = { index: -1, ordinal: 0 };
        begin();
      }),
    );
  }

  /** Returns true if a restore must wait for the engine, and then calls `resume` in a later turn. */
  defersRestore(resume: () => void): boolean {
    const mustWait = this.pressure() >= this.restoreLimit;
    if (mustWait) this.resume = resume;
    return mustWait;
  }

  /** Called once the start has adopted or restored a state. */
  begin(): void {
    this.hasState = true;
  }

  /** Called when a peer has been sent a chunk or old entries, and with false if the journal cannot give it what it needs. */
  peerCatchesUp(isServed: boolean): void {
    this.logNeededUntilMs = isServed ? this.member.now() + keepServedMs : 0;
  }

  pressure(): number {
    return this.member.machine.pressure(this.engine.durable);
  }

  status(): EngineStatus {
    const { watch, scrub, marking } = this;
    const { engineFreeBytes: freeBytes } = marking.guard;
    return {
      ...watch.status(),
      pressure: this.lastPressure,
      ...(Number.isFinite(freeBytes) && { freeBytes }),
      ...(scrub && { scrubPasses: scrub.passes, isDamaged: scrub.hasFoundDamage }),
    };
  }

  nextDeadlineMs(now: number): number {
    const later = [this.dueAtMs, this.unmarked === undefined ? 0 : this.logNeededUntilMs].filter((atMs) => atMs > now);
    return Math.min(this.exports.deadlineMs, ...later);
  }

  /** Called once per turn. */
  work(): void {
    if (!this.engine.isOpen) return;
    const { member, apply, marking, exports, resume } = this;
    const pressure = (this.lastPressure = this.pressure());
    // Only a checkpoint relieves the engine, and none can begin in the middle of a command.
    apply.hold(pressure >= 2 && !apply.midCommand && apply.applied > (this.last?.index ?? 0));
    if (resume !== undefined && pressure < this.restoreLimit) {
      this.resume = undefined;
      member.post(resume);
    }
    // During a restore the entries wait for its bytes, however high the pressure of the replaced state is.
    const isRestoring = apply.paused && !this.engine.isBusy;
    this.watch.holding((apply.isHeld && apply.unapplied > 0 && !isRestoring) || this.resume !== undefined);
    if (!this.hasState) return;
    if (this.scrub !== undefined && !this.isScrubbing && member.state === 'running') {
      this.isScrubbing = true;
      // Members that start together should not read together, nor should the groups of a node.
      const { self, host, scrubIntervalMs } = member.options;
      const early = member.share === undefined ? (((self % 1009) * goldenRatio) % 1) / 2 : host.random();
      // A random time in the whole interval gives each group its share of passes, however often the node restarts.
      this.scrub.begin((member.share === undefined ? firstScrubDelayMs(scrubIntervalMs) : scrubIntervalMs) * (1 - early));
    }
    const isFree = (): boolean => !this.isTaking && !exports.isOpening && !apply.paused && marking.isBetweenCommands;
    exports.proceed(isFree() ? this.last : undefined, marking.calls.areWaiting);
    this.mark();
    if (apply.ordinal !== this.begun.ordinal) this.dueAtMs = Math.min(this.dueAtMs, member.now() + maxUnsavedMs);
    if (isFree() && this.isDue(pressure)) this.take();
  }

  /** Takes a last checkpoint if the member is healthy, and closes the engine. */
  close(done: (failure?: Failure) => void): void {
    const { member, apply, engine, exports } = this;
    exports.giveUpAll();
    engine.whenIdle(() => {
      exports.release();
      const isHealthy = member.state === 'stopping' && member.core !== undefined && member.machine.engineFailure === undefined;
      if (!isHealthy || member.wrongState !== undefined || !this.marking.isBetweenCommands || apply.applied <= this.begun.index)
        return engine.close(done);
      return this.store(undefined, (stored) => engine.close((problem) => done(isFailure(stored) ? stored : problem)));
    });
  }

  private isDue(pressure: number): boolean {
    const { last, apply, member } = this;
    if (this.exports.needsCheckpoint(last)) return true;
    // The earlier code can compute the right state again as long as the engine has not stored the wrong one.
    if (member.wrongState !== undefined && pressure < 1 && this.begun.index >= 0) return false;
    // The marked checkpoint may be gone, and then peers need another to be offered.
    if (last !== undefined && last.meta === undefined && this.canMark() && this.marking.nextMeta('') !== undefined) return true;
    if (apply.applied <= this.begun.index) return false;
    return this.begun.index < 0 || pressure >= 1 || member.now() >= this.dueAtMs || this.marking.isDue();
  }

  private canMark(): boolean {
    return this.member.core !== undefined && this.apply.applied > (this.marking.current?.index ?? 0);
  }

  private take(): void {
    const { member, marking } = this;
    this.isTaking = true;
    marking.begun(this.apply.applied);
    this.store(this.canMark() ? marking.nextMeta(checkpointPrefix) : undefined, (stored) =>
      member.post(() => {
        if (isFailure(stored)) throw new MemberStop(stored);
        this.isTaking = false;
        this.last = stored;
        if (stored.meta === undefined) return;
        this.unmarked = stored.meta;
        marking.calls.written(stored.index);
        this.mark();
      }),
    );
  }

  private store(meta: SnapshotMeta | undefined, done: (stored: StoredCheckpoint | Failure) => void): void {
    const { member, apply, engine } = this;
    const { stateMachine, storage, host } = member.options;
    const { applied: index } = apply;
    const state = replicaStateOf(apply, member.versionInForce);
    const section = encodeReplicaState(state);
    const identity = member.identity as NonNullable<typeof member.identity>;
    const head = encodeHead(
      {
        owner: ownerOf(identity),
        stateMachine: stateMachine.name,
        id: meta?.id ?? '',
        index,
        incarnation: identity.incarnation,
        sequence: storage.journal.sequence ?? 0,
        section,
      },
      host.crc32,
    );
    const { ordinal, clusterMs, version, tenure, commandIds } = state;
    this.begun = { index, ordinal };
    this.dueAtMs = Number.POSITIVE_INFINITY;
    engine.call<Checkpoint | Failure>(
      'checkpoint',
      (finish) => engine.durable.checkpoint(head, finish),
      (result) => {
        if (isFailure(result)) return done(result);
        if (!Number.isSafeInteger((result as Partial<Checkpoint> | undefined)?.bytes))
          return done(failure('E_STATE_MACHINE', `a checkpoint of ${stateMachine.name} must end with { bytes }.`, 70));
        const bytes = section.length + result.bytes + snapshotTrailerBytes;
        const sized = meta && { ...meta, bytes, version: result.version ?? meta.version };
        return done({ index, section, ordinal, clusterMs, version, tenure, commandIds, meta: sized });
      },
    );
  }

  private mark(): void {
    const { unmarked } = this;
    if (unmarked === undefined) return;
    // A download that trickles must not fill the disk with a log that is larger than the next checkpoint.
    if (this.exports.pin?.hasBackups === false && this.marking.guard.isTight && !this.isLogShort(unmarked))
      this.exports.release();
    if (this.exports.pin !== undefined) return;
    // The checkpoint that is about to be pinned must be the one that is offered.
    if (!this.exports.isOpening && this.isLogNeeded(unmarked)) return;
    this.unmarked = undefined;
    this.marking.taken(unmarked);
  }

  private isLogNeeded(next: SnapshotMeta): boolean {
    const { member, marking } = this;
    if (member.now() >= this.logNeededUntilMs || marking.guard.isTight || marking.calls.areWaiting) return false;
    return this.isLogShort(next);
  }

  /** Like that of a state in memory, the log may grow to twice the size of the state. */
  private isLogShort({ bytes }: SnapshotMeta): boolean {
    return this.member.options.storage.journal.grownBytes() < 2 * bytes;
  }
}
