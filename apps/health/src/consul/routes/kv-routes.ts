import type { Entry, Keys } from '../../machine/keys/keys.ts';
import type { KeyOperation } from '../../machine/keys/transaction.ts';
import type { Call } from '../call.ts';
import { HttpError, stateIsFull } from '../http-error.ts';
import { jsonList, type ReadResult } from '../reads/read.ts';
import { uint64 } from '../request/fields.ts';
import type { Route } from '../route.ts';

/** The routes of the key-value store. */
export const kvRoutes: readonly Route[] = [
  { method: 'GET', path: '/v1/kv/', serve: (call) => serveOrRedirect(call, get) },
  { method: 'PUT', path: '/v1/kv/', serve: (call) => serveOrRedirect(call, put) },
  { method: 'DELETE', path: '/v1/kv/', serve: (call) => serveOrRedirect(call, remove) },
];

/** Returns the JSON text of an entry. It is built by hand, because `Flags` may be too large for a JavaScript number. */
export function entryJson({ key, value, flags, lockIndex, session, createIndex, modifyIndex }: Entry): string {
  const holder = session === undefined ? '' : `"Session":${JSON.stringify(session)},`;
  const content = `"Key":${JSON.stringify(key)},"Flags":${flags},"Value":${value === '' ? 'null' : `"${value}"`}`;
  return `{"LockIndex":${lockIndex},${content},${holder}"CreateIndex":${createIndex},"ModifyIndex":${modifyIndex}}`;
}

/** Redirects a path with doubled slashes, as Consul does, unless it names stored keys, which would become unreachable. */
function serveOrRedirect(call: Call, serve: (call: Call) => void): void {
  const { target, query, rest, response } = call;
  if (!target.path.includes('//')) return serve(call);
  const isTree = query.isOn('recurse') || query.isOn('keys');
  // The redirect of `DELETE /v1/kv//?recurse` would delete every key.
  if (serve === remove && isTree) return serve(call);
  call.whenFresh(() => {
    const { keys } = call.member.machine.state;
    if (serve === get && isTree ? keys.list(rest).entries.length > 0 : keys.get(rest)) return serve(call);
    response.setHeader('Location', target.path.replaceAll(/\/+/gu, '/') + (target.query && `?${target.query}`));
    // After a 301, many clients would repeat a write as a GET.
    call.send(serve === get ? 301 : 308);
  });
}

function get(call: Call): void {
  const { query, rest } = call;
  if (query.isOn('keys') || query.isOn('recurse')) return call.read({ prefix: `key/${rest}` }, ({ keys }) => list(call, keys));
  const key = keyOf(call);
  call.read({ topic: `key/${key}` }, ({ keys }) => {
    const entry = keys.get(key);
    if (entry === undefined) return { index: keys.table.index, status: 404 };
    if (!query.isOn('raw')) return { index: entry.modifyIndex, list: jsonList([entry], entryJson) };
    // A browser must not run a stored value as a page of this origin.
    call.response.setHeader('X-Content-Type-Options', 'nosniff').setHeader('Content-Security-Policy', 'sandbox');
    return { index: entry.modifyIndex, raw: Buffer.from(entry.value, 'base64') };
  });
}

function list({ query, rest: prefix }: Call, keys: Keys): ReadResult {
  const { entries, modifyIndex } = keys.list(prefix);
  const index = Math.max(modifyIndex, keys.table.index);
  // Consul still accepts the misspelling of its first versions.
  const separator = query.isOn('keys') ? (query.get('separator') ?? query.get('seperator') ?? '') : '';
  if (entries.length === 0) {
    // As in Consul, any write ends the wait. Spring Cloud Consul watches its prefixes in turn, and most of them are empty.
    const empty = { index: Math.max(index, keys.writeIndex), watch: { prefix: 'key/' } };
    // Consul lists the names of an empty store as `[]`.
    return prefix === '' && query.isOn('keys') ? { ...empty, json: [] } : { ...empty, status: 404 };
  }
  if (!query.isOn('keys')) return { index, list: jsonList(entries, entryJson) };
  return {
    index,
    // A query that goes on waiting needs only the index.
    get json() {
      return namesOf(entries, prefix, separator);
    },
  };
}

function namesOf(entries: readonly Entry[], prefix: string, separator: string): string[] {
  const names: string[] = [];
  for (const { key } of entries) {
    const at = separator === '' ? -1 : key.indexOf(separator, prefix.length);
    const name = at < 0 ? key : key.slice(0, at + separator.length);
    if (name !== names.at(-1)) names.push(name);
  }
  return names;
}

function put(call: Call): void {
  const { query } = call;
  const condition = onlyOneOf(call, 'cas', 'acquire', 'release');
  const verb = condition === undefined ? 'set' : ({ cas: 'cas', acquire: 'lock', release: 'unlock' } as const)[condition];
  const session = query.get('acquire') ?? query.get('release') ?? undefined;
  const value = call.body.toString('base64');
  write(call, { verb, key: keyOf(call), value, flags: numberOf(call, 'flags'), index: casOf(call), session });
}

function remove(call: Call): void {
  const condition = onlyOneOf(call, 'recurse', 'cas');
  if (condition === 'recurse') write(call, { verb: 'delete-tree', key: call.rest });
  else write(call, { verb: condition === 'cas' ? 'delete-cas' : 'delete', key: keyOf(call), index: casOf(call) });
}

function write(call: Call, operation: KeyOperation): void {
  call.submit(
    { op: 'writeKey', ...operation },
    (failure) => {
      if (failure === 'full') throw stateIsFull();
      if (failure === 'invalid-session') throw new HttpError(500, `invalid session ${JSON.stringify(operation.session)}`);
      call.json(failure === undefined);
    },
    operation.verb === 'unlock',
  );
}

function keyOf({ rest }: Call): string {
  if (rest === '') throw new HttpError(400, 'Missing key name');
  return rest;
}

function numberOf({ query }: Call, name: string): string | undefined {
  const text = query.get(name);
  return text === null ? undefined : uint64(name, text);
}

function casOf(call: Call): number | undefined {
  return call.query.has('cas') ? Number(numberOf(call, 'cas')) : undefined;
}

function onlyOneOf<Name extends string>({ query }: Call, ...names: Name[]): Name | undefined {
  const given = names.filter((name) => (name === 'recurse' ? query.isOn(name) : query.has(name)));
  if (given.length > 1) throw new HttpError(400, `Conflicting flags: ${given.join(', ')}. Use only one of them.`);
  return given[0];
}
