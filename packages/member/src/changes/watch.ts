import type { ReadLevel } from '@quorate/interface';
import { checkReadLevel } from '@quorate/runtime/internal';
import type { WatchOptions } from '../queries/query-types.ts';
import { answerText } from '../state/plain-machine.ts';
import { readOnly } from '../state/read-only.ts';
import { changeStream } from './change-stream.ts';
import type { Pull, Subscription } from './change-stream.ts';
import type { Freshness } from './freshness.ts';
import { Throttle } from './waiting.ts';
import type { Clock, Condition } from './waiting.ts';

/**
 * Returns the current state at the first call. Later calls wait until it may have changed, and return undefined if it never will.
 */
export type NextState = () => Promise<object | undefined>;

/** Where `watch` gets its states from. */
export interface StateSource {
  readonly clock: Clock;
  readonly freshness: Pick<Freshness, 'listen'>;
  /** Runs a selector when it is its turn. It resolves with undefined instead if the source has ended meanwhile. */
  run<T>(work: () => T): Promise<T | undefined>;
  /** Notified when a member stops. */
  readonly ended?: Condition;
  states(stop: AbortSignal, level: ReadLevel): NextState;
}

/** What a `watch` computes from each state. */
export interface Selection {
  readonly throttle: Throttle;
  /** Returns the JSON of the value. */
  readonly textOf: (state: object) => string | undefined;
}

/** Implements `watch` with a selector, which runs only while the consumer waits for a value. */
export function watchState<Value>(
  selector: (state: object) => Value,
  options: WatchOptions | undefined,
  source: StateSource,
  machine?: { state(): object },
): Subscription<Value> {
  const textOf: Selection['textOf'] = (state) => answerText(selector(readOnly(machine?.state() ?? state, machine)));
  return watchSelection(() => ({ throttle: new Throttle(source.clock), textOf }), options, source);
}

/** Implements `watch` for members and clients. `selectionOf` is called when the iteration begins. */
export function watchSelection<Value>(
  selectionOf: (stop: AbortSignal) => Selection,
  options: WatchOptions | undefined,
  source: StateSource,
): Subscription<Value> {
  const level = options?.consistency ?? 'linearizable';
  checkReadLevel(level);
  const begin = (stop: AbortSignal): Pull<Value> => {
    const next = source.states(stop, level);
    const { throttle, textOf } = selectionOf(stop);
    void source.ended?.wait(stop).then(() => (stop.aborted ? undefined : throttle.release()));
    let last: { readonly text: string | undefined } | undefined;
    return async () => {
      for (;;) {
        await throttle.ready(stop);
        const state = await next();
        if (state === undefined || stop.aborted) return undefined;
        const select = (): typeof last => (stop.aborted ? undefined : { text: textOf(state) });
        const selected = await source.run(() => throttle.run(select));
        if (selected === undefined || (last !== undefined && selected.text === last.text)) continue;
        const { text } = (last = selected);
        return { value: (text === undefined ? undefined : JSON.parse(text)) as Value };
      }
    };
  };
  return changeStream(options, source.freshness, begin, 'consistency');
}
