import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { text as textOf } from 'node:stream/consumers';
import { isObject } from './differences.ts';
import type { Answer, Operation } from './operation.ts';
import type { Server } from './servers.ts';

export interface Response {
  readonly status: number;
  readonly body: unknown;
  readonly index: number;
}

const unknownSession = '00000000-0000-4000-8000-000000000000';

/**
 * A request such as `PUT kv/a?cas=0`. A body that is not a string is sent as JSON. In both, `<session 0>` stands for the newest session,
 * and `<index KEY>` for the `ModifyIndex` of a key.
 */
export function http(line: string, body: unknown = ''): Operation {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return {
    kind: /^\w+ (?:kv|txn|agent\/(?:service|check)\/(?:\w*register|maintenance)|\w+\/[\w-]+)/.exec(line)?.[0] ?? line,
    request: `${line} ${text}`.trim(),
    async run(server) {
      const response = await send(server, await filledIn(server, line), await filledIn(server, text));
      if (line.startsWith('PUT session/create') && isObject(response.body)) server.sessions.push(String(response.body['ID']));
      return answerOf(server, response);
    },
  };
}

export async function send({ url }: Server, line: string, body = '', signal?: AbortSignal): Promise<Response> {
  const [method, ...path] = line.split(' ');
  const sent = request(`${url}/v1/${path.join(' ')}`, { method, signal }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  const { statusCode = 0, headers } = response;
  const text = await textOf(response);
  const isJson = headers['content-type']?.startsWith('application/json') === true && text !== '';
  // A JavaScript number would round the flags.
  const parsed: unknown = isJson ? JSON.parse(text.replaceAll(/"Flags": ?(\d+)/g, '"Flags":"$1"')) : text;
  // Consul's filter moves the last instance into the place of each one that it drops.
  const isShuffled = /health\/service\/.*passing/.test(line) && Array.isArray(parsed);
  const ordered = isShuffled ? sortedBy(parsed as { Service: { ID: string } }[], ({ Service }) => Service.ID) : parsed;
  return { status: statusCode, body: ordered, index: Number(headers['x-consul-index']) };
}

export async function filledIn(server: Server, text: string): Promise<string> {
  let filled = text.replaceAll(/<session (\d)>/g, (_, age) => server.sessions.at(-1 - Number(age)) ?? unknownSession);
  for (const [placeholder, key] of text.matchAll(/"?<index (.*?)>"?/g)) {
    const { status, index } = await send(server, `GET kv/${key}`);
    filled = filled.replace(placeholder, String(status === 200 ? index : 0));
  }
  return filled;
}

/** Replaces what each server chooses freely: ids, indexes, its own port, and the order of sets. */
export function answerOf(server: Server, { status, body }: Response): Answer {
  const plain = (value: unknown): unknown => {
    if (typeof value === 'string')
      return value.replaceAll(/[\da-f]{8}-[\da-f-]{27}/g, (id) => `id ${server.sessions.indexOf(id)}`);
    if (!isObject(value)) return value;
    if (Array.isArray(value)) return sortedBy(value.map(plain), (item) => sessionIdOf(item) || instanceIdOf(item));
    const record = Object.fromEntries(Object.entries(value).map(([name, field]) => [name, plain(field)]));
    for (const name of ['CreateIndex', 'ModifyIndex']) if (name in record) record[name] = movementOf(server, record, name);
    for (const prefix of ['', 'Service']) if (record[`${prefix}ID`] === 'consul') record[`${prefix}Port`] = 'own';
    if (Array.isArray(record['consul'])) for (const tags of Object.values(record)) (tags as string[]).sort();
    if ('AggregatedStatus' in record && Array.isArray(record['Checks']))
      record['Checks'] = sortedBy(record['Checks'] as { CheckID: string }[], ({ CheckID }) => CheckID);
    return record;
  };
  return { status, body: plain(body) };
}

function sortedBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return items.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));
}

/** The id in a row of `agent/health`, whose lists have a random order in Consul. */
function instanceIdOf(row: unknown): string {
  return isObject(row) && 'AggregatedStatus' in row ? (row['Service'] as { ID: string }).ID : '';
}

function sessionIdOf(record: unknown): string {
  return isObject(record) && 'Behavior' in record ? String(record['ID']) : '';
}

/** How an index of a key or session has moved. Consul's agent rewrites the catalog when it likes, so watches test those indexes. */
function movementOf({ indexes }: Server, record: Record<string, unknown>, name: string): string {
  const owner = typeof record['Key'] === 'string' ? record['Key'] : sessionIdOf(record);
  if (owner === '') return typeof record[name];
  const [before = 0, now] = [indexes.get(`${name} ${owner}`), Number(record[name])];
  indexes.set(`${name} ${owner}`, now);
  if (now === before) return 'stayed';
  return now > before ? 'rose' : 'fell';
}
