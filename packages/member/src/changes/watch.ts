import { checkCallback } from '@quorate/interface';
import { answerText } from '../state/plain-machine.ts';
import { readOnly } from '../state/read-only.ts';
import { changeStream } from './change-stream.ts';
import type { StopSignalOptions } from './change-stream.ts';
import { Throttle } from './waiting.ts';
import type { Clock } from './waiting.ts';

/**
 * Returns the current state at the first call. Later calls wait until it may have changed, and return undefined if it never will.
 */
export type NextState = () => Promise<object | undefined>;

/** Where `watch` gets its states from. */
export interface StateSource {
  readonly clock: Clock;
  states(stop: AbortSignal): NextState;
}

/** Implements `watch` for members and clients. The selector runs only while the consumer waits for a value. */
export function watchState<Value>(
  selector: (state: object) => Value,
  options: StopSignalOptions | undefined,
  source: StateSource,
): AsyncIterableIterator<Value> {
  checkCallback(selector, 'selector');
  return changeStream(options, (stop) => {
    const next = source.states(stop);
    const throttle = new Throttle(source.clock);
    let last: { readonly text: string | undefined } | undefined;
    return async () => {
      for (;;) {
        await throttle.ready(stop);
        const state = await next();
        if (state === undefined || stop.aborted) return undefined;
        const text = throttle.run(() => answerText(selector(readOnly(state))));
        if (last !== undefined && text === last.text) continue;
        last = { text };
        return { value: (text === undefined ? undefined : JSON.parse(text)) as Value };
      }
    };
  });
}
