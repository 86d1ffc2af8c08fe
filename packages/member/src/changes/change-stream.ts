/// <reference lib="esnext.disposable" preserve="true" />

import { checkOptionNames } from '@quorate/interface';
import type { Index } from '@quorate/interface';
import { checkCallback, checkCallOptions } from '@quorate/runtime/internal';
import type { CancelSignal } from '@quorate/replica';
import type { Freshness } from './freshness.ts';

/** The options of `whileLeader`. */
export interface StopSignalOptions {
  /** Ends the iteration or the task, without an error. */
  readonly signal?: CancelSignal | undefined;
}

/** The options of `watch`, `events` and `follow`. */
export interface SubscribeOptions extends StopSignalOptions {
  /**
   * Is called with true once the subscriber may be missing changes, within about three election timeouts of an outage, and with false once
   * it is current again. The iteration goes on meanwhile. It costs one linearizable read for each election timeout. Default: none.
   */
  readonly onStale?: ((isStale: boolean) => void) | undefined;
}

/** The options of `events`. */
export interface EventOptions extends SubscribeOptions {
  /** The `position` of the last item that the subscriber got, from any member or client of the cluster. Default: only new events. */
  readonly after?: string | null | undefined;
}

/** An iteration that `break`, its signal, and `using` or `await using` end. */
export interface Subscription<Item> extends AsyncIterableIterator<Item>, Disposable {}

/** An event that `apply` emitted. */
export interface LoggedEvent<Event> {
  /** The log index of the command, which is the same on all members. The events of one command share it. */
  readonly index: Index;
  readonly event: Event;
  /** With this as the option `after`, `events` continues with the next event. */
  readonly position: string;
}

/** An item of `follow`. The first has the value, and no `event`. */
export type Followed<Value, Event> =
  | { readonly value: Value; readonly event?: undefined; readonly position: string }
  | (LoggedEvent<Event> & { readonly value?: undefined });

/** Returns the next item, or undefined at the end. It must settle soon after its stream's signal is aborted. */
export type Pull<T> = () => Promise<{ readonly value: T } | undefined>;

/**
 * Creates an async iterator that begins at once, and ends with `break`, the caller's signal or an error. An async generator could
 * do neither: it begins at the first `next`, and its `return` waits behind a pending `next`.
 */
export function changeStream<T>(
  options: SubscribeOptions | undefined,
  freshness: Pick<Freshness, 'listen'>,
  begin: (stop: AbortSignal) => Pull<T>,
  ...moreOptions: readonly string[]
): Subscription<T> {
  const onStale = options?.onStale ?? undefined;
  if (onStale !== undefined) checkCallback(onStale, 'onStale');
  const stop = stopperOf(options, ['signal', 'onStale', ...moreOptions]);
  const pull = stop.signal.aborted ? undefined : begin(stop.signal);
  if (pull !== undefined && onStale !== undefined) freshness.listen(onStale, stop.signal);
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
  const iterator: Subscription<T> = {
    next: () => (last = last.then(step, step)),
    return: () => {
      stop.abort();
      return Promise.resolve(done);
    },
    [Symbol.asyncIterator]: () => iterator,
    [Symbol.dispose]: () => stop.abort(),
  };
  return iterator;
}

/** Returns a controller that follows the caller's signal, and stops listening to it once it is aborted itself. */
export function stopperOf(options: StopSignalOptions | undefined, known: readonly string[] = ['signal']): AbortController {
  checkOptionNames('a subscription or whileLeader', options, known);
  checkCallOptions(typeof options === 'object' ? { ...options, after: undefined } : options, 0);
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  options?.signal?.addEventListener('abort', abort);
  stop.signal.addEventListener('abort', () => options?.signal?.removeEventListener('abort', abort));
  if (options?.signal?.aborted === true) abort();
  return stop;
}
