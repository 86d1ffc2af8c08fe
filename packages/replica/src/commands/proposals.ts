import { at } from '@quorate/interface';
import type { ConsensusErrorCode, LinkId } from '@quorate/interface';
import { ShortTimeout } from '@quorate/runtime/internal';
import { envelopeBytes, envelopeKinds, isLeaderOnly, principalOf, withoutRetention, writeEnvelope } from '../apply/envelope.ts';
import type { Ending, Uses } from '../components.ts';
import { featureOfEntry } from '../features/feature-table.ts';
import type { Features } from '../features/features.ts';
import type { Staging } from '../intake/staging.ts';
import { commandOverheadBytes } from '../memory/memory-gate.ts';
import { timeoutsOf } from './forwarded-timeouts.ts';
import { InDoubtCommands } from './in-doubt-commands.ts';
import type { PatchProposals } from './patch-proposals.ts';
import { type RefusalParts, Refusals } from './refusals.ts';
import { sequenceAt, SequenceList } from './run-builder.ts';
import type { BatchSequences } from './run-builder.ts';
import { flagsOf } from './submission.ts';
import type { Submission } from './submission.ts';
import { waiterFlags, type Waiters, waiterStates } from './waiters.ts';

/** The components of the member that `Proposals` uses. */
interface ProposalParts<M> extends Omit<RefusalParts<M>, 'inDoubt'> {
  readonly features: Uses<Features<M>, 'obstacle' | 'has'>;
  readonly staging: Uses<Staging<M>, 'slab' | 'builder' | 'runs' | 'trim'>;
  readonly patches: Uses<PatchProposals<M>, 'order'> | undefined;
}

const memoryRetryMs = 2;

/**
 * Tracks the commands of this member's callers from `submit` to the reply. The commands of one turn form a batch, which a follower
 * forwards in one frame, and which a leader's intake collects. A command is queued until there is a leader to take it, and is then tracked
 * until this member applies it or its deadline passes.
 */
export class Proposals<M> {
  readonly waiters: Waiters;
  readonly refusals: Refusals<M>;
  readonly inDoubt: InDoubtCommands<M>;
  private readonly parts: ProposalParts<M>;
  private readonly short = new ShortTimeout();
  private batch = new SequenceList();
  /** After a refusal, no command is passed to the leader before this time, unless the leader changes. */
  private holdUntilMs = 0;
  /** True once the current leader has refused a batch with `E_NOT_READY`. */
  private gotNotReady = false;

  constructor(parts: ProposalParts<M>) {
    this.parts = parts;
    this.waiters = parts.waiters;
    this.inDoubt = new InDoubtCommands(parts.member, this.waiters);
    this.refusals = new Refusals({ inDoubt: this.inDoubt, ...parts });
  }

  /** Frees the buffers that have grown with the load, and lets go of the last commands. Called between batches. */
  trim(): void {
    const { forwarding } = this.parts;
    this.parts.staging.trim();
    this.batch = new SequenceList();
    this.waiters.trim();
    forwarding.trim(this.waiters.lowest);
    forwarding.dropReader();
  }

  /** Queues a command. Returns its sequence number, or 0 if it was refused. */
  submit(submission: Submission): number {
    const { member, backlog } = this.parts;
    const urgent = submission.urgent === true || (isLeaderOnly(submission.kind) && submission.isFenced !== true);
    const flags = flagsOf(submission);
    const isReserved = (flags & waiterFlags.overtakes) !== 0 && this.waiters.hasReserve;
    const refusal = this.refusals.refuseNew(submission.command.length, urgent, isReserved);
    if (refusal !== undefined) {
      member.deliver(submission.receiver, submission.token, refusal, undefined);
      return 0;
    }
    const { command, position } = submission;
    const principal = submission.id && principalOf(submission.id);
    const headBytes = envelopeBytes(submission.kind) + (principal?.length ?? 0);
    const length = headBytes + command.length;
    const { slab } = this.parts.staging;
    slab.reserve(length);
    const start = slab.start;
    writeEnvelope(slab.view, start, {
      kind: submission.kind,
      origin: member.options.self,
      incarnation: member.identity?.incarnation ?? 0,
      sequence: this.waiters.next,
      position,
      number: submission.number ?? 0,
      principal,
      fingerprint: submission.id?.fingerprint,
    });
    slab.chunk.set(command, start + headBytes);
    const wantedUntilMs = urgent || isReserved ? Number.POSITIVE_INFINITY : submission.deadlineMs - (submission.slackMs ?? 0);
    if (backlog.exists) backlog.lateness.arrived(this.short, wantedUntilMs - member.now(), member.now());
    this.waiters.add({
      receiver: submission.receiver,
      token: submission.token,
      deadlineMs: submission.deadlineMs,
      wantedUntilMs: backlog.exists
        ? backlog.lateness.dueMs(this.short, wantedUntilMs, member.now(), this.waiters.next)
        : wantedUntilMs,
      flags,
      chunk: slab.chunk,
      start,
      length,
    });
    member.counters.submitted += 1;
    member.meter.calls += 1;
    member.schedule();
    return this.waiters.next - 1;
  }

