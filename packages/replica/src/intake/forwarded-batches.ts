import { at } from '@quorate/interface';
import type { ConsensusError, ConsensusErrorCode, LinkId } from '@quorate/interface';
import type { Forward } from '@quorate/runtime';
import { ShortTimeout, textOf } from '@quorate/runtime/internal';
import { needsNumber } from '../apply/envelope.ts';
import { timeoutAt } from '../commands/forwarded-timeouts.ts';
import type { FailedPrepare } from '../commands/forwarding.ts';
import { keepsCode } from '../commands/prepare-command.ts';
import { waiterFlags } from '../commands/waiters.ts';
import type { ReplicaContext } from '../replica-context.ts';
import { type Backlog, lateText } from './backlog.ts';
import type { IntakeParts } from './intake.ts';
import { preload, preloads } from './preloading.ts';

/** A batch that a follower has forwarded. */
interface ForwardedFrame {
  readonly link: LinkId;
  readonly message: Forward;
  readonly raw: Uint8Array;
  readonly arrivedMs: number;
  /** The leadership under which it has arrived. */
  readonly role: unknown;
  /** The number and the size of the commands that are proposed or have failed. */
  count: number;
  start: number;
  /** The same for the commands for which `DurableState.preload` has read all that they need. */
  loadedCount: number;
  loadedBytes: number;
}

interface Queue {
  frames: ForwardedFrame[];
  bytes: number;
}

/** Proposes or refuses forwarded batches in order. A batch that takes longer than a time slice is proposed in parts. */
export class ForwardedBatches<M> {
  /** The link of the batch that was proposed last. */
  lastLink: LinkId = 0;
  private readonly member: ReplicaContext<M>;
  private readonly parts: IntakeParts<M>;
  private readonly holdsCommands: () => boolean;
  /** Batches that may overtake have a queue of their own, so that the others cannot take their room. */
  private readonly overtaking: Queue = { frames: [], bytes: 0 };
  private readonly others: Queue = { frames: [], bytes: 0 };
  private readonly short = new ShortTimeout();
  /** True if the last slice has ended with a batch that overtook others. Those others then get the next one. */
  private hasOvertaken = false;
  /** True while the rest of a batch waits for something that may end without a turn. */
  private isHeld = false;

  constructor(parts: IntakeParts<M>, holdsCommands: () => boolean) {
    this.member = parts.member;
    this.parts = parts;
    this.holdsCommands = holdsCommands;
  }

  take(link: LinkId, message: Forward, raw: Uint8Array): void {
    const { member, parts } = this;
    const queue = message.overtakes === true ? this.overtaking : this.others;
    const isDirect = this.isEmpty && !parts.backlog.isNeeded && !preloads(parts);
    const [arrivedMs, { role }] = [isDirect ? 0 : member.now(), member];
    const frame = { link, message, raw, arrivedMs, role, count: 0, start: 0, loadedCount: 0, loadedBytes: 0 };
    if (isDirect) {
      if (this.admits(frame)) this.propose(frame, undefined);
    } else if (queue.bytes > member.options.limits.core.uncommittedBytes) this.refuse(frame, 'E_OVERLOADED');
    else {
      queue.frames.push(frame);
      queue.bytes += raw.length;
      for (let i = 0; i < message.lengths.length; i++)
        parts.backlog.lateness.arrived(this.short, timeoutAt(message, i), arrivedMs);
    }
  }

  /** The sender takes these batches for lost. */
  linkDown(link: LinkId): void {
    for (const queue of [this.overtaking, this.others]) {
      queue.frames = queue.frames.filter((frame) => frame.link !== link);
      queue.bytes = queue.frames.reduce((sum, { raw }) => sum + raw.length, 0);
    }
  }

  private get isEmpty(): boolean {
    return this.others.frames.length + this.overtaking.frames.length === 0;
  }

  /** Called once per turn. */
  work(): void {
    const { backlog } = this.parts;
    this.isHeld = false;
    if (backlog.exists) this.dropLate();
    if (this.isEmpty) return backlog.drained('forwarded');
    // Refusals need no time slice, and must not wait for one.
    const mayRun = this.member.leading && this.member.servesFollowers;
    if (mayRun && !backlog.begin('forwarded')) return undefined;
    const loadUntilMs = this.member.now() + this.member.options.limits.sliceMs;
    for (const queue of this.hasOvertaken ? [this.others, this.overtaking] : [this.overtaking, this.others])
      if (!this.workOn(queue, mayRun, loadUntilMs)) break;
    return mayRun ? backlog.end('forwarded', !this.isEmpty && !this.isHeld) : undefined;
  }

  /** Returns true if the queue has become empty. */
  private workOn(queue: Queue, mayRun: boolean, loadUntilMs: number): boolean {
    const { backlog } = this.parts;
    let done = 0;
    for (const frame of queue.frames) {
      if (mayRun && (backlog.isUsedUp || !this.load(frame, loadUntilMs))) break;
      if (this.admits(frame)) {
        this.hasOvertaken = queue === this.overtaking;
        this.propose(frame, backlog);
        if (frame.count < frame.message.lengths.length) break;
      } else if (this.isHeld) break;
      queue.bytes -= frame.raw.length;
      done += 1;
    }
    queue.frames.splice(0, done);
    return queue.frames.length === 0;
  }

