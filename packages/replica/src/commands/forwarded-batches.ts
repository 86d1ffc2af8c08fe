import type { Forward, LinkId } from '@quorate/interface';
import type { Uses } from '../components.ts';
import type { Member } from '../member.ts';
import { preload, preloads } from './preloading.ts';
import type { Proposals } from './proposals.ts';

/** A batch that a follower has forwarded. */
interface ForwardedFrame {
  readonly link: LinkId;
  readonly message: Forward;
  readonly raw: Uint8Array;
}

interface Loading extends ForwardedFrame {
  /** The leadership under which it has arrived. */
  readonly role: unknown;
  /** The number and the size of the commands that are loaded. */
  count: number;
  start: number;
}

/** Proposes or refuses forwarded batches. They wait, in order, until `DurableState.preload` has read what their commands need. */
export class ForwardedBatches<M> {
  private readonly member: Member<M>;
  private readonly proposals: Uses<Proposals<M>, 'parts' | 'patches' | 'proposeForwarded'>;
  private readonly holdsCommands: () => boolean;
  private queue: Loading[] = [];
  private isPosted = false;

  constructor(proposals: Uses<Proposals<M>, 'parts' | 'patches' | 'proposeForwarded'>, holdsCommands: () => boolean) {
    this.member = proposals.parts.member;
    this.proposals = proposals;
    this.holdsCommands = holdsCommands;
  }

  take(frame: ForwardedFrame): void {
    const { member, queue } = this;
    const { parts } = this.proposals;
    if (queue.length === 0 && !preloads(parts)) return this.done(frame, false);
    if (queue.reduce((sum, { raw }) => sum + raw.length, 0) > member.options.limits.core.uncommittedBytes)
      return parts.forwarding.refuse(frame.link, frame.message.token, 'E_OVERLOADED');
    queue.push({ ...frame, role: member.role, count: 0, start: 0 });
    return this.post();
  }

  /** The sender takes these batches for lost. */
  linkDown(link: LinkId): void {
    this.queue = this.queue.filter((frame) => frame.link !== link);
  }

  private done({ link, message, raw }: ForwardedFrame, isDeposed: boolean): void {
    const refusal = this.forwardRefusal(raw.length) ?? (isDeposed ? 'E_NOT_READY' : undefined);
    if (refusal === 'E_NOT_READY') this.proposals.patches?.refused(message, raw);
    if (refusal === undefined) this.proposals.proposeForwarded(link, message, raw);
    else this.proposals.parts.forwarding.refuse(link, message.token, refusal);
  }

  private forwardRefusal(bytes: number): 'E_NOT_LEADER' | 'E_NOT_READY' | 'E_TRANSFERRING' | 'E_OVERLOADED' | undefined {
    const { member, apply, writer } = this.proposals.parts;
    if (member.role?.role !== 'leader') return 'E_NOT_LEADER';
    if (!member.leading || this.holdsCommands()) return 'E_NOT_READY';
    if (member.state !== 'running') return 'E_TRANSFERRING';
    if (writer.isBehind || member.memory.beginBatch(false) === 0) return 'E_OVERLOADED';
    const isFull = apply.unapplied > member.options.limits.unappliedEntries || member.share?.commands.take(bytes) === false;
    return isFull ? 'E_OVERLOADED' : undefined;
  }

  private post(): void {
    if (this.isPosted || this.queue.length === 0) return;
    this.isPosted = true;
    this.member.post(() => {
      this.isPosted = false;
      this.work();
      this.post();
    });
  }

  private work(): void {
    const { member } = this;
    const untilMs = member.now() + member.options.limits.sliceMs;
    for (let frame = this.queue[0]; frame !== undefined; frame = this.queue[0]) {
      const length = frame.message.lengths[frame.count];
      if (length === undefined || frame.role !== member.role) {
        this.queue.shift();
        this.done(frame, frame.role !== member.role);
        continue;
      }
      if (!preload(this.proposals.parts, frame.raw.subarray(frame.start, frame.start + length))) return;
      frame.count += 1;
      frame.start += length;
      if (member.now() >= untilMs) return;
    }
  }
}