  /** Updates the in-doubt commands and the load limit. Called once per turn. */
  observe(now: number): void {
    this.inDoubt.update(now);
    this.refusals.observe(now);
    if (!this.parts.member.leading && this.waiters.lowest >= this.waiters.firstWaiting) this.parts.member.memory.drained();
  }

  /** True if queued commands may be passed to a leader now. */
  isDue(now: number): boolean {
    return this.waiters.hasWaiting && now >= this.holdUntilMs;
  }

  /** Holds the queued commands back for a moment, because memory is short. */
  pause(now: number): void {
    this.holdUntilMs = now + memoryRetryMs;
  }

  /** Forwards the queued commands to the leader, if another member leads. Called once per turn. */
  forwardQueued(now: number): void {
    const { member, forwarding, patches } = this.parts;
    const link = this.isDue(now) ? forwarding.leaderLink() : undefined;
    if (link === undefined) return;
    if (patches?.order.awaitsReturns(this.waiters, now) !== true)
      while (this.waiters.hasWaiting && forwarding.hasRoom(link)) {
        const maxBytes = member.memory.beginBatch(true);
        const overtakes = this.collect(maxBytes, 'overtaking') !== undefined;
        if (!overtakes && this.collect(maxBytes, 'all') === undefined) break;
        this.forward(link, now, overtakes);
      }
    // No event reports when the link's send queue has room again, so poll.
    if (this.waiters.hasWaiting)
      this.holdUntilMs = now + (forwarding.hasRoom(link) ? memoryRetryMs : member.options.limits.retryMs);
  }

  /**
   * Returns the next queued commands, up to the size of one frame, or undefined if there are none. The batch ends before a command for
   * which `mustWait` returns true. The list is valid until the next call.
   */
  collect(
    maxBytes: number,
    which: 'all' | 'overtaking',
    mustWait?: (slot: number, isFirst: boolean) => boolean,
  ): SequenceList | undefined {
    const { waiters, batch } = this;
    const required = which === 'all' ? 0 : waiterFlags.overtakes;
    if (maxBytes === 0 || (required !== 0 && waiters.overtaking === 0)) return undefined;
    const { forwardBytes } = this.parts.member.options.limits;
    batch.length = 0;
    let bytes = 0;
    let sequence = Math.max(waiters.firstWaiting, waiters.lowest, required === 0 ? 0 : waiters.firstOvertaking);
    for (; sequence < waiters.next; sequence++) {
      const slot = sequence & waiters.mask;
      if (waiters.states[slot] !== waiterStates.waiting || ((waiters.flags[slot] as number) & required) !== required) continue;
      bytes += waiters.lengths[slot] as number;
      if (batch.length > 0 && (bytes > forwardBytes || bytes + batch.length * commandOverheadBytes > maxBytes)) break;
      if (mustWait?.(slot, batch.length === 0) === true) break;
      batch.push(sequence);
    }
    if (required === 0) waiters.firstWaiting = sequence;
    else waiters.firstOvertaking = sequence;
    if (batch.length === 0) return undefined;
    this.inDoubt.dispatched(batch.at(batch.length - 1));
    return batch;
  }

