import { LosslessNumber, parse } from 'lossless-json';
import { HttpError } from '../http-error.ts';
import { maxDurationMs, parseDuration } from './duration.ts';

/** Parses a body, and keeps the digits of its numbers. An empty body is `{}`. Throws a 400 if it is malformed. */
export function parseJson(body: Buffer): unknown {
  const text = body.toString();
  try {
    return text.trim() === '' ? {} : parse(text, undefined, { onDuplicateKey: ({ newValue }) => newValue });
  } catch (error) {
    // The parser is recursive, so the size of the stack bounds the depth.
    const why = error instanceof RangeError ? 'the JSON is nested too deeply' : (error as Error).message.slice(0, 200);
    throw new HttpError(400, `Request decode failed: ${why}`);
  }
}

/** Returns the digits of an unsigned 64-bit number without leading zeros. Throws a 400 for any other text. */
export function uint64(name: string, text: string): string {
  if (/^\d{1,20}$/u.test(text) && BigInt(text) < 2n ** 64n) return String(BigInt(text));
  throw new HttpError(400, `${name} must be a whole number from 0 to 18446744073709551615.`);
}

/**
 * The fields of a JSON object. Their names match in any case, with or without underscores. Each method returns undefined for a field
 * that is absent or null, and throws a 400 for one of another type.
 */
export class Fields {
  readonly #values = new Map<string, unknown>();
  readonly #sent: [string, unknown][];
  readonly #read = new Set<string>();
  readonly #nested = new Map<unknown, Fields>();

  /** `what` names the object in errors. */
  constructor(value: unknown, what: string) {
    if (!isObject(value)) throw wrongType(what, 'an object');
    this.#sent = Object.entries(value);
    for (const [name, field] of this.#sent) if (field !== null) this.#values.set(plainName(name), field);
  }

  /** Returns the fields that no method has asked for, here or in a nested object, with the names as they were sent. */
  unread(): [string, unknown][] {
    const own = this.#sent.filter(([name]) => !this.#read.has(plainName(name)));
    return [...own, ...[...this.#nested.values()].flatMap((fields) => fields.unread())];
  }

  /** True if a field has a value other than zero. Asking this does not count as reading the field. */
  isSet(name: string): boolean {
    return !isZero(this.#values.get(plainName(name)));
  }

  /** Returns a field of any type. A number is a `LosslessNumber`. */
  get(name: string): unknown {
    this.#read.add(plainName(name));
    return this.#values.get(plainName(name));
  }

  text(name: string): string | undefined {
    return this.#typed(name, 'a string', isText);
  }

  boolean(name: string): boolean | undefined {
    return this.#typed(name, 'true or false', (value) => typeof value === 'boolean');
  }

  /** Returns a whole number from 0 to `max`. */
  integer(name: string, max: number = Number.MAX_SAFE_INTEGER): number | undefined {
    const isInRange = (value: unknown): value is LosslessNumber =>
      value instanceof LosslessNumber && /^\d+$/u.test(value.value) && Number(value.value) <= max;
    const number = this.#typed(name, `a whole number from 0 to ${max}`, isInRange);
    return number && Number(number.value);
  }

  /** Returns the digits of an unsigned 64-bit number. */
  uint64(name: string): string | undefined {
    const number = this.#typed(name, 'a number', (value) => value instanceof LosslessNumber);
    return number && uint64(name, number.value);
  }

  /** Returns a duration in milliseconds. It is given in Go's syntax, or as a number of nanoseconds. An empty text counts as absent. */
  durationMs(name: string): number | undefined {
    const value = this.get(name);
    if (value === undefined || value === '') return undefined;
    const ms = value instanceof LosslessNumber ? Number(value.value) / 1e6 : isText(value) ? parseDuration(value) : undefined;
    if (ms === undefined || !(ms >= 0 && ms < maxDurationMs)) throw wrongType(name, 'a duration, such as "10s"');
    return ms;
  }

  texts(name: string): string[] | undefined {
    return this.#typed(name, 'a list of strings', (value): value is string[] => Array.isArray(value) && value.every(isText));
  }

  object(name: string): Fields | undefined {
    return this.get(name) === undefined ? undefined : this.nested(this.get(name), name);
  }

  objects(name: string): Fields[] | undefined {
    return this.#typed(name, 'a list', Array.isArray)?.map((item) => this.nested(item, `each item of ${name}`));
  }

  /** Returns the entries of an object whose names the client chooses, such as `Meta`, with the names as they were sent. */
  entries(name: string): [string, unknown][] | undefined {
    const value = this.#typed(name, 'an object', isObject);
    return value && Object.entries(value);
  }

  /** Returns the fields of an object within this one, such as a value of {@link Fields.entries}. */
  nested(value: unknown, what: string): Fields {
    const fields = this.#nested.get(value) ?? new Fields(value, what);
    this.#nested.set(value, fields);
    return fields;
  }

  #typed<T>(name: string, type: string, isOfType: (value: unknown) => value is T): T | undefined {
    const value = this.get(name);
    if (value === undefined || isOfType(value)) return value;
    throw wrongType(name, type);
  }
}

/** True for what Go's client sends for a field that is not set. An empty `SidecarService`, however, asks for a proxy. */
export function isZero(value: unknown, depth = 0): boolean {
  if (value instanceof LosslessNumber) return Number(value.value) === 0;
  if (!value || Array.isArray(value)) return !value || (value as unknown[]).length === 0;
  if (typeof value !== 'object' || depth > 4) return false;
  return Object.entries(value).every(([name, one]) =>
    /^sidecar_?service$/iu.test(name) ? one === null : isZero(one, depth + 1),
  );
}

/** The form in which the names of fields are compared. */
export const plainName = (name: string): string => name.toLowerCase().replaceAll('_', '');
const isText = (value: unknown): value is string => typeof value === 'string';
const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof LosslessNumber);
const wrongType = (name: string, type: string): HttpError =>
  new HttpError(400, `Request decode failed: ${name} must be ${type}.`);
