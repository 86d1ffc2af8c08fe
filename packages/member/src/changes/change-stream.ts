import { argumentError, checkOptionNames, ConsensusError } from '@quorate/interface';
import type { Index, ReadChoice } from '@quorate/interface';
import { checkCallOptions } from '@quorate/runtime/internal';
import type { CancelSignal } from '@quorate/replica';

/** The options of `watch`, `events` and `whileLeader`. */
export interface StopSignalOptions {
  /** Ends the iteration or the task, without an error. */
  readonly signal?: CancelSignal;
}

/** An event that `apply` emitted. */
export interface LoggedEvent<Event> {
  /** The log index of the command, which is the same on all members. The events of one command share it. */
  readonly index: Index;
  readonly event: Event;
}

/** Returns the next item, or undefined at the end. It must settle soon after its stream's signal is aborted. */
export type Pull<T> = () => Promise<{ readonly value: T } | undefined>;

/**
 * Creates an async iterator that begins at once, and ends with `break`, the caller's signal or an error. An async generator could
 * do neither: it begins at the first `next`, and its `return` waits behind a pending `next`.
 */
export function changeStream<T>(
  options: StopSignalOptions | undefined,
  begin: (stop: AbortSignal) => Pull<T>,
  known?: readonly string[],
): AsyncIterableIterator<T> {
  const stop = stopperOf(options, known);
  const pull = stop.signal.aborted ? undefined : begin(stop.signal);
  const done = { done: true, value: undefined } as const;
  const step = async (): Promise<IteratorResult<T>> => {
    try {
      const item = stop.signal.aborted ? undefined : await pull?.();
      if (item !== undefined && !stop.signal.aborted) return { done: false, value: item.value };
    } catch (error) {
      if (!stop.signal.aborted) {
        stop.abort();
        throw error;
      }
    }
    stop.abort();
    return done;
  };
  let last: Promise<IteratorResult<T>> = Promise.resolve(done);
  const iterator: AsyncIterableIterator<T> = {
    next: () => (last = last.then(step, step)),
    return: () => {
      stop.abort();
      return Promise.resolve(done);
    },
    [Symbol.asyncIterator]: () => iterator,
  };
  return iterator;
}

/** Returns a controller that follows the caller's signal, and stops listening to it once it is aborted itself. */
export function stopperOf(options: StopSignalOptions | undefined, known: readonly string[] = ['signal']): AbortController {
  if (((options as ReadChoice | undefined)?.after ?? undefined) !== undefined)
    throw argumentError(
      'events, watch and whileLeader begin now, and have no option "after". Remove it, and read the state after the call to catch up.',
    );
  checkCallOptions(options, 0);
  checkOptionNames('events, watch or whileLeader', options, known);
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  options?.signal?.addEventListener('abort', abort);
  stop.signal.addEventListener('abort', () => options?.signal?.removeEventListener('abort', abort));
  if (options?.signal?.aborted === true) abort();
  return stop;
}

/** Returns the error that ends `events` if some of them can no longer be delivered. */
export function gapError(after: Index): ConsensusError {
  const causes = 'the consumer fell too far behind, or the state was replaced by a snapshot or a backup';
  const text = `the events after entry ${after} are no longer available: ${causes}. Call events() again, then read the state.`;
  return new ConsensusError('E_COMPACTED', text, 'not-applied');
}