  private forward(link: LinkId, now: number, overtakes: boolean): void {
    const { waiters, batch } = this;
    const { member } = this.parts;
    const lengths: number[] = [];
    const count = batch.length;
    // Rebuild the batch in place, without the commands that the leader could not read.
    batch.length = 0;
    for (let i = 0; i < count; i++) {
      const sequence = batch.at(i);
      const slot = sequence & waiters.mask;
      let chunk = waiters.chunks[slot] as Uint8Array;
      let start = waiters.starts[slot] as number;
      let length = waiters.lengths[slot] as number;
      if (chunk[start + 1] === envelopeKinds.keptIdCommand && !this.parts.features.has(member.role?.leader ?? 0, 'idRetention')) {
        chunk = withoutRetention(chunk.subarray(start, start + length));
        [start, length] = [0, chunk.length];
      }
      const feature = featureOfEntry[chunk[start + 1] as number];
      const obstacle = feature && this.parts.features.obstacle(feature, member.role?.leader ?? 0);
      if (obstacle !== undefined) {
        this.refusals.unprepared(sequence, member.error('E_VERSION', obstacle, 'not-applied'));
        continue;
      }
      lengths.push(length);
      member.memory.proposed(length);
      this.parts.staging.builder.add(chunk, start, length);
      waiters.markDispatched(slot);
      batch.push(sequence);
    }
    if (batch.length === 0) return;
    member.counters.forwarded += batch.length;
    const timeoutsMs = timeoutsOf(waiters, batch, now);
    this.parts.forwarding.send(link, batch.keep(), {
      lengths,
      timeoutsMs,
      overtakes,
      body: this.parts.staging.builder.finish().body,
    });
    this.parts.forwarding.trim(waiters.lowest);
  }

  /** Handles the refusal of a whole batch that this member forwarded. */
  refused(link: LinkId, sequences: BatchSequences, code: ConsensusErrorCode): void {
    const { holdUntilMs } = this;
    for (let i = 0; i < sequences.count; i++) this.neverAppended(sequenceAt(sequences, i), code);
    // A refusal from a former leader is no reason to back off from the current one.
    if (link !== this.parts.forwarding.leaderLink()) this.holdUntilMs = holdUntilMs;
    else if (code === 'E_NOT_READY' && !this.gotNotReady) {
      // Retry at once the first time. A batch often arrives together with the acknowledgement that makes a new leader ready.
      this.gotNotReady = true;
      this.holdUntilMs = holdUntilMs;
    }
  }

  /** Handles a command whose latest attempt was never appended, or was skipped. It is retried after a delay, unless the refusal is final. */
  neverAppended(sequence: number, code: ConsensusErrorCode): void {
    const { waiters } = this;
    if (!waiters.isDispatched(sequence) || this.refusals.answerRefused(sequence, code)) return;
    waiters.requeue(sequence);
    this.parts.patches?.order.returned();
    const { member } = this.parts;
    this.holdUntilMs = member.now() + member.options.limits.retryMs;
  }

  /**
   * Called when this member leaves an era. If it has applied all of that era, the commands in flight are void, so they can be retried without
   * an id. A command that is in doubt already may be part of a snapshot.
   */
  endEra(hasAppliedAll: boolean): void {
    const { waiters } = this;
    this.parts.staging.runs.list = [];
    this.parts.forwarding.forget();
    for (const sequence of hasAppliedAll ? waiters.all() : [])
      if ((at(waiters.flags, sequence & waiters.mask) & waiterFlags.inDoubt) === 0) this.neverAppended(sequence, 'E_NOT_LEADER');
  }

  /** Cancels the retry delay. Called when the role or the leader changes. */
  resume(): void {
    this.holdUntilMs = 0;
    this.gotNotReady = false;
  }

  /**
   * Called when the leader or the link to it has changed, or a snapshot has replaced entries. In-flight commands with a session
   * or an id are retried, because apply deduplicates them. All other in-flight commands are now in doubt. For `confirm`, see
   * `InDoubtCommands.begin`.
   */
  lost(confirm: (done: () => void) => void): void {
    this.inDoubt.retryRepeatable();
    if (!this.parts.member.leading) this.parts.member.memory.drained();
    this.inDoubt.begin(confirm);
  }

  /** Returns the time of the next deadline or retry. */
  nextDeadlineMs(now: number): number {
    const earliestDeadlineMs = Math.min(this.waiters.earliestDeadlineMs, this.inDoubt.deadlineMs);
    const holding = this.waiters.hasWaiting && this.holdUntilMs > now;
    return holding ? Math.min(this.holdUntilMs, earliestDeadlineMs) : earliestDeadlineMs;
  }

  giveUpAll(how: Ending): void {
    this.refusals.giveUpAll(`this member ${how}`);
  }
}
