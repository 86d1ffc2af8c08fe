import { http } from './http.ts';
import type { Operation } from './operation.ts';

const ttl = { TTL: '1h', Status: 'passing' };
const register = (fields: object) => http('PUT agent/service/register', { Name: 'web', ...fields });
const addCheck = (fields: object) => http('PUT agent/check/register', { Name: 'disk', ...fields });
const session = (fields?: object) => http('PUT session/create', fields);
const transaction = (...operations: object[]) =>
  http(
    'PUT txn',
    operations.map((KV) => ({ KV })),
  );
const requests = (...lines: string[]) => lines.map((line) => http(line));

const oddServices = [
  { Port: -1 },
  { Port: 65_536 },
  { Tags: 'a' },
  { Meta: { 'consul-a': 'b' } },
  { Meta: { a: 'x'.repeat(513) } },
  { Meta: { a: 1 } },
  { Weights: {} },
  { Weights: { Passing: 65_536 } },
  { Address: '[::]' },
  { Checks: [{}] },
  { Check: { Name: 'a' } },
  {
    Checks: [
      { ...ttl, CheckID: 'a' },
      { ...ttl, CheckID: 'a' },
    ],
  },
  { Connect: { Native: true } },
  { Name: 'a'.repeat(513) },
];
const oddChecks = [
  {},
  { TTL: 'soon' },
  { TTL: '-1s' },
  { TTL: 3600e9 },
  { ...ttl, Interval: '1s' },
  { ...ttl, Status: 'odd' },
  { ...ttl, Name: '' },
  { ...ttl, Unknown: 1 },
  { ...ttl, SuccessBeforePassing: 2 },
];
const oddReads = [
  'kv/',
  'kv/?keys',
  'kv/a?index=x',
  'kv/a?wait=x',
  'kv/a?stale&consistent',
  'kv/a?dc=dc2',
  'session/info/',
  'session/info/x',
  'session/node/',
  'health/service/',
  'health/service/web?passing=maybe',
  'health/service/web?passing=no',
  'health/state/',
  'catalog/node/',
  'catalog/datacenters',
  'catalog/nodes?node-meta=a:b',
  'agent/service/',
  'agent/health/service/id/',
  'agent/check/pass/a',
  'txn',
  'none',
  'agent/health/service/id/a?format=xml',
];
const oddWrites = [
  'kv/',
  'kv/a?acquire=',
  'kv/a?acquire=x',
  'kv/a?release=',
  'kv/a?release=x',
  'kv/a?flags=',
  'session/destroy/x',
  'session/renew/x',
  'txn',
  'agent/maintenance',
  'agent/service/register',
  'agent/service/deregister/',
  'agent/check/deregister/',
  'agent/check/pass/serfHealth',
];

/** Sequences that seeds reach too rarely, or avoid because the servers would hold different states afterwards. */
export const examples: readonly (readonly Operation[])[] = [
  ...oddServices.map((fields) => [register(fields)]),
  ...oddChecks.map((fields) => [addCheck(fields)]),
  oddReads.map((path) => http(`GET ${path}`)),
  oddWrites.map((path) => http(`PUT ${path}`)),
  [transaction({ Verb: 'odd', Key: 'a' }), transaction({ Verb: 'set' }), transaction({ Verb: 'set', Key: 'a', Value: '?' })],
  [
    transaction({ Verb: 'get-or-empty', Key: 'a' }),
    transaction(...Array.from({ length: 65 }, () => ({ Verb: 'set', Key: 'a' }))),
  ],
  [
    session(),
    session({ ttl: '1m', lockdelay: '1ms', checks: [] }),
    session({ Node: 'n1'.toUpperCase() }),
    http('GET session/list'),
  ],
  [addCheck(ttl), session({ Checks: ['disk'] }), http('GET session/list')],
  [session({ Checks: [], NodeChecks: ['none'] })],
  [
    session({ LockDelay: '1m' }),
    ...requests('PUT kv/delayed?acquire=<session 0>', 'PUT session/destroy/<session 0>', 'PUT kv/delayed?acquire=<session 0>'),
  ],
  [session({ TTL: 'soon' }), session({ LockDelay: 'soon' }), session({ LockDelay: '-1s' })],
  [register({ ID: 'a', Check: ttl }), register({ ID: 'a', Name: 'renamed' }), http('GET health/state/any')],
  [
    register({ ID: 'a' }),
    register({ ID: 'B', Name: 'WEB', Address: '::ffff:127.0.0.2' }),
    ...requests('GET catalog/service/web', 'GET catalog/services', 'GET agent/health/service/name/Web'),
  ],
  [register({ ID: 'twin', Name: 'twins' }), register({ ID: 'TWIN', Name: 'twins' }), http('GET catalog/service/twins')],
  [register({ enable_tag_override: true, Tags: ['a', ''], TaggedAddresses: { wan: {} } }), http('GET catalog/service/web?tag=')],
  [register({ Check: { ...ttl, CheckID: 'own' } }), http('GET health/state/any')],
  [addCheck(ttl), http('PUT agent/check/pass/disk?note=a'), addCheck(ttl), ...requests('GET agent/checks', 'GET health/node/n1')],
  [addCheck(ttl), http('PUT agent/check/update/disk', { Status: 'warning', Output: 'x'.repeat(5000) }), http('GET agent/checks')],
  requests('PUT agent/maintenance?enable=true&reason=a', 'PUT agent/maintenance?enable=true&reason=b', 'GET agent/checks'),
  [session({ LockDelay: '0s' }), ...requests('PUT kv/a?acquire=<session 0>', 'GET kv/a', 'PUT kv/a', 'GET kv/a')],
];
