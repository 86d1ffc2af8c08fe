import { createMetrics } from '@quorate/server/internal';
import { expect, test, vi } from 'vitest';
import { jsonClient } from '../fixtures/json-client.ts';
import { realMember, soon } from '../fixtures/real-member.ts';

test('etcd’s metrics count the calls over gRPC and JSON', async () => {
  const registry = createMetrics();
  const { server, put, get, grant, watch, grpc } = await realMember({ quotaBytes: 9_000_000 }, { registry });
  const sum = (name: string, ...labels: string[]) =>
    registry
      .render()
      .split('\n')
      .filter((line) => line.split(/[ {]/u)[0] === name && labels.every((label) => line.includes(`"${label}"`)))
      .map((line) => Number(line.split(' ')[1]))
      .reduce((a, b) => a + b);
  const streams = () => sum('grpc_server_started_total', 'bidi_stream') - sum('grpc_server_handled_total', 'bidi_stream');
  await watch('b').next();
  await put('a', 'v'.repeat(100_000));
  await Promise.all([get('a'), get('a'), grant(), jsonClient(server).post('kv/put', {})]);
  expect([
    sum('grpc_server_started_total', 'Put', 'unary', 'etcdserverpb.KV'),
    sum('grpc_server_handling_seconds_count', 'Put'),
  ]).toEqual([2, 2]);
  expect(['OK', 'InvalidArgument'].map((code) => sum('grpc_server_handled_total', 'Put', code))).toEqual([1, 1]);
  for (const name of [
    'etcd_server_has_leader',
    'etcd_server_leader_changes_seen_total',
    'etcd_debugging_mvcc_keys_total',
    'etcd_debugging_mvcc_watcher_total',
    'quorate_kv_leases',
  ])
    expect(sum(name), name).toBe(1);
  expect([streams(), sum('etcd_server_quota_backend_bytes')]).toEqual([1, 9_000_000]);
  const traffic = () =>
    ['received', 'sent'].map((way) => Math.floor(sum(`etcd_network_client_grpc_${way}_bytes_total`) / 100_000));
  expect(traffic()).toEqual([1, 2]);
  grpc.close();
  await expect.poll(streams, soon).toBe(0);
  await server.close(0);
  expect(traffic()).toEqual([1, 2]);
});

test('alarms fail the probes as in etcd', async () => {
  const { post, page } = jsonClient((await realMember()).server);
  await post('maintenance/alarm', { action: 'ACTIVATE', alarm: 'NOSPACE' });
  expect(await page('/health?serializable=true')).toBe('503 {"health":"false","reason":"ALARM NOSPACE"}');
  for (const path of ['/health?exclude=NOSPACE', '/readyz']) expect(await page(path)).toMatch(/^200/u);
  await post('maintenance/alarm', { action: 'ACTIVATE', alarm: 'CORRUPT' });
  expect(await page('/health?exclude=NOSPACE')).toContain('ALARM CORRUPT');
  expect(await page('/readyz')).toContain('503 [-]data_corruption failed: alarm activated: CORRUPT');
  for (const path of ['/livez', '/readyz?exclude=data_corruption']) expect(await page(path)).toBe('200 ok\n');
});

test('a learner is ready, unless a probe asks for a voter', async () => {
  const { server, replica, put } = await realMember();
  const { page } = jsonClient(server);
  await put('a');
  expect(await page('/readyz/non_learner')).toBe('200 ok\n');
  const status = replica.status();
  const learner = vi.spyOn(replica, 'status').mockReturnValue({ ...status, role: { ...status.role, role: 'learner' } });
  expect(await page('/readyz/non_learner')).toBe('503 [-]non_learner failed: not supported for learner\n');
  expect(await page('/readyz')).toBe('200 ok\n');
  learner.mockRestore();
});

test('the status page reveals no key, value, user or lease, and needs a login if authentication is enabled', async () => {
  const { server, put, call, grant, machine, replica } = await realMember();
  const { page, url } = jsonClient(server);
  const lease = await grant();
  await put('secret', 'secret', { lease });
  machine.store.members.set(replica.status().leader, { name: 'n1', clientUrls: ['http://address'] });
  expect(await page('/status.json')).toContain('address');
  await call('Auth/UserAdd', { name: 'root', password: 'secret' });
  await call('Auth/UserGrantRole', { user: 'root', role: 'root' });
  await call('Auth/AuthEnable');
  expect(await page('/status.json')).toMatch(/^401 E_UNAUTHENTICATED/u);
  const status = await (await fetch(`${url}/status.json`, { headers: { authorization: `Basic ${btoa('root:secret')}` } })).text();
  expect(status).toContain('"keys":1');
  for (const secret of ['secret', btoa('secret'), 'root', String(lease)]) expect(status).not.toContain(secret);
});
