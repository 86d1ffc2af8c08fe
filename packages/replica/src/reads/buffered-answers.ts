import type { ConsensusError } from '@quorate/interface';
import type { AnswerStream } from './answer-stream.ts';
import type { ReplicaContext } from '../replica-context.ts';
import type { Query } from './reads.ts';

/** The maximum total size of the responses that are being buffered. A single larger response is allowed if it is the only one. */
const maxBufferedBytes = 64 * 1024 * 1024;
/** The maximum size of one buffered response. */
const maxBufferBytes = 512 * 1024 * 1024;

const localConsumer = { isGone: false, hasRoom: true };

/** Buffers streamed responses for callers that want them as one array. */
export class BufferedAnswers<M> {
  readonly member: ReplicaContext<M>;
  heldBytes = 0;
  /** The responses that wait for buffer space, or for their client's send queue to drain. */
  private waiting: BufferedAnswer<M>[] = [];

  constructor(member: ReplicaContext<M>) {
    this.member = member;
  }

  take(query: Query, stream: AnswerStream): void {
    new BufferedAnswer(this, query, stream).begin();
  }

  hold(answer: BufferedAnswer<M>): void {
    this.waiting.push(answer);
  }

  /** Resumes the waiting responses for which there is room now. Called once per turn. */
  proceed(): void {
    if (this.waiting.length > 0) this.waiting = this.waiting.filter((answer) => !answer.goOn());
  }

  hasRoom(bytes: number): boolean {
    return this.heldBytes === 0 || this.heldBytes + bytes <= maxBufferedBytes;
  }

  /** Fails all waiting responses, because the member is stopping. */
  giveUpAll(error: ConsensusError): void {
    for (const answer of this.waiting.splice(0)) answer.finish(error);
  }

  /** Returns the time of the next poll. Polling is needed because nothing reports when a client's send queue has drained. */
  nextDeadlineMs(now: number): number {
    return this.waiting.length === 0 ? Number.POSITIVE_INFINITY : now + this.member.options.limits.retryMs;
  }
}

class BufferedAnswer<M> {
  private readonly owner: BufferedAnswers<M>;
  private readonly query: Query;
  private readonly stream: AnswerStream;
  private timeout: { cancel(): void } | undefined;
  private first: Uint8Array | undefined;
  private whole: Uint8Array = new Uint8Array(0);
  private end = 0;
  private isOver = false;

  constructor(owner: BufferedAnswers<M>, query: Query, stream: AnswerStream) {
    this.owner = owner;
    this.query = query;
    this.stream = stream;
  }

  begin(): void {
    const { member } = this.owner;
    const { deadlineMs } = this.query;
    const timeout = (): void =>
      this.fail('E_TIMEOUT', 'the deadline passed before the response was complete. Request less at a time.');
    if (deadlineMs < Number.POSITIVE_INFINITY) this.timeout = member.options.host.at(deadlineMs, () => member.post(timeout));
    this.stream.next(this.take);
  }

  private readonly take = (error: ConsensusError | undefined, chunk: Uint8Array | undefined): void => {
    const { consumer } = this.query;
    if (error !== undefined || chunk === undefined || consumer?.isGone === true) return this.finish(error);
    if (this.end > 0) return this.add(chunk);
    this.first = chunk;
    const { bytes = 0 } = this.stream;
    const limit = Math.min(consumer?.maxBytes ?? maxBufferBytes, maxBufferBytes);
    if (bytes > limit)
      return this.fail('E_TOO_LARGE', `the response has ${bytes} bytes, but the limit is ${limit}. Request less at a time.`);
    if (!this.goOn()) this.owner.hold(this);
  };

  /** Allocates the buffer and continues reading, if there is room for the whole response. Returns false if it must wait. */
  goOn(): boolean {
    const { owner, first, query, stream } = this;
    if (this.isOver || first === undefined) return true;
    const { bytes = 0 } = stream;
    const { isGone, hasRoom } = query.consumer ?? localConsumer;
    if (!isGone && (!hasRoom || !owner.hasRoom(bytes))) return false;
    this.first = undefined;
    this.whole = new Uint8Array(bytes);
    owner.heldBytes += bytes;
    this.add(first);
    return true;
  }

  private add(chunk: Uint8Array): void {
    this.whole.set(chunk, this.end);
    this.end += chunk.length;
    this.stream.next(this.take);
  }

  private fail(code: 'E_TIMEOUT' | 'E_TOO_LARGE', text: string): void {
    this.finish(this.owner.member.error(code, text, 'not-applied'));
  }

  finish(error: ConsensusError | undefined): void {
    if (this.isOver) return;
    this.isOver = true;
    this.timeout?.cancel();
    this.stream.close();
    const { owner, query, whole } = this;
    owner.heldBytes -= whole.length;
    this.whole = new Uint8Array(0);
    owner.member.deliver(query.receiver, query.token, error, error === undefined ? whole : undefined);
  }
}
