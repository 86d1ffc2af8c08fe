import { invariant, payloadBytes } from '@quorate/interface';
import type { Index, JournalBatch, WriteNumber } from '@quorate/interface';
import type { IncarnationTracker } from './incarnations/incarnation-tracker.ts';
import type { Member } from './member.ts';

/**
 * How long the commit index waits for a batch of the core that stores it at no cost. The deadline is rounded up to a multiple of
 * this time, so that all groups of a node share one sync.
 */
const commitDelayMs = 200;

/**
 * Appends a member's batches to its journal. A core stores its commit index only together with something else, so an idle member
 * would restart without its last commands, or in a former configuration. This class therefore adds a batch with just the commit
 * index once the core has stopped writing. The core never learns of such a batch, so a quiescent group stays quiescent.
 */
export class JournalWriter<M> {
  /** The core's latest durable write, in the core's numbering. */
  durable: WriteNumber = 0;
  /** The time at which the commit index is written, or Infinity. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  private readonly member: Member<M>;
  private readonly tracker: IncarnationTracker<M>;
  private coreWrites = 0;
  /** The size of the entries in each of the core's writes in flight, oldest first. */
  private readonly sizes: number[] = [];
  private commitWrites = 0;
  /** The journal's number of the commit-only batch in flight, or 0. */
  private commitInFlight: WriteNumber = 0;
  /** The highest commit index that the journal has been given. */
  private stored: Index = 0;
  private configIndex: Index = 0;

  constructor(member: Member<M>, tracker: IncarnationTracker<M>) {
    this.member = member;
    this.tracker = tracker;
  }

  /** Adopts the commit index that the journal has recovered. */
  begin(commit: Index): void {
    this.stored = commit;
  }

  /** Appends a batch of the core without flushing it, and returns its number in the core's numbering. */
  append(batch: JournalBatch): WriteNumber {
    this.coreWrites += 1;
    let bytes = 0;
    for (const entries of batch.entries) bytes += payloadBytes(entries);
    this.sizes.push(bytes);
    this.member.unwrittenBytes += bytes;
    this.write(batch.commit < this.stored ? { ...batch, commit: this.stored } : batch);
    return this.coreWrites;
  }

  /** Takes the journal's report of a durable write. */
  noteDurable(write: WriteNumber): void {
    this.member.diskStall.reset();
    if (write >= this.commitInFlight) this.commitInFlight = 0;
    this.durable = write - this.commitWrites + Number(this.commitInFlight !== 0);
    while (this.sizes.length > Math.max(this.coreWrites - this.durable, 0)) this.member.unwrittenBytes -= this.sizes.shift() ?? 0;
  }

  /** Stores the commit of this configuration without delay, because after a restart it decides whose votes are needed. */
  configCommitted(index: Index): void {
    this.configIndex = index;
  }

  /** Stores `applied` as the commit index if that is due. Watches the writes in flight. Called once per turn. */
  proceed(now: number, applied: Index): void {
    this.storeCommit(now, applied);
    this.member.diskStall.proceed(now, this.durable < this.coreWrites || this.commitInFlight !== 0);
  }

  private storeCommit(now: number, applied: Index): void {
    if (applied <= this.stored || this.commitInFlight !== 0) return;
    if (this.configIndex <= this.stored || this.configIndex > applied) {
      // A member that waits for a slow sync is not idle.
      if (this.durable < this.coreWrites) return;
      this.deadlineMs = Math.min(this.deadlineMs, (Math.ceil(now / commitDelayMs) + 1) * commitDelayMs);
      if (now < this.deadlineMs) return;
    }
    this.commitWrites += 1;
    this.commitInFlight = this.coreWrites + this.commitWrites;
    this.write({ entries: [], commit: applied });
    this.member.options.storage.journal.flush();
  }

  /** Appends what is still unwritten at a graceful shutdown. Closing the journal flushes it. */
  finish(applied: Index): void {
    const progress = this.tracker.finalBatch();
    if (progress === undefined && applied <= this.stored) return;
    this.member.options.storage.journal.append({ entries: [], ...progress, commit: Math.max(applied, this.stored) });
  }

  private write(batch: JournalBatch): void {
    this.stored = Math.max(batch.commit, batch.snapshotMark?.index ?? 0);
    this.deadlineMs = Number.POSITIVE_INFINITY;
    const number = this.member.options.storage.journal.append(this.tracker.attachProgress(batch));
    invariant(number === this.coreWrites + this.commitWrites, 'journal batches must be numbered consecutively');
  }
}
