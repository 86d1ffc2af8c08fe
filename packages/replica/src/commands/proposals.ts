import { at, invariant, payloadBytes } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode, Index, LinkId, RejectReason } from '@quorate/interface';
import { textOf } from '@quorate/interface/internal';
import type { ApplyCost } from '../apply/apply-cost.ts';
import type { Ending, Uses } from '../components.ts';
import { applicationOf } from '../deploys/application.ts';
import type { EngineWatch } from '../disk-health/engine-watch.ts';
import { featureOfEntry } from '../features/feature-table.ts';
import type { Features } from '../features/features.ts';
import type { ClusterClock } from '../time/cluster-clock.ts';
import type { PeerLinks } from '../peers/links.ts';
import { Backlog } from './backlog.ts';
import { ensureOwnBytes } from './command-slab.ts';
import { InDoubtCommands } from './in-doubt-commands.ts';
import { envelopeBytes, envelopeKinds, isLeaderOnly, ownEntry, principalOf, writeEnvelope } from '../apply/envelope.ts';
import type { EnvelopeKind } from '../apply/envelope.ts';
import type { ForwardedFrame } from './forwarded-batches.ts';
import { timeoutAt, timeoutsOf } from './forwarded-timeouts.ts';
import type { FailedPrepare } from './forwarding.ts';
import { commandOverheadBytes } from '../memory/memory-gate.ts';
import { OpenRuns } from './open-runs.ts';
import type { OpenRun } from './open-runs.ts';
import { type PatchParts, PatchProposals } from './patch-proposals.ts';
import { preloadOwn, preloads } from './preloading.ts';
import { keepsCode } from './prepare-command.ts';
import { refusalCodes, type RefusalParts, Refusals } from './refusals.ts';
import { sequenceAt, SequenceList } from './run-builder.ts';
import type { BatchSequences } from './run-builder.ts';
import { Staging } from './staging.ts';
import { flagsOf } from './submission.ts';
import type { Submission } from './submission.ts';
import { waiterFlags, type Waiters, waiterStates } from './waiters.ts';

/** The components of the member that `Proposals` uses. */
export interface ProposalParts<M> extends Omit<RefusalParts<M>, 'inDoubt' | 'backlog' | 'patches'> {
  readonly features: Uses<Features<M>, 'obstacle' | 'entryObstacle'>;
  readonly clock: ClusterClock;
  readonly apply: PatchParts<M>['apply'] & { readonly cost: ApplyCost };
  readonly links: RefusalParts<M>['links'] & PeerLinks;
  /** Defined if the state is on disk. */
  readonly engineWatch: Pick<EngineWatch<M>, 'preloaded'> | undefined;
}

/** The initial size of the slab on a node, where most replicas are idle. */
const smallSlabBytes = 1024;

const memoryRetryMs = 2;

/**
 * Tracks the commands of this member's callers from `submit` to the reply. The commands of one turn form a batch, which a leader
 * proposes and a follower forwards in one frame. A command is queued until there is a leader to take it, and is then tracked
 * until this member applies it or its deadline passes.
 */
export class Proposals<M> {
  readonly waiters: Waiters;
  readonly refusals: Refusals<M>;
  readonly inDoubt: InDoubtCommands<M>;
  readonly backlog: Backlog<M>;
  readonly parts: ProposalParts<M>;
  /** Defined if the state has mutations. */
  readonly patches: PatchProposals<M> | undefined;
  /** The index of the last command that this member has appended as the leader. */
  appendedUpTo: Index = 0;
  private staging: Staging<M>;
  private batch = new SequenceList();
  private readonly runs = new OpenRuns();
  private nextId = 1;
  /** The highest index that may hold a command forwarded by another member. */
  private forwardedUpTo: Index = 0;
  private lastForwarder: LinkId = 0;
  /** After a refusal, no command is passed to the leader before this time, unless the leader changes. */
  private holdUntilMs = 0;
  /** True once the current leader has refused a batch with `E_NOT_READY`. */
  private gotNotReady = false;
  /** True if the next command waits for `DurableState.preload` in the next turn. */
  private isLoading = false;

  constructor(parts: ProposalParts<M>) {
    this.parts = parts;
    this.waiters = parts.waiters;
    const patches = applicationOf(parts.member.options.stateMachine)?.patches;
    this.patches = patches?.areMade === true ? new PatchProposals(parts, patches) : undefined;
    this.backlog = new Backlog(parts, this.runs);
    this.inDoubt = new InDoubtCommands(parts.member, this.waiters);
    this.refusals = new Refusals({ inDoubt: this.inDoubt, backlog: this.backlog, patches: this.patches, ...parts });
    this.staging = new Staging(parts, this.patches, parts.member.share && smallSlabBytes);
  }

