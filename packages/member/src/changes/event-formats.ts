import { isBytes } from '@quorate/interface';
import type { PlainEvent } from '../state/plain-machine.ts';

/** How the events of a state machine are kept, so that they share nothing with the state or with another consumer. */
export interface EventFormat {
  /** Returns what to keep of an event, and adds its size to `size.bytes`. It may throw. */
  keep(event: object, size: { bytes: number }): object;
  /** Returns a consumer's own copy of a kept event. */
  open(kept: object): object;
}

/** An estimate of the memory that an object or a property takes besides its content. */
export const overheadBytes = 32;

/** The events of a plain state, which `out.emit` has already turned into JSON. */
export const plainEvents: EventFormat = {
  keep(event, size) {
    size.bytes += 2 * overheadBytes + (event as PlainEvent).json.length;
    return event;
  },
  open: (kept) => JSON.parse((kept as PlainEvent).json) as object,
};

/** The events of a user's state machine, which may be any objects. */
export const machineEvents: EventFormat = {
  keep: (event, size) => copyOf(event, size) as object,
  open: (kept) => copyOf(kept, { bytes: 0 }) as object,
};

/**
 * Copies a value and measures it. `structuredClone` alone would not do: it reports no size, and for a view of a command it copies
 * the whole shared buffer.
 */
function copyOf(value: unknown, size: { bytes: number }): unknown {
  size.bytes += overheadBytes + (typeof value === 'string' || isBytes(value) ? value.length : 0);
  if (typeof value === 'function') throw new TypeError('it contains a function');
  if (typeof value !== 'object' || value === null) return value;
  const copy = (item: unknown): unknown => copyOf(item, size);
  if (isBytes(value)) return new Uint8Array(value);
  if (Array.isArray(value)) return value.map(copy);
  if (value instanceof Set) return new Set([...value].map(copy));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [copy(key), copy(item)]));
  if (Object.prototype.toString.call(value) === '[object Object]')
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copy(item)]));
  if (ArrayBuffer.isView(value)) size.bytes += value.buffer.byteLength;
  else if (value instanceof ArrayBuffer) size.bytes += value.byteLength;
  return structuredClone(value);
}
