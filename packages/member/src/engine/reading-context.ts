import type { DurableContext, DurableState } from '@quorate/interface';

/** The result of `DurableState.open`. */
export type OpenedEngine = Parameters<Parameters<DurableState['open']>[1]>[0];

/** The context for an engine that is only read. It has no pressure, and a read that fails also throws. */
export function readingContext(key: string): DurableContext {
  return { key, onPressure: () => undefined, onFailure: () => undefined };
}
