import { isZero, type Fields } from './fields.ts';
import type { Query } from './query.ts';

/** These parameters are checked before a route sees the request. */
const ofAllRoutes = new Set(['token', 'dc', 'datacenter', 'segment']);

/** Names the parameters that have not been read, in words that are safe to log. */
export function ignoredParameters(query: Query): string[] {
  return query.unread().flatMap((name) => (ofAllRoutes.has(name) ? [] : describe('parameter', name)));
}

/** Names the fields of a body that are set and have not been read, in words that are safe to log. */
export function ignoredFields(fields: Fields): string[] {
  return fields.unread().flatMap(([name, value]) => (isZero(value) ? [] : describe('field', name)));
}

function describe(kind: string, name: string): string {
  return /^[\w-]{1,40}$/u.test(name) ? `the ${kind} "${name}"` : `a ${kind} with an unusual name`;
}
