import { ConsensusError } from '@quorate/interface';
import { checkCallback } from '@quorate/runtime/internal';
import type { AnswerStream } from './answer-stream.ts';
import type { GuardedAnswer } from '../apply/guarded-machine.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Done } from '../replica.ts';
import type { Claim } from '../user-code/time-budget.ts';

/** The maximum size of a chunk. A service's listener buffers about this much of each response. */
const chunkBytes = 65_536;
/** The number of steps that one response gets before the next one has its turn. */
const stepsInRow = 4;
/**
 * The maximum number of steps of all responses per time slice. The time limit allows about as many; this one matters if the clock
 * stands still within a turn, as in the simulator.
 */
const stepsInSlice = 32;
/** A stream fails if no chunk is requested for this long. */
const idleTimeoutMs = 30_000;
const closedText = 'this response stream was closed before its end. Repeat the read.';

/**
 * Computes streamed responses in time slices. It serves them round-robin, a few steps each, so that a short response does not
 * wait for a long one. A stream advances only while its consumer waits for a chunk.
 */
export class StreamedAnswers<M> {
  readonly member: ReplicaContext<M>;
  /** The streams that have not ended. */
  readonly open: Set<StreamedAnswer<M>> = new Set();
  /** The streams whose consumer waits for a chunk, in round-robin order. */
  readonly wanted: Set<StreamedAnswer<M>> = new Set();
  private readonly claim: Claim;

  constructor(member: ReplicaContext<M>) {
    this.member = member;
    this.claim = member.userTime.budget.claim('streams', member.schedule);
  }

  /** Opens a stream for the response. Returns undefined if `limits.longReads` streams are already open. */
  begin(answer: GuardedAnswer): AnswerStream | undefined {
    if (this.open.size < this.member.options.limits.longReads) return new StreamedAnswer(this, answer);
    answer.close();
    return undefined;
  }

  /** Advances the streams for one time slice. Called once per turn, after all latency-sensitive work. */
  work(sliceMs: number): void {
    const { member, wanted, claim } = this;
    if (wanted.size === 0 || !claim.begin()) return;
    const until = Math.min(claim.startMs + sliceMs, claim.untilMs);
    let left = stepsInSlice;
    // A stream that is added to the set again is visited again by this loop, after the others.
    for (const answer of wanted) {
      wanted.delete(answer);
      let isWanted = true;
      for (let i = 0; i < stepsInRow && isWanted && (i === 0 || member.now() < until); i++) isWanted = answer.step();
      if (isWanted) wanted.add(answer);
      left -= stepsInRow;
      if (left <= 0 || member.now() >= until) break;
    }
    claim.end(wanted.size > 0);
    if (!claim.isWaiting) member.request();
  }

  /** Fails all open streams, because the member is stopping. */
  giveUpAll(error: ConsensusError): void {
    for (const answer of this.open) answer.end(error);
  }
}

class StreamedAnswer<M> implements AnswerStream {
  private readonly owner: StreamedAnswers<M>;
  private readonly answer: GuardedAnswer;
  /** The callback that waits for the next chunk. */
  private done: Done | undefined;
  /** The timer that fails the stream if no chunk is requested. */
  private idle: { cancel(): void } | undefined;
  private error: ConsensusError | undefined;

  constructor(owner: StreamedAnswers<M>, answer: GuardedAnswer) {
    this.owner = owner;
    this.answer = answer;
    owner.open.add(this);
    this.armIdleTimer();
  }

  get bytes(): number | undefined {
    return this.answer.bytes;
  }

  next(done: Done): void {
    checkCallback(done, 'done');
    if (this.done !== undefined)
      throw new RangeError('E_USAGE: next() was called before the previous chunk had arrived. Request one chunk at a time.');
    this.done = done;
    this.idle?.cancel();
    const { owner } = this;
    // A stopped member runs no more turns, so reply at once.
    if (!owner.member.alive) return void this.deliver(this.error, undefined);
    owner.wanted.add(this);
    owner.member.request();
  }

  /** Runs one step. Returns false once the consumer has its chunk or is no longer waiting. */
  step(): boolean {
    if (this.done === undefined) return false;
    if (!this.owner.open.has(this)) return this.deliver(this.error, undefined);
    const chunk = this.answer.next(chunkBytes);
    if (chunk === undefined || chunk instanceof ConsensusError) return this.end(chunk);
    if (chunk.length === 0) return true;
    this.armIdleTimer();
    return this.deliver(undefined, chunk);
  }

  /** Ends the stream. Later calls of `next` get this error, if there is one. */
  end(error: ConsensusError | undefined): false {
    this.error = error;
    this.release();
    return this.deliver(error, undefined);
  }

  close(): void {
    this.done = undefined;
    // Fail later calls of `next`, so that a consumer cannot mistake a truncated response for a complete one.
    if (this.owner.open.has(this)) this.error = this.owner.member.error('E_USAGE', closedText, 'not-applied');
    this.release();
  }

  private release(): void {
    const { owner, answer } = this;
    this.idle?.cancel();
    owner.wanted.delete(this);
    if (owner.open.delete(this)) answer.close();
  }

  private deliver(error: ConsensusError | undefined, chunk: Uint8Array | undefined): false {
    const { done, owner } = this;
    this.done = undefined;
    if (done !== undefined) owner.member.deliver(done, 0, error, chunk);
    return false;
  }

  private armIdleTimer(): void {
    const { member } = this.owner;
    const text = `no chunk of this response was requested for ${idleTimeoutMs / 1000} s. Repeat the read.`;
    this.idle = member.options.host.at(member.now() + idleTimeoutMs, () =>
      member.post(() => {
        if (this.done === undefined) this.end(member.error('E_TIMEOUT', text, 'not-applied'));
      }),
    );
  }
}
