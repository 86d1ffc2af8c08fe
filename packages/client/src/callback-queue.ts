import { ConsensusError } from '@quorate/interface';
import type { Host, Outcome, ReadReport } from '@quorate/interface';
import { receivedError } from '@quorate/runtime/internal';
import type { Done, Operation, Reason } from './operation.ts';

interface PendingCallback {
  readonly done: Done;
  readonly error: ConsensusError | undefined;
  readonly result: Uint8Array | undefined;
}

/**
 * Queues the results for callers. They are delivered only once the client's state is consistent, because a callback may call the
 * client again.
 */
export class CallbackQueue {
  readonly #host: Pick<Host, 'endOfTurn'>;
  #pending: PendingCallback[] = [];

  constructor(host: Pick<Host, 'endOfTurn'>) {
    this.#host = host;
  }

  /** Queues an error for the caller. Only the first result of an operation is delivered. */
  fail(operation: Operation, reason: Reason, outcome: Outcome): void {
    const { done } = operation;
    if (done === undefined) return;
    operation.done = undefined;
    const error = receivedError(reason.text, (text) => new ConsensusError(reason.code, text, outcome, reason.leader));
    this.#pending.push({ done, error, result: undefined });
  }

  succeed(operation: Operation, result: Uint8Array, report?: ReadReport): void {
    const { done, onServed } = operation;
    if (done === undefined) return;
    operation.done = undefined;
    if (onServed !== undefined && report !== undefined)
      this.#pending.push({ done: () => onServed(report), error: undefined, result });
    this.#pending.push({ done, error: undefined, result });
  }

  deliver(): void {
    while (this.#pending.length > 0) {
      const pending = this.#pending;
      this.#pending = [];
      for (const { done, error, result } of pending) this.#call(done, error, result);
    }
  }

  // A throwing callback must not keep the other callers from their results. Its error is rethrown later, as an uncaught
  // exception.
  #call(done: Done, error: ConsensusError | undefined, result: Uint8Array | undefined): void {
    try {
      done(error, result);
    } catch (thrown) {
      this.#host.endOfTurn(() => {
        throw thrown;
      });
    }
  }
}
