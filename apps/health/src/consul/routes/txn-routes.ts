import { invariant } from '@quorate/interface';
import type { Reply } from '../../machine/commands.ts';
import { transact } from '../../machine/keys/key-commands.ts';
import { maxResultBytes, readVerbs, writeVerbs, type KeyFailure, type KeyOperation } from '../../machine/keys/transaction.ts';
import type { Call } from '../call.ts';
import { HttpError } from '../http-error.ts';
import { setReadHeaders } from '../reads/result-sender.ts';
import { parseJson, type Fields } from '../request/fields.ts';
import type { Route } from '../route.ts';
import { entryJson } from './kv-routes.ts';

const maxOperations = 128;
/** V8 hashes longer strings by their length alone, so that finding one compares it with all others of that length. */
const maxKeyLength = 16_383;
const verbs = [...readVerbs, ...writeVerbs];

const reasons: Readonly<Record<KeyFailure, string>> = {
  missing: "key doesn't exist",
  exists: 'key exists',
  stale: 'index is stale',
  held: 'lock is already held, or its lock delay has not ended',
  'not-held': "lock isn't held, or is held by another session",
  'invalid-session': 'invalid session',
  full: 'the state is at its limit. Delete keys, sessions or services first',
  'too-large': `the results exceed ${maxResultBytes} bytes. Read large trees with GET /v1/kv/PREFIX?recurse`,
};

/** The route of transactions. */
export const txnRoutes: readonly Route[] = [{ method: 'PUT', path: '/v1/txn', serve }];

function serve(call: Call): void {
  const body = parseJson(call.body);
  if (!Array.isArray(body)) throw new HttpError(400, 'Request decode failed: the body must be a list of operations.');
  if (body.length > maxOperations)
    throw new HttpError(413, `Transaction contains too many operations (${body.length} > ${maxOperations})`);
  const operations = body.map((item) => call.readFields(operationOf, item, 'each operation'));
  const answer = ({ results, failures }: Reply<'transact'>): void => {
    const errors = failures.map(({ at, failure }) => {
      const { verb, key } = operations[at] as KeyOperation;
      return { OpIndex: at, What: `failed to ${verb} key ${JSON.stringify(key)}: ${reasons[failure]}` };
    });
    const entries = results.map((entry) => `{"KV":${entryJson(entry)}}`).join(',');
    setReadHeaders(call, call.member.machine.state.timeline.indexOf(call.member.replica.status().ordinal));
    if (errors.length === 0) call.send(200, `{"Results":[${entries}],"Errors":null}`, 'application/json');
    else call.send(409, JSON.stringify({ Results: null, Errors: errors }), 'application/json');
  };
  const has = (verb: KeyOperation['verb']): boolean => operations.some((operation) => operation.verb === verb);
  const write = (): void => call.submit({ op: 'transact', operations }, answer);
  if (writeVerbs.some((verb) => has(verb)))
    return has('get-or-empty') ? call.withVersion(3, 'The verb "get-or-empty" together with a write', write) : write();
  // Reads use neither the stamp nor events, and need no entry in the log.
  const stamp = { clusterMs: 0, wallMs: 0, ordinal: 0, index: 0 };
  call.whenFresh(() => {
    const { done, value } = transact({ state: call.member.machine.state, stamp, emit: () => undefined }, { operations }).next();
    invariant(done === true, 'only changes of keys run in slices');
    answer(value);
  });
}

function operationOf(item: Fields): KeyOperation {
  const fields = item.object('KV');
  const other = ['Node', 'Service', 'Check', 'Session'].find((kind) => item.get(kind) !== undefined);
  if (fields === undefined || other !== undefined)
    throw new HttpError(400, `quorate-health supports only KV operations in a transaction${other ? `, not ${other}` : ''}.`);
  for (const name of ['Namespace', 'Partition'])
    if (fields.text(name)) throw new HttpError(400, `quorate-health does not support the field ${name}. Leave it out.`);
  const verb = verbs.find((known) => known === fields.text('Verb'));
  if (verb === undefined)
    throw new HttpError(400, `unknown KV verb ${JSON.stringify(fields.text('Verb') ?? '')}. Use one of ${verbs.join(', ')}.`);
  const key = fields.text('Key') ?? '';
  if (key === '' && !verb.endsWith('-tree')) throw new HttpError(400, 'Missing key name');
  if (/\p{Surrogate}/u.test(key)) throw new HttpError(400, 'Key must be valid Unicode.');
  // A field that the verb does not use stays unread, and so is logged: `set` with an `Index` looks like a condition, but is none.
  const fieldsFor = (...users: KeyOperation['verb'][]): Fields | undefined => (users.includes(verb) ? fields : undefined);
  const content = fieldsFor('set', 'cas', 'lock', 'unlock');
  if (content && key.length > maxKeyLength) throw new HttpError(400, `Key must have at most ${maxKeyLength} characters.`);
  const given = content?.text('Value')?.replace(/[\r\n]/gu, '') ?? '';
  const value = Buffer.from(given, 'base64').toString('base64');
  if (value.length !== given.length || !/^[A-Za-z\d+/]*={0,2}$/u.test(given))
    throw new HttpError(400, 'Request decode failed: Value must be base64, with padding.');
  const index = Number(fieldsFor('cas', 'delete-cas', 'check-index')?.uint64('Index') ?? 0);
  const session = fieldsFor('lock', 'unlock', 'check-session')?.text('Session');
  return { verb, key, value, flags: content?.uint64('Flags'), index, session };
}
