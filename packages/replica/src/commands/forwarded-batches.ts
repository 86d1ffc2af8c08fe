import { at } from '@quorate/interface';
import type { ConsensusErrorCode, Forward, LinkId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { Member } from '../member.ts';
import { lateText } from './backlog.ts';
import { timeoutAt } from './forwarded-timeouts.ts';
import type { FailedPrepare } from './forwarding.ts';
import { preload, preloads } from './preloading.ts';
import type { Proposals } from './proposals.ts';

/** A batch that a follower has forwarded. */
export interface ForwardedFrame {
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

type Used<M> = Uses<Proposals<M>, 'parts' | 'patches' | 'backlog' | 'proposeForwarded'>;

/** Proposes or refuses forwarded batches in order. A batch that takes longer than a time slice is proposed in parts. */
export class ForwardedBatches<M> {
  private readonly member: Member<M>;
  private readonly proposals: Used<M>;
  private readonly holdsCommands: () => boolean;
  private queue: ForwardedFrame[] = [];
  private queuedBytes = 0;
  /** True while the rest of a batch waits for something that may end without a turn. */
  private isHeld = false;

  constructor(proposals: Used<M>, holdsCommands: () => boolean) {
    this.member = proposals.parts.member;
    this.proposals = proposals;
    this.holdsCommands = holdsCommands;
  }

  take(link: LinkId, message: Forward, raw: Uint8Array): void {
    const { member, proposals } = this;
    const isDirect = this.queue.length === 0 && !proposals.backlog.isNeeded && !preloads(proposals.parts);
    const [arrivedMs, { role }] = [isDirect ? 0 : member.now(), member];
    const frame = { link, message, raw, arrivedMs, role, count: 0, start: 0, loadedCount: 0, loadedBytes: 0 };
    if (isDirect) {
      if (this.admits(frame)) proposals.proposeForwarded(frame, false);
    } else if (this.queuedBytes > member.options.limits.core.uncommittedBytes) this.refuse(frame, 'E_OVERLOADED');
    else {
      this.queue.push(frame);
      this.queuedBytes += raw.length;
    }
  }

  /** The sender takes these batches for lost. */
  linkDown(link: LinkId): void {
    this.queue = this.queue.filter((frame) => frame.link !== link);
    this.queuedBytes = this.queue.reduce((sum, { raw }) => sum + raw.length, 0);
  }

  /** Called once per turn. */
  work(): void {
    const { backlog } = this.proposals;
    this.isHeld = false;
    if (backlog.exists) this.dropLate();
    if (this.queue.length === 0) return backlog.drained('forwarded');
    // Refusals need no time slice, and must not wait for one.
    const mayRun = this.member.leading && this.member.servesFollowers;
    if (mayRun && !backlog.begin('forwarded')) return undefined;
    const loadUntilMs = this.member.now() + this.member.options.limits.sliceMs;
    let done = 0;
    for (const frame of this.queue) {
      if (mayRun && (backlog.isUsedUp || !this.load(frame, loadUntilMs))) break;
      if (this.admits(frame)) {
        this.proposals.proposeForwarded(frame, true);
        if (frame.count < frame.message.lengths.length) break;
      } else if (this.isHeld) break;
      this.queuedBytes -= frame.raw.length;
      done += 1;
    }
    this.queue.splice(0, done);
    return mayRun ? backlog.end('forwarded', this.queue.length > 0 && !this.isHeld) : undefined;
  }

  nextDeadlineMs(now: number): number {
    return this.isHeld ? now + this.member.options.limits.retryMs : Number.POSITIVE_INFINITY;
  }

  /** Drops the oldest commands without waiting for a time slice, so that their callers learn the outcome before they give up. */
  private dropLate(): void {
    const { backlog, patches, parts } = this.proposals;
    const nowMs = this.member.now();
    for (let frame = this.queue[0]; frame !== undefined; frame = this.queue[0]) {
      const { link, message, raw, arrivedMs } = frame;
      const dropped: FailedPrepare[] = [];
      for (; frame.count < message.lengths.length; frame.start += at(message.lengths, frame.count++)) {
        if (
          !backlog.isLate(arrivedMs + timeoutAt(message, frame.count), nowMs) ||
          patches?.logsLate(raw[frame.start + 1]) === true
        )
          break;
        dropped.push({ position: frame.count, why: `E_TIMEOUT: ${lateText}` });
      }
      if (dropped.length > 0) parts.forwarding.reportPrepareFailures(link, message.token, dropped);
      if (frame.count < message.lengths.length) return;
      this.queue.shift();
      this.queuedBytes -= raw.length;
    }
  }

  /** Returns false if the batch was refused, or `isHeld` has been set. */
  private admits(frame: ForwardedFrame): boolean {
    const { member } = this;
    const isDeposed = frame.role !== member.role;
    const refusal = this.refusal(frame.count === 0 ? frame.raw.length : 0) ?? (isDeposed ? 'E_NOT_READY' : undefined);
    if (refusal === undefined) return true;
    // The sender of an earlier release cannot be told that only the rest is refused.
    this.isHeld = frame.count > 0 && !isDeposed && member.leading && member.servesFollowers;
    if (!this.isHeld) this.refuse(frame, refusal);
    return false;
  }

  private refuse({ link, message, raw, count }: ForwardedFrame, code: ConsensusErrorCode): void {
    if (code === 'E_NOT_READY') this.proposals.patches?.refused(message, raw);
    this.proposals.parts.forwarding.refuse({ link, message, from: count, to: message.lengths.length }, code);
  }

  private refusal(bytes: number): 'E_NOT_LEADER' | 'E_NOT_READY' | 'E_TRANSFERRING' | 'E_OVERLOADED' | undefined {
    const { member, apply, writer } = this.proposals.parts;
    if (member.role?.role !== 'leader') return 'E_NOT_LEADER';
    if (!member.leading || this.holdsCommands()) return 'E_NOT_READY';
    if (!member.servesFollowers) return 'E_TRANSFERRING';
    if (writer.isBehind || member.memory.beginBatch(false) === 0) return 'E_OVERLOADED';
    const isFull = apply.unapplied > member.options.limits.unappliedEntries || member.share?.commands.take(bytes) === false;
    return isFull ? 'E_OVERLOADED' : undefined;
  }

  /** Returns false if the state machine has more to read for the batch. */
  private load(frame: ForwardedFrame, untilMs: number): boolean {
    const { parts, backlog } = this.proposals;
    const { lengths } = frame.message;
    if (!preloads(parts) || frame.role !== this.member.role) return true;
    for (let isFirst = true; frame.loadedCount < lengths.length; isFirst = false) {
      const end = frame.loadedBytes + at(lengths, frame.loadedCount);
      if (!isFirst && this.member.now() >= untilMs) return false;
      if (!preload(parts, frame.raw.subarray(frame.loadedBytes, end))) return false;
      frame.loadedCount += 1;
      frame.loadedBytes = end;
    }
    backlog.loaded();
    return true;
  }
}
