import { inspect } from 'node:util';
import { nearest } from '@quorate/interface';
import { isRecord } from '@quorate/runtime/internal';

type Fields = Readonly<Record<string, unknown>>;

/** What a field of a user's module accepts, and how an error says so. */
export type FieldRule = readonly [words: string, accepts: (value: unknown) => boolean];

export const isFunction = (value: unknown): boolean => typeof value === 'function';
export const isOneOf = (names: readonly string[], value: unknown): boolean => typeof value === 'string' && names.includes(value);

/** True if the value is an object with all these methods. */
export function hasMethods(value: unknown, methods: readonly string[]): boolean {
  return isRecord(value) && methods.every((method) => isFunction(value[method]));
}

/** Returns a sentence for each field that is unknown or breaks its rule. */
export function fieldProblems(prefix: string, fields: Fields, rules: Readonly<Record<string, FieldRule>>): string[] {
  const known = Object.keys(rules);
  return Object.entries(fields).flatMap(([field, value]) => {
    const rule = Object.hasOwn(rules, field) ? rules[field] : undefined;
    if (rule !== undefined)
      return value === undefined || rule[1](value) ? [] : [`${prefix}${field} is ${shown(value)}. It must be ${rule[0]}.`];
    const close = field === 'protocol' && 'core' in rules ? 'core' : nearest(field, known);
    return [
      `${prefix}${field} is unknown. ${close === undefined ? `The fields are ${known.join(', ')}.` : `Did you mean ${close}?`}`,
    ];
  });
}

/** Describes a wrong value in a few words. */
export function shown(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (value === undefined) return 'missing';
  if (typeof value === 'function') return 'a function';
  if (value instanceof Promise) return 'a promise';
  if (Array.isArray(value)) return 'an array';
  if (!isRecord(value)) return inspect(value);
  return Object.keys(value).length === 0 && value.constructor === Object ? 'an empty object' : 'an object';
}
