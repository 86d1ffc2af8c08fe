import { textOf } from './advice/split-code.ts';
import { isError } from './validation/any-realm.ts';
import type { ConsensusError } from '@quorate/interface';

/** The name, the message and the JSON fields of an exception. */
export type Thrown = Readonly<Record<string, unknown>>;

/** JSON has no line breaks, so the last marker in a text is the real one. */
const marker = '\ncause: ';
const maxCauseLength = 16_384;

/** The `code` of the exception with which a schema refuses a call. */
export const invalidInputCode = 'E_INVALID_INPUT';

/** The properties of errors that are public, although they may not be enumerable. Other such properties are a library's own business. */
const publicKeys = ['name', 'message', 'code', 'issues', 'cause', 'errors'];

function keysOf(error: object): readonly string[] {
  return [...new Set([...publicKeys, ...Object.keys(error)])].filter((key) => key !== 'stack' && key !== '__proto__');
}

/** JSON would show an error, a map or a set as `{}`. A cycle of errors overflows the stack, which costs only its own field. */
function asData(_: string, value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (isError(value)) return Object.fromEntries(keysOf(value).map((key) => [key, Reflect.get(value, key)]));
  return value instanceof Map || value instanceof Set ? [...value] : value;
}

/** Copies the public fields of an exception as JSON values. A field is left out if the JSON of the copy would exceed `maxLength`. */
export function fieldsOf(error: unknown, maxLength: number = maxCauseLength): Thrown {
  const source = typeof error === 'object' && error !== null ? error : { message: String(error) };
  const fields: Record<string, unknown> = {};
  let room = maxLength - 1;
  for (const key of keysOf(source)) {
    try {
      const json = JSON.stringify(Reflect.get(source, key), asData) as string | undefined;
      if (json === undefined) continue;
      const length = JSON.stringify(key).length + json.length + 2;
      if (length > room) continue;
      fields[key] = JSON.parse(json);
      room -= length;
    } catch {
      // This field is no JSON value. The caller still gets the others.
    }
  }
  return fields;
}

/** Gives an error the copy of an exception as its `cause`, if there is such a copy. */
export function withCause(error: ConsensusError, thrown: Thrown | undefined): ConsensusError {
  if (thrown === undefined) return error;
  const issues = thrown['code'] === invalidInputCode ? thrown['issues'] : undefined;
  return Object.assign(error, { cause: Object.assign(new Error(textOf(error)), thrown) }, Array.isArray(issues) && { issues });
}

/**
 * Returns the line that follows the text of an error on a link, if the error wraps an exception of the state machine. An older release
 * shows that line as a part of the message.
 */
export function causeLine({ code, cause }: ConsensusError, maxLength: number = maxCauseLength): string {
  const room = Math.min(maxLength, maxCauseLength) - marker.length;
  return code !== 'E_STATE_MACHINE' || cause === undefined || room < 2 ? '' : marker + JSON.stringify(fieldsOf(cause, room));
}

/** Creates the error for a text from a link, which may end with a {@link causeLine}. */
export function receivedError(text: string, create: (text: string) => ConsensusError): ConsensusError {
  const start = text.lastIndexOf(`${marker}{`);
  if (start < 0) return create(text);
  try {
    return withCause(create(text.slice(0, start)), fieldsOf(JSON.parse(text.slice(start + marker.length))));
  } catch {
    // A member of an older release has shortened the text while passing it on.
    return create(text.slice(0, start));
  }
}
