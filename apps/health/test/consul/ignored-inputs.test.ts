import { expect, it } from 'vitest';
import { startCluster } from '../support/cluster.ts';

it('refuses the inputs that would change a result', async () => {
  const { http } = (await startCluster({ size: 1 })).leader();
  for (const [line, body, text] of [
    ['GET /v1/kv/a?datacenter=dc2', '', 'No path'],
    ['GET /v1/kv/a?max_stale=soon', '', 'max_stale'],
    ['GET /v1/health/service/a?passing=maybe', '', 'passing'],
    ['GET /v1/agent/health/service/id/a?format=xml', '', 'format'],
    ['PUT /v1/agent/service/register', { Name: 'a', Meta: { 'consul-a': 'b' } }, 'reserved'],
    ['PUT /v1/session/create', { Partition: 'p' }, '"Partition"'],
    ['PUT /v1/session/create', { ServiceChecks: [{ ID: 'serfHealth', Namespace: 'n' }] }, '"Namespace"'],
    ['PUT /v1/agent/service/register', { Name: 'a', Check: { Method: 'GET' } }, 'exactly one of'],
    ['PUT /v1/agent/service/register', { Name: 'a', Check: { TTL: '9s', SuccessBeforePassing: 2 } }, '"SuccessBeforePassing"'],
  ] as const)
    expect(http(line, body).text).toContain(text);
});

it('logs each of the others once', async () => {
  const cluster = await startCluster({ size: 1 });
  const { http } = cluster.leader();
  const service = { Name: 'a', Locality: { Zone: 'z' }, Token: '', Unknown: 0, Check: { TTL: '9s', OutputMaxSize: 9 } };
  for (let i = 0; i < 2; i++) {
    http('PUT /v1/agent/service/register', service);
    expect(http('GET /v1/health/service/a?near=_agent&cached&passing=no').json).toHaveLength(1);
  }
  expect(cluster.warnings.map((text) => text.split('"')[1])).toEqual(['Locality', 'OutputMaxSize', 'near', 'cached']);
});

it.each([
  ['PUT /v1/kv/a?cass=0', 'new', 'parameter "cass"'],
  ['PUT /v1/kv/a?CAS=0', 'new', 'parameter "CAS"'],
  ['PUT /v1/kv/a?aquire=session', 'new', 'parameter "aquire"'],
  ['DELETE /v1/kv/a?cass=1', '', 'parameter "cass"'],
  ['GET /v1/health/service/a?pasing', '', 'parameter "pasing"'],
  ['PUT /v1/session/create', { TLL: '10s' }, 'field "TLL"'],
  ['PUT /v1/agent/service/register', { Name: 'b', TTL: '9s' }, 'field "TTL"'],
  ['PUT /v1/agent/service/register', { Name: 'b', Check: { TLL: '9s' } }, 'field "TLL"'],
  ['PUT /v1/agent/check/register', { Name: 'b', TTL: '9s', Service: 'a' }, 'field "Service"'],
  ['PUT /v1/agent/check/update/a', { Status: 'passing', Outptu: 'b' }, 'field "Outptu"'],
  ['PUT /v1/txn', [{ KV: { Verb: 'set', Key: 'a', Valeu: 'YQ==' } }], 'field "Valeu"'],
])('refuses the unknown name in %s %j, and changes nothing', async (line, body, name) => {
  const { http, replica } = (await startCluster({ size: 1 })).leader();
  http('PUT /v1/kv/a', 'old');
  http('PUT /v1/agent/service/register', { Name: 'a', Check: { CheckID: 'a', TTL: '1h' } });
  const { ordinal } = replica.status();
  expect(http(line, body)).toMatchObject({ status: 400, text: expect.stringContaining(`Unknown ${name}`) });
  expect(replica.status().ordinal).toBe(ordinal);
});

it('takes a flag with the value false as absent', async () => {
  const { http } = (await startCluster({ size: 1 })).leader();
  for (const key of ['a', 'a/b']) http(`PUT /v1/kv/${key}`, 'old');
  expect(http('GET /v1/kv/a?recurse=no&keys=0&raw=false&stale=false&consistent').json).toMatchObject([{ Key: 'a' }]);
  expect([http('DELETE /v1/kv/a?recurse=flase').status, http('DELETE /v1/kv/a?recurse=false').status]).toEqual([400, 200]);
  expect(http('GET /v1/kv/a?keys').json).toEqual(['a/b']);
});

it('lets no client fill the log with names of fields', async () => {
  const cluster = await startCluster({ size: 1 });
  const names = Array.from({ length: 200 }, (_, i) => `${'_'.repeat(i % 20)}Sh${'_'.repeat(i / 20)}ell`);
  const body = { Name: 'a', TTL: '9s', ...Object.fromEntries(names.map((name) => [name, 1])) };
  cluster.leader().http('PUT /v1/agent/check/register', body);
  expect(cluster.warnings).toHaveLength(100);
});

it('logs a name and an address that DNS cannot serve', async () => {
  const cluster = await startCluster({ size: 1 });
  for (const body of [{ Name: 'a', Address: 'db.lan' }, { Name: 'a.b' }, { Name: 'c', Address: 'db:80' }])
    expect(cluster.leader().http('PUT /v1/agent/service/register', body).status).toBe(200);
  expect(cluster.warnings.map((text) => text.split('"')[1])).toEqual(['Name', 'Address']);
});
