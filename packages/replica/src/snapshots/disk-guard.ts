import type { ConsensusError } from '@quorate/interface';
import type { ReplicaContext } from '../replica-context.ts';

/** A command that deletes or repairs something is assumed to be no larger than this. */
const smallCommandBytes = 16_384;
/** On a full disk, commands may add up to this between two snapshots that show that the state is not growing. */
const fullDiskBudgetBytes = 1_048_576;
/** Beyond that budget, commands of unknown effect pass only up to this size, which leaves a way to delete. */
const tinyCommandBytes = 256;
const minRetryMs = 1000;
const maxRetryMs = 8000;
/** Early snapshots take at most one part in so many of the time. */
const timeShareDivisor = 5;

/** What `DiskGuard` needs to know about the member's snapshots. */
interface SnapshotSizes {
  readonly current: { readonly bytes: number } | undefined;
  readonly doneBytes: number;
  readonly isBetweenCommands: boolean;
}

/**
 * Refuses new commands before the journal or the engine fills its disk. Only a snapshot lets the journal shrink, so that happens if the next one
 * would not fit, and on a node also if a group's snapshots fail. Committed entries are never refused.
 */
export class DiskGuard<M> {
  /** True while the disk has no room for the next snapshot. */
  isFull = false;
  /** The free space that the next snapshot would leave, or Infinity if that is unknown. */
  roomBytes: number = Number.POSITIVE_INFINITY;
  /** True if the journal has used half of the room that the disk has for it. */
  isTight = false;
  /** True if the last snapshot has failed. */
  isFailing = false;
  /** The free space of the state machine's engine, or Infinity if that is unknown. */
  engineFreeBytes: number = Number.POSITIVE_INFINITY;
  private readonly member: ReplicaContext<M>;
  private readonly snapshots: SnapshotSizes;
  private asksEngine: boolean;
  private isEngineFull = false;
  private spentBytes = 0;
  private begunAtMs = 0;
  private retryMs = minRetryMs;
  private earlyAtMs = 0;
  /** The limit that another replica of the group has asked for. */
  private asked: { readonly bytes: number; readonly untilMs: number } | undefined;

  constructor(member: ReplicaContext<M>, snapshots: SnapshotSizes) {
    this.member = member;
    this.snapshots = snapshots;
    this.asksEngine = member.options.stateMachine.durable?.freeBytes !== undefined;
  }

  /** Looks at the free space. Called once per turn. */
  update(): void {
    const { member, snapshots } = this;
    const { storage, stateMachine } = member.options;
    if (this.asked !== undefined && member.now() >= this.asked.untilMs) this.asked = undefined;
    const knowsSpace = storage.freeBytes !== undefined || stateMachine.durable?.freeBytes !== undefined;
    if (member.state !== 'running' || !knowsSpace || !snapshots.isBetweenCommands) return;
    if (this.asksEngine) this.askEngine();
    const storageBytes = storage.freeBytes?.() ?? Number.POSITIVE_INFINITY;
    const grownBytes = storage.journal.grownBytes();
    // A checkpoint writes only what has changed.
    const nextBytes =
      stateMachine.durable === undefined
        ? (stateMachine.snapshotBytes?.() ?? (snapshots.current?.bytes ?? 0) + grownBytes)
        : grownBytes;
    const roomBytes = Math.min(storageBytes, this.engineFreeBytes) - Math.max(0, nextBytes - snapshots.doneBytes);
    this.roomBytes = roomBytes;
    this.isTight = roomBytes <= grownBytes;
    if (this.isFull === roomBytes <= 0) return;
    this.isFull = !this.isFull;
    this.spentBytes = 0;
    if (this.isFull) this.isEngineFull = this.engineFreeBytes < storageBytes;
    // On a node the directory's replica logs for all, but it has no engine.
    if (member.share !== undefined && !this.isEngineFull) return;
    const disk = this.isEngineFull ? "the engine's disk" : 'the disk';
    if (this.isFull)
      member.log('warn', `E_QUOTA: ${disk} is nearly full, so writes are refused. Delete data, or free some space.`);
    else member.log('info', `${disk} has room again`);
  }