  nextDeadlineMs(now: number): number {
    return this.isHeld ? now + this.member.options.limits.retryMs : Number.POSITIVE_INFINITY;
  }

  /** Proposes the rest of a batch, which is stamped in place. With a `backlog`, it stops when the slice is used up. */
  private propose(frame: ForwardedFrame, backlog: Backlog<M> | undefined): void {
    const { member, staging, forwarding } = this.parts;
    const { link, message, raw, count: from } = frame;
    const { token, lengths } = message;
    const stamp = staging.stampAt(member.now());
    const unprepared: FailedPrepare[] = [];
    let late: ConsensusError | undefined;
    for (; frame.count < lengths.length; frame.count += 1) {
      if (backlog?.isUsedUp === true) break;
      const length = lengths[frame.count] as number;
      const isLate = backlog !== undefined && this.isLate(frame, backlog.nowMs);
      const isDropped = isLate && !needsNumber(raw, frame.start);
      const flags = isLate ? waiterFlags.late : 0;
      const error = isDropped ? (late ??= backlog.lateError()) : staging.addStamped(raw, frame.start, length, stamp, flags);
      if (!isDropped) backlog?.ran();
      if (error !== undefined)
        unprepared.push({ position: frame.count, why: keepsCode(error.code) ? error.message : textOf(error), error });
      frame.start += length;
    }
    this.lastLink = link;
    const forwarded = { link, message, from, to: frame.count };
    if (unprepared.length < frame.count - from) staging.proposeRun({ own: undefined, forwarded });
    if (unprepared.length > 0) forwarding.reportPrepareFailures(link, token, unprepared);
  }

  /** True if the next command of a batch would not be answered in time. */
  private isLate({ message, count, arrivedMs }: ForwardedFrame, now: number): boolean {
    const { lateness } = this.parts.backlog;
    return lateness.isLate(
      lateness.dueMs(this.short, arrivedMs + timeoutAt(message, count), arrivedMs, message.token + count),
      now,
    );
  }

  /** Drops the oldest commands without waiting for a time slice, so that their callers learn the outcome before they give up. */
  private dropLate(): void {
    const { forwarding } = this.parts;
    const nowMs = this.member.now();
    for (let frame = this.others.frames[0]; frame !== undefined; frame = this.others.frames[0]) {
      const { link, message, raw } = frame;
      const dropped: FailedPrepare[] = [];
      for (; frame.count < message.lengths.length; frame.start += at(message.lengths, frame.count++)) {
        if (!this.isLate(frame, nowMs) || needsNumber(raw, frame.start)) break;
        dropped.push({ position: frame.count, why: `E_TIMEOUT: ${lateText}` });
      }
      if (dropped.length > 0) forwarding.reportPrepareFailures(link, message.token, dropped);
      if (frame.count < message.lengths.length) return;
      this.others.frames.shift();
      this.others.bytes -= raw.length;
    }
  }

  /** Returns false if the batch was refused, or `isHeld` has been set. */
  private admits(frame: ForwardedFrame): boolean {
    const { member } = this;
    const isDeposed = frame.role !== member.role;
    const refusal = this.refusal(frame) ?? (isDeposed ? 'E_NOT_READY' : undefined);
    if (refusal === undefined) return true;
    // The sender of an earlier release cannot be told that only the rest is refused.
    this.isHeld = frame.count > 0 && !isDeposed && member.leading && member.servesFollowers;
    if (!this.isHeld) this.refuse(frame, refusal);
    return false;
  }

  private refuse({ link, message, raw, count }: ForwardedFrame, code: ConsensusErrorCode): void {
    if (code === 'E_NOT_READY') this.parts.patches?.refused(message, raw);
    this.parts.forwarding.refuse({ link, message, from: count, to: message.lengths.length }, code);
  }

  private refusal({
    count,
    raw,
    message,
  }: ForwardedFrame): 'E_NOT_LEADER' | 'E_NOT_READY' | 'E_TRANSFERRING' | 'E_OVERLOADED' | undefined {
    const { member, apply, writer } = this.parts;
    if (member.role?.role !== 'leader') return 'E_NOT_LEADER';
    if (!member.leading || this.holdsCommands()) return 'E_NOT_READY';
    if (!member.servesFollowers) return 'E_TRANSFERRING';
    if (writer.isBehind || member.memory.beginBatch(false) === 0) return 'E_OVERLOADED';
    const isFull =
      apply.unapplied > member.options.limits.unappliedEntries ||
      member.share?.commands.take(count === 0 ? raw.length : 0, message.overtakes) === false;
    return isFull ? 'E_OVERLOADED' : undefined;
  }

  /** Returns false if the state machine has more to read for the batch. */
  private load(frame: ForwardedFrame, untilMs: number): boolean {
    const { parts } = this;
    const { lengths } = frame.message;
    if (!preloads(parts) || frame.role !== this.member.role) return true;
    for (let isFirst = true; frame.loadedCount < lengths.length; isFirst = false) {
      const end = frame.loadedBytes + at(lengths, frame.loadedCount);
      if (!isFirst && this.member.now() >= untilMs) return false;
      if (!preload(parts, frame.raw.subarray(frame.loadedBytes, end))) return false;
      frame.loadedCount += 1;
      frame.loadedBytes = end;
    }
    parts.backlog.loaded();
    return true;
  }
}
