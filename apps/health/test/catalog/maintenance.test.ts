import { describe, expect, it } from 'vitest';
import { lookUp } from '../../src/dns/zone.ts';
import { addsData } from '../../src/machine/growth.ts';
import { maintenanceSource } from '../../src/machine/catalog/records.ts';
import { protocols, startCluster, type TestMember } from '../support/cluster.ts';
import { check } from './definitions.ts';

const register = 'PUT /v1/agent/service/register';
const passing = ({ http }: TestMember): string[] =>
  (http('GET /v1/health/service/web?passing').json as { Service: { ID: string } }[]).map(({ Service }) => Service.ID);

describe('maintenance mode', () => {
  it.each(protocols)('drains an instance across a restart and a new registration, under %s', async (protocol) => {
    const cluster = await startCluster({ protocol });
    const [n1, n2] = [cluster.member('n1'), cluster.member('n2')];
    for (const ID of 'ab') n1.http(register, { Name: 'web', ID });
    const watch = n2.begin(`GET /v1/health/service/web?passing&index=${n2.http('GET /v1/health/service/web').index}`);
    expect(n1.http('PUT /v1/agent/service/maintenance/a?enable=true&reason=new+disk').status).toBe(200);
    cluster.until(() => watch.isDone, 1000);
    expect(watch.json).toMatchObject([{ Service: { ID: 'b' } }]);
    expect(n1.http('PUT /v1/agent/check/pass/_service_maintenance:a').status).toBe(404);
    const { http, agent } = await cluster.restart('n1');
    cluster.until(() => agent.node.notReadyReason() === undefined);
    http(register, { Name: 'web', ID: 'a' });
    cluster.advance(1000);
    expect(passing(n2)).toEqual(['b']);
    expect(http('GET /v1/agent/checks').json).toMatchObject({
      '_service_maintenance:a': { Status: 'critical', Notes: 'new disk', Output: '', Type: 'maintenance', ServiceID: 'a' },
    });
    for (let i = 0; i < 2; i++) expect(http('PUT /v1/agent/service/maintenance/a?enable=false').status).toBe(200);
    expect(passing(n2)).toEqual(['a', 'b']);
  });

  it('drains all instances of a node, also from DNS, and keeps its sessions', async () => {
    const member = (await startCluster({ size: 1 })).leader();
    const { http, machine } = member;
    http(register, { Name: 'web' });
    http('PUT /v1/session/create');
    http('PUT /v1/agent/maintenance?enable=True');
    expect(passing(member)).toEqual([]);
    expect(lookUp({ catalog: machine.state.catalog, datacenter: 'dc1' }, 'web.service.consul', 'A')).toBe('unknown-name');
    expect(http('GET /v1/health/state/critical').json).toMatchObject([{ CheckID: '_node_maintenance' }]);
    expect(http('GET /v1/session/list').json).toHaveLength(1);
    http('PUT /v1/agent/maintenance?enable=0');
    expect(passing(member)).toEqual(['web']);
  });

  it('refuses bad requests and those without a token, but none for lack of memory', async () => {
    const token = 'sixteen-characters';
    const { http, machine } = (await startCluster({ size: 1, tokens: [token] })).leader();
    const statuses = [
      'maintenance',
      'maintenance?enable=maybe',
      `maintenance?enable=true&reason=${'x'.repeat(4097)}`,
      'service/maintenance/?enable=true',
      'service/maintenance/none?enable=true',
      'service/maintenance/none?enable=false',
    ].map((path) => http(`PUT /v1/agent/${path}`, '', { headers: { 'x-consul-token': token } }).status);
    expect(statuses).toEqual([400, 400, 400, 400, 404, 404]);
    expect(http('PUT /v1/agent/maintenance?enable=true').status).toBe(403);
    const checks = [check('m', { source: maintenanceSource }), check('other')];
    expect(checks.map((one) => addsData(machine.state, { op: 'registerCheck', node: 'n1', check: one }))).toEqual([false, true]);
  });
});

it("answers a load balancer with the worst status of this node's instances, also without a leader", async () => {
  const cluster = await startCluster();
  const { http } = cluster.member('n1');
  http(register, { Name: 'web', ID: 'a' });
  http(register, { Name: 'web', ID: 'b', Check: { TTL: '1h' } });
  cluster.member('n2').http(register, { Name: 'web', ID: 'c', Check: { TTL: '1h' } });
  const health = (path: string, headers = {}) => http(`GET /v1/agent/health/service/${path}`, '', { headers });
  const after = (path: string): string[] => {
    http(`PUT /v1/agent/${path}`);
    return ['id/a', 'name/web'].map((one) => health(`${one}?format=text`)).map(({ status, text }) => `${status} ${text}`);
  };
  expect(after('check/fail/service:b')).toEqual(['200 passing', '503 critical']);
  expect(after('check/warn/service:b')).toEqual(['200 passing', '429 warning']);
  expect(after('maintenance?enable=true')).toEqual(['503 maintenance', '503 maintenance']);
  after('maintenance?enable=false');
  expect(after('check/pass/service:b')).toEqual(['200 passing', '200 passing']);
  http('PUT /v1/agent/check/register', { Name: 'disk', TTL: '1h' });
  expect(after('check/warn/disk')).toEqual(['200 passing', '200 passing']);
  after('check/deregister/disk');
  cluster.isolate('n1');
  const b = { AggregatedStatus: 'passing', Service: { ID: 'b' }, Checks: [{ CheckID: 'service:b' }] };
  expect([health('id/b').json, health('name/web').json]).toMatchObject([b, [{ Checks: [] }, b]]);
  expect(health('id/b', { accept: 'text/plain' }).text).toBe('passing');
  expect([health('id/c'), health('name/none')]).toMatchObject([{ status: 404 }, { status: 404, text: '[]' }]);
});
