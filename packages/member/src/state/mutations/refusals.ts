import { ConsensusError } from '@quorate/interface';

/** The part of an answer that tells a mutation which has changed nothing from an `apply` that has thrown halfway. */
export interface Refusal {
  readonly code: 'E_STATE_MACHINE' | 'E_TOO_LARGE' | 'E_TIMEOUT';
  /** The name, the message and the JSON fields of what the mutation threw. */
  readonly thrown?: Readonly<Record<string, unknown>>;
}

/** Copies what JSON can hold of an error. That includes properties that are not enumerable, such as the `issues` of zod. */
export function fieldsOf(error: unknown): Record<string, unknown> {
  if (typeof error !== 'object' || error === null) return { message: String(error) };
  const fields: Record<string, unknown> = {};
  for (const key of new Set(['name', 'message', 'code', ...Object.getOwnPropertyNames(error)])) {
    if (key === 'stack' || key === '__proto__') continue;
    try {
      const json = JSON.stringify(Reflect.get(error, key), (_, value: unknown) =>
        typeof value === 'bigint' ? String(value) : value,
      );
      fields[key] = JSON.parse(json);
    } catch {
      // This field is no JSON value. The caller still gets the others.
    }
  }
  return fields;
}

export function errorOfRefusal(text: string, { code, thrown }: Refusal): ConsensusError {
  const error = new ConsensusError(code, text, 'not-applied');
  return thrown === undefined ? error : Object.assign(error, { cause: Object.assign(new Error(text), thrown) });
}
