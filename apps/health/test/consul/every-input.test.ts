// Each request is sent with and without one input, to two equal members. The input must change something, or be refused or logged.
import { expect, it } from 'vitest';
import { routes } from '../../src/consul/routes/index.ts';
import { startCluster } from '../support/cluster.ts';

type Request = readonly [line: string, body?: unknown];

async function filledMember() {
  const cluster = await startCluster({ size: 1 });
  const member = cluster.leader();
  cluster.until(() => member.machine.activeVersion >= 3);
  member.http('PUT /v1/agent/service/register', { Name: 'a', Check: { CheckID: 'a', TTL: '1h', Status: 'warning' } });
  for (const key of ['a', 'a/b']) member.http(`PUT /v1/kv/${key}`, 'old');
  return { ...member, warnings: cluster.warnings };
}

async function outcomeOf([line, body]: Request) {
  const { http, machine, warnings } = await filledMember();
  const { status, text } = http(line.replace(' ', ' /v1/'), body);
  const { catalog, keys, sessions } = machine.state;
  const records = [catalog.serviceTable, catalog.checkTable, keys.table, sessions.table].map((table) => [...table.values()]);
  return { status, warnings, effect: JSON.stringify([text, records]).replaceAll(/[\da-f-]{36}/gu, 'id') };
}

/** Returns the inputs that have no effect. It fails unless exactly these are logged. */
async function ignoredAmong(plain: Request, variants: readonly (readonly [string, Request])[]): Promise<string> {
  const without = await outcomeOf(plain);
  expect(without).toMatchObject({ status: 200, warnings: [] });
  const ignored = [];
  for (const [name, request] of variants) {
    const { effect, warnings } = await outcomeOf(request);
    expect(
      warnings.map((text) => text.split('"')[1]),
      name,
    ).toEqual(effect === without.effect ? [name] : []);
    if (warnings.length > 0) ignored.push(name);
  }
  return ignored.join(' ');
}

const ofHttp = {
  Method: 'PUT',
  Header: { A: ['b'] },
  Body: 'b',
  TLSServerName: 'b',
  TLSSkipVerify: true,
  DisableRedirects: true,
};
const ofProbe = { Timeout: '3s', Interval: '3s', SuccessBeforePassing: 2, FailuresBeforeWarning: 2, FailuresBeforeCritical: 2 };
const ofCheck = { CheckID: 'c', Name: 'c', Notes: 'c', Status: 'passing', DeregisterCriticalServiceAfter: '1h', ServiceID: 'a' };
const ofService = {
  ID: 'c',
  Tags: ['c'],
  Address: 'c',
  Port: 1,
  Meta: { c: 'c' },
  Weights: { Passing: 2 },
  EnableTagOverride: true,
  TaggedAddresses: { wan: { Port: 1 } },
  Kind: 'c',
};
const ofSession = {
  Name: 'c',
  Node: 'c',
  TTL: '1h',
  LockDelay: 1,
  Behavior: 'delete',
  Checks: ['a'],
  NodeChecks: ['a'],
  ServiceChecks: [{ ID: 'a' }],
  ID: 'c',
};
const ofOperation = { Value: 'YQ==', Flags: 1, Index: 1, Session: 'c' };
const httpOnly = Object.keys(ofHttp).join(' ');

const put =
  (path: string, base: object) =>
  (more: object): Request => [`PUT ${path}`, { ...base, ...more }];
const check =
  (base: object) =>
  (more: object): Request => ['PUT agent/service/register', { Name: 'b', Check: { ...base, ...more } }];
const operation =
  (Verb: string, Key: string) =>
  (more: object): Request => ['PUT txn', [{ KV: { Verb, Key, ...more } }]];

it.each<[string, (more: object) => Request, object, string]>([
  ['a service', put('agent/service/register', { Name: 'b' }), ofService, ''],
  ['a TTL check', check({ TTL: '1h' }), { ...ofHttp, ...ofProbe, ...ofCheck }, `${httpOnly} Timeout ServiceID`],
  ['a TCP check', check({ TCP: 'localhost:1', Interval: '1h' }), { ...ofHttp, ...ofProbe }, httpOnly],
  ['an HTTP check', check({ HTTP: 'https://localhost', Interval: '1h' }), { ...ofHttp, ...ofProbe }, ''],
  ["a node's check", put('agent/check/register', { Name: 'b', TTL: '1h' }), ofCheck, 'DeregisterCriticalServiceAfter'],
  ['an update', put('agent/check/update/a', { Status: 'passing' }), { Output: 'c', Notes: 'c' }, 'Notes'],
  ['a session', put('session/create', {}), ofSession, 'ID'],
  ['set', operation('set', 'a'), ofOperation, 'Index Session'],
  ['cas', operation('cas', 'b'), ofOperation, 'Session'],
  ['delete', operation('delete', 'a'), ofOperation, 'Value Flags Index Session'],
])('applies, refuses or logs each field of %s', async (_, requestWith, fields, ignored) => {
  const variants = Object.entries<unknown>({ ...fields }).map(([name, value]) => [name, requestWith({ [name]: value })] as const);
  expect(await ignoredAmong(requestWith({}), variants)).toBe(ignored);
});

it.each([
  ['GET kv/a?', 'raw keys recurse separator=/ cas=1 index=x dc=dc2', 'separator cas'],
  ['GET kv/a?keys', 'separator=/ raw recurse', 'raw recurse'],
  ['PUT kv/a?', 'flags=1 cas=1 acquire=c release=c recurse stale', 'recurse stale'],
  ['DELETE kv/a?', 'recurse cas=1 release=c keys', 'release keys'],
  ['GET health/service/a?consistent', 'tag=c tag= passing near=n1 cached filter=c', 'near cached'],
  ['GET health/checks/a?stale', 'tag=c passing', 'tag passing'],
  ['GET catalog/service/a?dc=dc1', 'tag=c passing', 'passing'],
  ['GET agent/services?token=c', 'index=99 wait=1s', 'index wait'],
  ['PUT agent/maintenance?enable=true', 'reason=c', ''],
  ['PUT agent/maintenance?enable=false', 'reason=c', 'reason'],
  ['PUT agent/check/pass/a?', 'note=c', ''],
])('applies, refuses or logs each parameter of %s', async (line, parameters, ignored) => {
  const variants = parameters.split(' ').map((one) => [one.replace(/=.*/u, ''), [`${line}&${one}`]] as const);
  expect(await ignoredAmong([line], variants)).toBe(ignored);
});

it('logs a body that its route has no use for', async () => {
  const { warnings } = await outcomeOf(['PUT agent/check/pass/a', { Note: 'c' }]);
  expect(warnings).toEqual(['the body of PUT /v1/agent/check/pass/ is ignored']);
});

it('logs an unused parameter of every read, and nothing of a request that fails', async () => {
  const { http, warnings } = await filledMember();
  http('PUT /v1/agent/service/register', { Port: 80 });
  const paths = routes.filter(({ method }) => method === 'GET').map(({ path }) => path);
  http('PUT /v1/agent/check/pass/a');
  for (const path of paths) http(`GET ${path.replace(/\/$/u, '/a')}?near=n1`);
  expect(warnings).toEqual(paths.map((path) => `the parameter "near" of GET ${path} is ignored`));
});
