// A name that Consul's API does not have is a mistake, such as a misspelt `cas`, and is refused. Stock clients also send names that it has
// where they mean nothing, such as the `Timeout` of a TTL check. Those are only logged.
import { HttpError } from '../http-error.ts';
import { isZero, plainName, type Fields } from './fields.ts';
import type { Query } from './query.ts';

/** These parameters are checked before a route sees the request. */
const ofAllRoutes = new Set(['token', 'dc', 'datacenter', 'segment']);

/** The other parameters that a route reads, or that cannot make its result wrong. A read may ask for its own late, or not at all. */
const knownParameters = new Set(
  [
    'stale consistent leader max_stale index wait cached near pretty relay-factor',
    'recurse keys separator seperator raw flags cas acquire release',
    'tag passing format note enable reason replace-existing-checks',
  ].flatMap((line) => line.split(' ')),
);

/** The fields that only some kinds of check or some verbs use, and those that describe an object without changing what it does. */
const optionalFields = new Set(
  [
    'Timeout Method Header Body TLSServerName TLSSkipVerify DisableRedirects GRPCUseTLS H2PingUseTLS Shell',
    'ID CheckID ServiceID Notes DeregisterCriticalServiceAfter OutputMaxSize Locality Token CreateIndex ModifyIndex',
    'Value Flags Index Session',
  ].flatMap((line) => line.split(' ').map(plainName)),
);

/** Throws a 400 unless Consul's API has a parameter of this name. */
export function refuseUnknownParameter(name: string): void {
  if (!knownParameters.has(name) && !ofAllRoutes.has(name)) throw unknown('parameter', name);
}

/** Throws a 400 for a field that is set, has not been read, and is not one of those that Consul ignores too. */
export function refuseUnknownFields(fields: Fields): void {
  for (const [name, value] of fields.unread())
    if (!isZero(value) && !optionalFields.has(plainName(name))) throw unknown('field', name);
}

/** Names the parameters that have not been read. */
export function ignoredParameters(query: Query): string[] {
  return query.unread().flatMap((name) => (knownParameters.has(name) ? `the parameter "${name}"` : []));
}

/** Names the fields of a body that are set and have not been read. */
export function ignoredFields(fields: Fields): string[] {
  return fields.unread().flatMap(([name, value]) => (isZero(value) ? [] : `the field "${name.slice(0, 40)}"`));
}

function unknown(kind: string, name: string): HttpError {
  return new HttpError(400, `Unknown ${kind} ${JSON.stringify(name.slice(0, 100))}. Correct its name or place, or leave it out.`);
}
