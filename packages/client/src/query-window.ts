import type { Consistency, Index } from '@quorate/interface';
import { isRetryable, refusalText } from './answer.ts';
import type { Answer } from './answer.ts';
import type { WindowLimits } from './command-window.ts';
import { Deque } from './deque.ts';
import { FullWindow, staleReason } from './full-window.ts';
import type { Operation, Reason } from './operation.ts';
import type { CallbackQueue } from './callback-queue.ts';
import { runBytes } from './request-size.ts';
import { SessionFloor } from './session-floor.ts';

/** Reads of one consistency with consecutive numbers, to be sent in one frame. */
export interface QueryRun {
  readonly first: number;
  readonly consistency: Consistency;
  /** The index that session reads wait for. */
  readonly after: Index | undefined;
  readonly wantsReports: boolean;
  readonly operations: readonly Operation[];
}

/** One client's reads, both queued and in flight. A read has no effect, so it is simply retried under a new number. */
export class QueryWindow {
  readonly #limits: WindowLimits;
  readonly #callbacks: CallbackQueue;
  readonly #queue = new Deque<Operation>();
  readonly #sent = new Map<number, Operation>();
  readonly #full = new FullWindow();
  readonly #floor = new SessionFloor();
  /** Set by the first read that needs a report. Until then the client asks for none, which keeps its frames smaller. */
  #wantsReports = false;
  /** The barriers among the reads, in order. Answered ones are dropped when they reach the front. */
  readonly #barriers: Operation[] = [];
  #next = 1;
  #sentBytes = 0;
  #pendingBytes = 0;

  constructor(limits: WindowLimits, callbacks: CallbackQueue) {
    this.#callbacks = callbacks;
    this.#limits = limits;
  }

  get pending(): number {
    return this.#queue.length + this.#sent.size;
  }

  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  get inFlight(): number {
    return this.#sent.size;
  }

  /** The oldest barrier whose caller still waits, if there is one. */
  get barrier(): Operation | undefined {
    while (this.#barriers.length > 0 && this.#barriers[0]?.done === undefined) this.#barriers.shift();
    return this.#barriers[0];
  }

  add(operation: Operation): void {
    if (operation.isBarrier) this.#barriers.push(operation);
    this.#wantsReports ||= operation.consistency === 'session' || operation.onServed !== undefined;
    this.#full.arrived(operation);
    this.#queue.pushBack(operation);
    this.#pendingBytes += operation.body.length;
  }

  /** Numbers as many queued reads as the limits allow, and returns them in order. They count as sent from now on. */
  take(nowMs: number): readonly QueryRun[] {
    const runs: QueryRun[] = [];
    let operations: Operation[] = [];
    let bytes = 0;
    while (this.#queue.length > 0 && this.#sent.size < this.#limits.count && this.barrier?.outstanding !== true) {
      const operation = this.#queue.get(0);
      if (this.#sentBytes + operation.body.length > this.#limits.bytes && this.#sent.size > 0) break;
      if (this.#full.isStale(operation, nowMs)) {
        this.#queue.popFront();
        this.#pendingBytes -= operation.body.length;
        this.#callbacks.fail(operation, staleReason, 'not-applied');
        continue;
      }
      const { consistency } = operation;
      if (consistency === undefined) break;
      if (bytes >= runBytes || operations[0]?.consistency !== consistency || operations[0].after !== operation.after) {
        [operations, bytes] = [[], 0];
        runs.push(this.#runOf(operation, operations));
      }
      this.#queue.popFront();
      operation.outstanding = true;
      operations.push(operation);
      bytes += Math.max(operation.body.length, 1);
      this.#sent.set(this.#next++, operation);
      this.#sentBytes += operation.body.length;
    }
    this.#full.observe(this.#queue.length > 0, nowMs);
    return runs;
  }

  #runOf({ consistency, after }: Operation, operations: readonly Operation[]): QueryRun {
    const floor = this.#floor.index;
    return {
      first: this.#next,
      consistency: consistency === 'local' ? 'local' : 'linearizable',
      after: consistency === 'session' && floor !== undefined ? Math.max(floor, after) : undefined,
      wantsReports: this.#wantsReports,
      operations,
    };
  }

  /** Called for each final reply to a command or a read. `applied` is the member's applied index, if it was reported. */
  saw(applied: Index | undefined): void {
    this.#floor.saw(applied, this.#next);
  }

  /** Handles one reply. Returns true if the read was sent only once. An unexpected reply is ignored, and returns false. */
  answered(answer: Answer): boolean {
    const operation = this.#sent.get(answer.number);
    if (operation === undefined) return false;
    this.#sent.delete(answer.number);
    this.#sentBytes -= operation.body.length;
    operation.outstanding = false;
    if (answer.code !== undefined && isRetryable(answer.code) && !answer.isLate && operation.done !== undefined) {
      this.#queue.pushFront(operation);
      return !operation.maybeApplied;
    }
    this.#pendingBytes -= operation.body.length;
    if (answer.report !== undefined) this.#floor.served(answer.number, answer.report);
    if (answer.code === undefined) this.#callbacks.succeed(operation, answer.result, answer.report);
    else
      this.#callbacks.fail(
        operation,
        { code: answer.code, text: answer.text ?? refusalText(answer.code), leader: answer.leader },
        'not-applied',
      );
    return !operation.maybeApplied;
  }

  /** Handles the loss of the link by queueing the unanswered reads again, in their original order. */
  linkLost(): void {
    this.#full.observe(false, 0);
    for (const operation of [...this.#sent.values()].toReversed()) {
      operation.outstanding = false;
      operation.maybeApplied = true;
      if (operation.done === undefined) this.#pendingBytes -= operation.body.length;
      else this.#queue.pushFront(operation);
    }
    this.#sent.clear();
    this.#sentBytes = 0;
  }

  /** Fails all reads for which `due` returns true. Their replies are dropped if they still arrive. */
  giveUp(due: (operation: Operation) => boolean, reason: (operation: Operation) => Reason): void {
    for (const operation of this.#sent.values())
      if (due(operation)) this.#callbacks.fail(operation, reason(operation), 'not-applied');
    this.#queue.filter((operation) => {
      if (!due(operation)) return true;
      this.#pendingBytes -= operation.body.length;
      this.#callbacks.fail(operation, reason(operation), 'not-applied');
      return false;
    });
  }

  each(visit: (operation: Operation) => void): void {
    for (const operation of this.#sent.values()) visit(operation);
    for (let position = 0; position < this.#queue.length; position++) visit(this.#queue.get(position));
  }
}
