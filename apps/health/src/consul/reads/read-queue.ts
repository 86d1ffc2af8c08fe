import { betweenCommands, readBarrier, type Member } from '../../agent/member.ts';
import type { Call } from '../call.ts';
import { HttpError } from '../http-error.ts';

const sliceMs = 4;

/** Runs reads for a few milliseconds at a time, so that thousands of them, or many large ones, do not delay writes and heartbeats. */
export class ReadQueue {
  readonly #member: Member;
  readonly #reads = new Map<Call, () => void>();
  #isScheduled = false;

  constructor(member: Member) {
    this.#member = member;
  }

  /** Runs `read` in a later turn, in place of what is queued for this call, unless the call is over by then. */
  add(call: Call, read: () => void): void {
    this.#reads.set(call, read);
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#member.host.endOfTurn(() => this.#runSlice());
  }

  /** Adds `read` once this member's state is as fresh as the call demands, or answers with the cluster's error. */
  addWhenFresh(call: Call, read: () => void): void {
    const isConsistent = call.query.isOn('consistent');
    if (!call.isStale) return readBarrier(this.#member, (error) => call.proceed(error, () => this.add(call, read)));
    if (isConsistent) throw new HttpError(400, 'Cannot specify ?stale with ?consistent, conflicting semantics.');
    this.add(call, read);
  }

  #runSlice(): void {
    const { host, machine } = this.#member;
    if (machine.isMidCommand) return betweenCommands(this.#member, () => this.#runSlice());
    const untilMs = host.monotonicMs() + sliceMs;
    for (const [call, read] of this.#reads) {
      if (host.monotonicMs() > untilMs) return host.endOfTurn(() => this.#runSlice());
      this.#reads.delete(call);
      if (!call.isOver) call.proceed(undefined, read);
    }
    this.#isScheduled = false;
  }
}