  /** Frees the buffers that have grown with the load, and lets go of the last commands. Called between batches. */
  trim(): void {
    const { forwarding } = this.parts;
    this.staging = new Staging(this.parts, this.patches, smallSlabBytes);
    this.batch = new SequenceList();
    this.waiters.trim();
    forwarding.trim(this.waiters.lowest);
    forwarding.dropReader();
  }

  /** Queues a command. Returns its sequence number, or 0 if it was refused. */
  submit(submission: Submission): number {
    const { member } = this.parts;
    const urgent = submission.urgent === true || (isLeaderOnly(submission.kind) && submission.isFenced !== true);
    const refusal = this.refusals.refuseNew(submission.command.length, urgent);
    if (refusal !== undefined) {
      member.deliver(submission.receiver, submission.token, refusal, undefined);
      return 0;
    }
    const { command, position } = submission;
    const principal = submission.id && principalOf(submission.id);
    const headBytes = envelopeBytes(submission.kind) + (principal?.length ?? 0);
    const length = headBytes + command.length;
    const { slab } = this.staging;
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
    });
    slab.chunk.set(command, start + headBytes);
    this.waiters.add({
      receiver: submission.receiver,
      token: submission.token,
      deadlineMs: submission.deadlineMs,
      wantedUntilMs: submission.deadlineMs - (submission.slackMs ?? 0),
      flags: flagsOf(submission),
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
    this.backlog.observe(now);
    const { member, apply } = this.parts;
    const { lowest, firstWaiting } = this.waiters;
    if (member.leading ? this.runs.list.length === 0 && apply.applied >= this.appendedUpTo : lowest >= firstWaiting)
      member.memory.drained();
  }

  /** True while the leader cannot stamp or run commands yet. It must be asked before commands are proposed. */
  holdsCommands(): boolean {
    return this.parts.clock.holdsCommands() || this.patches?.holdsCommands(this.runs.list.length > 0) === true;
  }

  /** Proposes the queued commands, or forwards them to the leader if there is one. Called once per turn. */
  flush(now: number): void {
    const { member, forwarding } = this.parts;
    if (!this.waiters.hasWaiting || now < this.holdUntilMs) return this.backlog.drained('own');
    this.isLoading = false;
    if (member.leading) return this.proposeOwnCallers(now);
    this.backlog.drained('own');
    const link = forwarding.leaderLink();
    if (link === undefined) return;
    if (this.patches?.order.awaitsReturns(this.waiters, now) !== true)
      while (this.waiters.hasWaiting && forwarding.hasRoom(link) && this.collect(member.memory.beginBatch(true)))
        this.forward(link, now);
    // No event reports when the link's send queue has room again, so poll.
    if (this.waiters.hasWaiting)
      this.holdUntilMs = now + (forwarding.hasRoom(link) ? memoryRetryMs : member.options.limits.retryMs);
  }

  private proposeOwnCallers(now: number): void {
    const { member } = this.parts;
    const { waiters } = this;
    const backlog = this.backlog.isNeeded ? this.backlog : undefined;
    if (backlog?.begin('own') === false) return;
    const untilMs = preloads(this.parts) ? member.now() + member.options.limits.sliceMs : undefined;
    while (waiters.hasWaiting && this.collect(member.memory.beginBatch(true), untilMs)) {
      if (untilMs !== undefined) backlog?.loaded();
      this.propose(now, backlog);
      if (backlog?.isUsedUp === true) break;
    }
    const isCutShort = waiters.hasWaiting && backlog?.isUsedUp === true;
    backlog?.end('own', isCutShort);
    if (this.isLoading) member.request();
    // The rest waits until the commands in flight have shown how much memory they need.
    else if (waiters.hasWaiting && !isCutShort) this.holdUntilMs = now + memoryRetryMs;
  }

  /** Collects the next queued commands into `batch`, up to the size of one frame. Returns false if there are none. */
  private collect(maxBytes: number, loadUntilMs?: number): boolean {
    if (maxBytes === 0 || this.isLoading) return false;
    const { waiters, batch } = this;
    const { forwardBytes } = this.parts.member.options.limits;
    batch.length = 0;
    let bytes = 0;
    let sequence = Math.max(waiters.firstWaiting, waiters.lowest);
    for (; sequence < waiters.next; sequence++) {
      const slot = sequence & waiters.mask;
      if (waiters.states[slot] !== waiterStates.waiting) continue;
      bytes += waiters.lengths[slot] as number;
      if (batch.length > 0 && (bytes > forwardBytes || bytes + batch.length * commandOverheadBytes > maxBytes)) break;
      this.isLoading =
        loadUntilMs !== undefined && !preloadOwn(this.parts, waiters, slot, batch.length > 0 ? loadUntilMs : Infinity);
      if (this.isLoading) break;
      batch.push(sequence);
    }
    waiters.firstWaiting = sequence;
    if (batch.length === 0) return false;
    this.inDoubt.dispatched(batch.at(batch.length - 1));
    return true;
  }

  private propose(now: number, backlog: Backlog<M> | undefined): void {
    const { member, clock } = this.parts;
    const { waiters, batch } = this;
    const stamp = { clusterMs: clock.stamp(now), wallMs: member.options.host.wallMs() };
    const { length } = batch;
    // Rebuild the batch in place, without the commands for which `prepare` fails.
    batch.length = 0;
    for (let i = 0; i < length; i++) {
      const sequence = batch.at(i);
      const slot = sequence & waiters.mask;
      if (backlog?.isUsedUp === true) {
        waiters.firstWaiting = sequence;
        break;
      }
      // The callback of an earlier command that has failed may have withdrawn this one.
      if (waiters.states[slot] !== waiterStates.waiting) continue;
      if (backlog?.isLate(waiters.wantedUntil[slot] as number) === true && this.refusals.dropLate(sequence)) continue;
      ensureOwnBytes(waiters, this.staging.slab, slot);
      const chunk = waiters.chunks[slot] as Uint8Array;
      const error = this.staging.addStamped(
        chunk,
        waiters.starts[slot] as number,
        waiters.lengths[slot] as number,
        stamp,
        waiters.flags[slot],
      );
      if (backlog !== undefined) this.ran();
      if (error !== undefined) {
        this.refusals.unprepared(sequence, error);
        continue;
      }
      waiters.markDispatched(slot);
      batch.push(sequence);
    }
    if (batch.length > 0) this.proposeRun({ own: batch.keep(), forwarded: undefined });
  }

  private ran(): void {
    const durationMs = this.backlog.ran();
    this.patches?.ran(durationMs);
  }

  /** Proposes the rest of a validated batch, which is stamped in place. If `isSliced`, it stops when the backlog's slice is used up. */
  proposeForwarded(frame: ForwardedFrame, isSliced: boolean): void {
    const { member, clock, forwarding } = this.parts;
    const { link, message, raw, count: from } = frame;
    const { token, lengths } = message;
    const backlog = isSliced ? this.backlog : undefined;
    const stamp = { clusterMs: clock.stamp(member.now()), wallMs: member.options.host.wallMs() };
    const unprepared: FailedPrepare[] = [];
    let late: ConsensusError | undefined;
    for (; frame.count < lengths.length; frame.count += 1) {
      if (backlog?.isUsedUp === true) break;
      const length = lengths[frame.count] as number;
      const isLate = backlog?.isLate(frame.arrivedMs + timeoutAt(message, frame.count)) === true;
      const isDropped = isLate && this.patches?.logsLate(raw[frame.start + 1]) !== true;
      const flags = isLate ? waiterFlags.late : 0;
      const error = isDropped
        ? (late ??= this.backlog.lateError())
        : this.staging.addStamped(raw, frame.start, length, stamp, flags);
      if (backlog !== undefined && !isDropped) this.ran();
      if (error !== undefined)
        unprepared.push({ position: frame.count, why: keepsCode(error.code) ? error.message : textOf(error), error });
      frame.start += length;
    }
    this.lastForwarder = link;
    const forwarded = { link, message, from, to: frame.count };
    if (unprepared.length < frame.count - from) this.proposeRun({ own: undefined, forwarded });
    // An older member is not told, so its callers time out instead.
    if (unprepared.length > 0 && message.hearsUnprepared === true) forwarding.reportPrepareFailures(link, token, unprepared);
  }

  /** Proposes an entry of the replica itself at once, ahead of the queued commands and regardless of load. Its `sessionCommand` carries only the time. */
  proposeOwn(kind: EnvelopeKind, number: number, onRejected: () => void, command: Uint8Array = new Uint8Array(0)): void {
    const { member, clock, features } = this.parts;
    const feature = featureOfEntry[kind];
    invariant(!feature || !features.entryObstacle(feature), 'the replica proposes only entries that every member can read');
    if (kind === envelopeKinds.useVersion) this.patches?.endChain();
    // Use a sequence number that no caller's command will ever reach, so that no caller gets this entry's reply.
    const sequence = Number.MAX_SAFE_INTEGER - this.nextId;
    const origin = { origin: member.options.self, incarnation: member.identity?.incarnation ?? 0, sequence };
    const bytes = ownEntry({ kind, ...origin, number }, command);
    this.staging.stamper.stamp(bytes, clock.stamp(member.now()), member.options.host.wallMs(), 0);
    member.memory.proposed(command.length);
    this.staging.builder.add(bytes, 0, bytes.length);
    this.proposeRun({ own: undefined, forwarded: undefined, onRejected });
  }

  private proposeRun({ own, forwarded, onRejected }: Omit<OpenRun, 'firstId' | 'count' | 'bytes' | 'reported'>): void {
    const { member } = this.parts;
    const payloads = this.staging.builder.finish();
    const { count, body, ends, checksums } = payloads;
    const firstId = this.nextId;
    this.nextId += count;
    this.runs.list.push({ firstId, count, bytes: payloadBytes(payloads), reported: 0, own, forwarded, onRejected });
    member.counters.proposed += count;
    member.meter.calls += count;
    member.step({ type: 'propose', run: { firstId, count, body, ends, checksums } });
  }

  private forward(link: LinkId, now: number): void {
    const { waiters, batch } = this;
    const { member } = this.parts;
    const lengths: number[] = [];
    const count = batch.length;
    // Rebuild the batch in place, without the commands that the leader could not read.
    batch.length = 0;
    for (let i = 0; i < count; i++) {
      const sequence = batch.at(i);
      const slot = sequence & waiters.mask;
      const chunk = waiters.chunks[slot] as Uint8Array;
      const start = waiters.starts[slot] as number;
      const feature = featureOfEntry[chunk[start + 1] as number];
      const obstacle = feature && this.parts.features.obstacle(feature, member.role?.leader ?? 0);
      if (obstacle !== undefined) {
        this.refusals.unprepared(sequence, member.error('E_VERSION', obstacle, 'not-applied'));
        continue;
      }
      const length = waiters.lengths[slot] as number;
      lengths.push(length);
      member.memory.proposed(length);
      this.staging.builder.add(chunk, start, length);
      waiters.markDispatched(slot);
      batch.push(sequence);
    }
    if (batch.length === 0) return;
    member.counters.forwarded += batch.length;
    const timeoutsMs = timeoutsOf(waiters, batch, now);
    this.parts.forwarding.send(link, batch.keep(), { lengths, timeoutsMs, body: this.staging.builder.finish().body });
    this.parts.forwarding.trim(waiters.lowest);
  }

  /**
   * True if this commit lets the leader reply to its own callers, and no follower is waiting to reply to any. The followers can
   * then be notified after the replies.
   */
  isOnlyOneToAnswer(commit: Index): boolean {
    const { member, apply } = this.parts;
    return member.leading && this.waiters.pending > 0 && commit > apply.applied && this.forwardedUpTo <= apply.applied;
  }

  /** Returns the link of the member that forwarded last, if this commit covers all forwarded commands. */
  forwarderAwaiting(commit: Index): LinkId | undefined {
    return this.forwardedUpTo > this.parts.apply.applied && this.forwardedUpTo <= commit ? this.lastForwarder : undefined;
  }

  appended(first: number, count: number, index: Index): void {
    this.appendedUpTo = index + count - 1;
    if (this.runs.list.some(({ own }) => own === undefined)) this.forwardedUpTo = index + count - 1;
    const { share } = this.parts.member;
    if (share !== undefined)
      for (const { firstId, bytes, own } of this.runs.list)
        if (firstId >= first && firstId < first + count) share.noteAppended(index + count - 1, bytes, own !== undefined);
    this.runs.report(first, count);
  }

  rejected(first: number, count: number, reason: RejectReason): void {
    this.patches?.endChain();
    this.runs.report(first, count, (run, from, to) => {
      if (run.forwarded !== undefined) this.parts.forwarding.refuse(run.forwarded, refusalCodes[reason]);
      else if (run.own === undefined) run.onRejected?.();
      else for (let id = from; id < to; id++) this.neverAppended(sequenceAt(run.own, id - run.firstId), refusalCodes[reason]);
    });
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
    this.patches?.order.returned();
    const { member } = this.parts;
    this.holdUntilMs = member.now() + member.options.limits.retryMs;
  }

  /**
   * Called when this member leaves an era. If it has applied all of that era, the commands in flight are void, so they can be retried without
   * an id. A command that is in doubt already may be part of a snapshot.
   */
  endEra(hasAppliedAll: boolean): void {
    const { waiters } = this;
    this.runs.list = [];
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