  /** After an error the engine is not asked again, because that would be logged in each turn. */
  private askEngine(): void {
    const { machine, options } = this.member;
    this.asksEngine = machine.contain('durable.freeBytes', () => {
      this.engineFreeBytes = Number.POSITIVE_INFINITY;
      const bytes = options.stateMachine.durable?.freeBytes?.();
      if (typeof bytes !== 'number' || Number.isNaN(bytes)) throw new TypeError('it must return a number');
      this.engineFreeBytes = bytes;
    });
  }

  /** The time from which a snapshot is due ahead of the schedule, or Infinity. */
  earlySnapshotAtMs(hasNewEntries: boolean): number {
    const isRetry = this.isFailing && (this.isFull || this.member.share !== undefined);
    if (!isRetry && !(this.isTight && hasNewEntries)) return Number.POSITIVE_INFINITY;
    return this.isFull || this.isFailing ? this.earlyAtMs : 0;
  }

  snapshotBegun(): void {
    this.begunAtMs = this.member.now();
  }

  /** Called with the size of a snapshot that was taken or received, or without one if it has failed. */
  snapshotEnded(bytes?: number): void {
    const { member } = this;
    const now = member.now();
    this.retryMs = this.isFailing && bytes === undefined ? Math.min(2 * this.retryMs, maxRetryMs) : minRetryMs;
    this.earlyAtMs = now + Math.max(this.retryMs, (now - this.begunAtMs) * (timeShareDivisor - 1));
    this.isFailing = bytes === undefined;
    if (this.isFailing) member.counters.snapshotsFailed += 1;
    member.share?.pool.journal.setFailing(member.share.journal, this.isFailing);
    if (bytes !== undefined && bytes <= (this.snapshots.current?.bytes ?? 0)) this.spentBytes = 0;
  }

  /** The size of the largest command that a node's replica with failing snapshots still has room for. */
  get journalLimit(): number {
    const { share, options } = this.member;
    if (!this.isFailing || share === undefined) return Number.POSITIVE_INFINITY;
    const excessBytes = options.storage.journal.grownBytes() - 2 * (this.snapshots.current?.bytes ?? 0);
    const { failingShareBytes } = share.pool.journal;
    if (excessBytes <= failingShareBytes && !this.isFull) return Number.POSITIVE_INFINITY;
    return excessBytes <= 2 * failingShareBytes ? smallCommandBytes : -1;
  }

  /** Adopts the `journalLimit` of another replica for a while. The lowest one applies. */
  limitCommands(bytes: number, untilMs: number): void {
    if (this.asked === undefined || bytes <= this.asked.bytes || this.member.now() >= this.asked.untilMs)
      this.asked = { bytes, untilMs };
  }

  /** True if {@link refusal} may refuse a command. */
  get isLimiting(): boolean {
    return this.isFull || this.isFailing || this.asked !== undefined;
  }

  /** Returns the error for a command that must not be proposed, or else counts it. `grows` is undefined if its effect is unknown. */
  refusal(bytes: number, grows: boolean | undefined): ConsensusError | undefined {
    if (!this.isLimiting) return undefined;
    // An idle group has not looked since its last turn.
    this.update();
    if (this.isFull) {
      const isOverBudget =
        this.spentBytes >= fullDiskBudgetBytes && bytes > (grows === false ? smallCommandBytes : tinyCommandBytes);
      if (grows === true || isOverBudget)
        return this.refuse(`the disk of ${this.member.options.name} is nearly full. Delete data, or free some space.`);
      this.spentBytes += bytes;
    }
    if (bytes <= Math.min(this.journalLimit, this.asked?.bytes ?? bytes)) return undefined;
    return this.refuse(
      "the group's snapshots fail, and its entries have filled the disk or limits.journalBytes. Fix the cause that the log names, raise that limit, or drop the group.",
    );
  }

  private refuse(text: string): ConsensusError {
    this.member.counters.refused += 1;
    return this.member.error('E_QUOTA', text, 'not-applied');
  }
}
