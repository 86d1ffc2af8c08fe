import type { Forward, LinkId } from '@quorate/interface';
import type { Member } from '../member.ts';

/** A batch that a follower has forwarded. */
export interface ForwardedFrame {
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

/** Holds forwarded batches, in order, until `DurableState.preload` has read what their commands need. */
export class LoadingForwards<M> {
  private readonly member: Member<M>;
  private readonly preload: (envelope: Uint8Array) => boolean;
  private readonly done: (frame: ForwardedFrame, isDeposed: boolean) => void;
  private queue: Loading[] = [];
  private isPosted = false;

  constructor(member: Member<M>, preload: LoadingForwards<M>['preload'], done: LoadingForwards<M>['done']) {
    this.member = member;
    this.preload = preload;
    this.done = done;
  }

  /** Returns false if too much is waiting. */
  add(frame: ForwardedFrame): boolean {
    const { member, queue } = this;
    if (queue.reduce((sum, { raw }) => sum + raw.length, 0) > member.options.limits.core.uncommittedBytes) return false;
    queue.push({ ...frame, role: member.role, count: 0, start: 0 });
    this.post();
    return true;
  }

  /** The sender takes these batches for lost. */
  linkDown(link: LinkId): void {
    this.queue = this.queue.filter((frame) => frame.link !== link);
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
      if (!this.preload(frame.raw.subarray(frame.start, frame.start + length))) return;
      frame.count += 1;
      frame.start += length;
      if (member.now() >= untilMs) return;
    }
  }
}
