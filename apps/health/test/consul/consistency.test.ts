import { expect, it } from 'vitest';
import { writeVerbs } from '../../src/machine/keys/transaction.ts';
import { startCluster } from '../support/cluster.ts';

it('answers no read and no renewal from the state of a leader that is cut off, unless it may be stale', async () => {
  const cluster = await startCluster();
  const { name, http, begin } = cluster.leader();
  const { id } = http('PUT /v1/session/create');
  http('PUT /v1/agent/check/register', { Name: 'c', TTL: '1h', Status: 'passing' });
  const timedOut = begin('GET /v1/kv/a?index=1&wait=500ms');
  cluster.advance(100);
  cluster.isolate(name);
  const paths = `kv/a kv/a?consistent kv/a?stale&max_stale=1s kv/?recurse kv/?keys session/info/${id} session/list session/node/n1
    health/service/a health/checks/a health/node/n1 health/state/any catalog/service/a catalog/services catalog/nodes catalog/node/n1
    agent/services agent/service/a agent/checks`.split(/\s+/u);
  // The second heartbeat has the stored status, but the first may still replace that.
  const writes = [
    `session/renew/${id}`,
    `session/destroy/${id}`,
    'agent/check/fail/c',
    'agent/check/pass/c',
    'agent/check/pass/x',
  ];
  const calls = [
    timedOut,
    begin('PUT /v1/txn', [{ KV: { Verb: 'check-not-exists', Key: 'a' } }]),
    ...paths.map((path) => begin(`GET /v1/${path}`)),
    ...writes.map((path) => begin(`PUT /v1/${path}`)),
  ];
  cluster.until(() => calls.every(({ isDone }) => isDone));
  expect(calls.map(({ status }) => status)).toEqual(calls.map(() => 500));
  expect(http('GET /v1/kv/a?stale')).toMatchObject({ status: 404, headers: { 'x-consul-knownleader': 'false' } });
});

it('keeps checking the quorum for as long as a query waits, also after a time without queries', async () => {
  const cluster = await startCluster();
  const [{ name, http, begin }] = cluster.followers();
  http('GET /v1/kv/a?index=1&wait=1s');
  cluster.advance(3000);
  const query = begin('GET /v1/kv/a?index=1');
  cluster.advance(3000);
  cluster.isolate(name);
  cluster.advance(8200);
  expect(query.status).toBe(500);
});

it('does not repeat a write that may have been lost with its leader', async () => {
  const cluster = await startCluster();
  const [{ begin }] = cluster.followers();
  cluster.crash(cluster.leader().name);
  const calls = [begin('PUT /v1/kv/a?cas=0'), begin('PUT /v1/txn', [{ KV: { Verb: 'set', Key: 'b' } }])];
  cluster.until(() => calls.every(({ isDone }) => isDone));
  expect(calls).toMatchObject([{ status: 500 }, { status: 500 }]);
});

it('replicates a transaction that has any verb that writes, with its index', async () => {
  const { http, replica } = (await startCluster({ size: 1 })).leader();
  const { ordinal } = replica.status();
  for (const Verb of writeVerbs) http('PUT /v1/txn?stale', [{ KV: { Verb: 'get-tree' } }, { KV: { Verb, Key: 'a' } }]);
  expect(replica.status().ordinal).toBe(ordinal + 7);
  http('PUT /v1/kv/a');
  const { index } = http('GET /v1/kv/a');
  expect([0, index].map((Index) => http('PUT /v1/txn', [{ KV: { Verb: 'cas', Key: 'a', Index } }]).status)).toEqual([409, 200]);
});

it('lists a changed value at once, with the highest index of all entries', async () => {
  const { http, execute } = (await startCluster({ size: 1 })).leader();
  for (const key of ['d/a', 'd/b']) http(`PUT /v1/kv/${key}`);
  http('GET /v1/kv/d/?recurse');
  execute({ op: 'recover' });
  const { index } = http('PUT /v1/txn', [{ KV: { Verb: 'set', Key: 'd/a', Flags: 1 } }]);
  expect(http('GET /v1/kv/d/?recurse')).toMatchObject({ index, json: [{ Flags: 1, ModifyIndex: index }, { Flags: 0 }] });
});

it('expires a session that is never renewed, but none without a TTL, also under a later leader', async () => {
  const cluster = await startCluster({ size: 1 });
  const create = (body: object): string => cluster.leader().http('PUT /v1/session/create', body).id;
  const lasting = [create({})];
  const { machine } = await cluster.restart('n1');
  lasting.push(create({}));
  create({ TTL: '10s' });
  const { table } = machine.state.sessions;
  expect(cluster.until(() => table.size < 3)).toBeCloseTo(20_000, -3);
  expect([...table.values()].map(({ id }) => id)).toEqual(lasting);
});
