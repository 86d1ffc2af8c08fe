import { argumentError, describeValue, isBytes } from '@quorate/interface';
import type { Consistency, ReadChoice, ReadLevel } from '@quorate/interface';

/**
 * Throws a `TypeError` (`E_USAGE`) unless the value is a `Uint8Array` or `Buffer` whose buffer is neither detached nor resizable.
 * `name` is the argument's name in the message.
 */
export function checkBytes(value: unknown, name: string): asserts value is Uint8Array {
  if (!isBytes(value))
    throw argumentError(`${name} must be a Uint8Array, got ${describeValue(value)}.${conversionAdvice(value)}`);
  const buffer = value.buffer as ArrayBufferLike & { readonly resizable?: boolean; readonly growable?: boolean };
  if (buffer.resizable === true || buffer.growable === true)
    throw argumentError(`${name} must not be a view of a resizable buffer. Pass a copy: new Uint8Array(${name}).`);
  if (value.length === 0 && isDetached(buffer))
    throw argumentError(`${name} must not be a view of a detached buffer. Copy the bytes before you transfer the buffer.`);
}

/** Throws a `TypeError` (`E_USAGE`) unless the value is a function. */
export function checkCallback(value: unknown, name: string): void {
  if (typeof value !== 'function') throw argumentError(`${name} must be a function, got ${describeValue(value)}.`);
}

/**
 * Throws a `TypeError` (`E_USAGE`) unless the value is a number of milliseconds of at least `min`. `Infinity` is allowed. By
 * default there is no minimum.
 */
export function checkMilliseconds(value: unknown, name: string, min: number = Number.NEGATIVE_INFINITY): void {
  if (typeof value === 'number' && value >= min) return;
  const bound = min === Number.NEGATIVE_INFINITY ? '' : min === 0 ? ' of at least 0' : ' above 0';
  const got = typeof value === 'number' ? String(value) : describeValue(value);
  throw argumentError(`${name} must be a number${bound}, got ${got}.`);
}

/**
 * Throws a `TypeError` (`E_USAGE`) unless the value is a {@link Consistency}, so that a misspelt level is never treated as
 * another one.
 */
export function checkConsistency(value: unknown): asserts value is Consistency {
  if (value !== 'linearizable' && value !== 'local') throw levelError(value, '"linearizable" or "local"');
}

/** Throws a `TypeError` (`E_USAGE`) unless the value is a {@link ReadLevel}. */
export function checkReadLevel(value: unknown): asserts value is ReadLevel {
  if (value !== 'linearizable' && value !== 'session' && value !== 'local')
    throw levelError(value, '"linearizable", "session" or "local"');
}

function levelError(value: unknown, allowed: string): TypeError {
  const got = typeof value === 'string' ? `"${value}"` : describeValue(value);
  return argumentError(`consistency must be ${allowed}, got ${got}.`);
}

/** Throws a `TypeError` (`E_USAGE`) unless each field of a {@link ReadChoice} is valid or absent. */
export function checkReadChoice({ consistency, after, onServed }: ReadChoice): void {
  if (!isAbsent(consistency)) checkReadLevel(consistency);
  if (!isAbsent(onServed)) checkCallback(onServed, 'onServed');
  if (isAbsent(after)) return;
  if (consistency !== 'session')
    throw argumentError('the option "after" applies only to session reads. Add consistency: "session".');
  if (!Number.isSafeInteger(after) || after < 0)
    throw argumentError(`after must be a non-negative integer, got ${typeof after === 'number' ? after : describeValue(after)}.`);
}

/**
 * Checks the options of one call: `timeoutMs`, `signal` and the fields of {@link ReadChoice}, all optional. Throws a `TypeError`
 * (`E_USAGE`) if one is invalid.
 */
export function checkCallOptions(value: unknown, minTimeoutMs: number): void {
  if (isAbsent(value)) return;
  if (typeof value !== 'object')
    throw argumentError(`options must be an object such as { timeoutMs: 5000 }, got ${describeValue(value)}.`);
  const { timeoutMs, signal } = value as Partial<Record<string, unknown>>;
  if (!isAbsent(timeoutMs)) checkMilliseconds(timeoutMs, 'timeoutMs', minTimeoutMs);
  checkReadChoice(value);
  if (isAbsent(signal) || (typeof signal === 'object' && 'addEventListener' in signal)) return;
  throw argumentError(`signal must be an AbortSignal, got ${describeValue(signal)}.`);
}

function isAbsent(value: unknown): value is undefined | null {
  return value === undefined || value === null;
}

function isDetached(buffer: ArrayBufferLike): boolean {
  try {
    return new Uint8Array(buffer).length < 0;
  } catch {
    return true; // Creating a view of a whole buffer fails only if the buffer is detached.
  }
}

function conversionAdvice(value: unknown): string {
  if (typeof value === 'string') return ' Encode it: new TextEncoder().encode(text).';
  const name = describeValue(value);
  if (name.endsWith('ArrayBuffer')) return ' Wrap it in one: new Uint8Array(buffer).';
  return ArrayBuffer.isView(value)
    ? ' Wrap its bytes in one: new Uint8Array(view.buffer, view.byteOffset, view.byteLength).'
    : '';
}
