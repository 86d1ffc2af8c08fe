import { expect, it } from 'vitest';
import { check, instance } from '../catalog/definitions.ts';
import { startCluster } from '../support/cluster.ts';

it('writes keys of up to 16,383 characters, and still deletes a longer one that is stored', async () => {
  const { http, execute, machine } = (await startCluster({ size: 1 })).leader();
  const run = (Verb: string, length: number): number => http('PUT /v1/txn', [{ KV: { Verb, Key: 'k'.repeat(length) } }]).status;
  execute({ op: 'writeKey', verb: 'set', key: 'k'.repeat(16_384) });
  expect([run('set', 16_383), run('set', 16_384), run('get', 16_384), run('delete', 16_384)]).toEqual([200, 400, 200, 200]);
  expect(machine.state.keys.table.size).toBe(1);
});

it('gives an instance up to 1024 checks', async () => {
  const { http, execute } = (await startCluster({ size: 1 })).leader();
  const checks = Array.from({ length: 1023 }, (_, i) => check(`c${i}`, { serviceId: 'web' }));
  execute({ op: 'registerService', node: 'n1', service: instance('web'), checks, replaceChecks: false });
  const add = (Name: string): number => http('PUT /v1/agent/check/register', { Name, ServiceID: 'web', TTL: '10s' }).status;
  const register = (query: string): number =>
    http(`PUT /v1/agent/service/register${query}`, { Name: 'web', Check: { TTL: '10s' } }).status;
  expect([add('last'), add('surplus'), add('last'), register('')]).toEqual([200, 400, 200, 400]);
  http('PUT /v1/agent/check/deregister/c0');
  expect([add('surplus'), register('?replace-existing-checks')]).toEqual([200, 200]);
});
