import { describe, expect, it } from 'vitest';
import { Streak } from '../../src/agent/catalog/streak.ts';
import type { CheckResult } from '../../src/machine/catalog/records.ts';
import { startCluster } from '../support/cluster.ts';

const register = 'PUT /v1/agent/service/register';
const getOrEmpty = (Key: string): object => ({ KV: { Verb: 'get-or-empty', Key } });
const set = { KV: { Verb: 'set', Key: 'a', Value: 'eA==' } };
const TaggedAddresses = { wan: { Address: '192.0.2.1', Port: 443 } };

describe('the catalog', () => {
  it('lists the members as the service consul, and wakes its watchers when one fails', async () => {
    const cluster = await startCluster();
    const [{ http, begin }, [{ name }]] = [cluster.leader(), cluster.followers()];
    const instances = cluster.names.map((Node) => ({ Node, ServiceID: 'consul', ServiceName: 'consul', ServicePort: 8300 }));
    expect(http('GET /v1/catalog/service/consul').json).toMatchObject(instances);
    expect([http('GET /v1/catalog/services').json, http('GET /v1/agent/services').json]).toEqual([{ consul: [] }, {}]);
    const watch = begin(`GET /v1/health/service/consul?passing&index=${http('GET /v1/health/service/consul').index}`);
    cluster.crash(name);
    cluster.until(() => watch.isDone, 10_000);
    expect(watch.json).toMatchObject(cluster.members.map((member) => ({ Node: { Node: member.name } })));
    http(register, { Name: 'consul', Port: 1 });
    expect(http('GET /v1/catalog/service/consul').json).toMatchObject(
      cluster.names.map((Node) => ({ Node, ServicePort: Node === cluster.leader().name ? 1 : 8300 })),
    );
  });

  it('lists the services of a node, whose name matches in any case', async () => {
    const { http } = (await startCluster({ size: 1 })).leader();
    http(register, { Name: 'web' });
    const upper = 'n1'.toUpperCase();
    const [Node, consul, web] = [{ Node: 'n1' }, { ID: 'consul' }, { ID: 'web' }];
    expect(http(`GET /v1/catalog/node-services/${upper}`).json).toMatchObject({ Node, Services: [consul, web] });
    expect(http('GET /v1/catalog/node-services/n2').json).toEqual({ Node: null, Services: null });
    expect(http(`GET /v1/catalog/node/${upper}`).json).toMatchObject({ Node, Services: { consul, web } });
    http('PUT /v1/session/create', { Node: upper });
    expect([http(`GET /v1/health/node/${upper}`).json, http(`GET /v1/session/node/${upper}`).json]).toMatchObject([
      [Node],
      [Node],
    ]);
  });

  it('keeps tagged addresses until a registration lacks them, and reads null in Meta as empty', async () => {
    const { http } = (await startCluster({ size: 1 })).leader();
    http(register, { Name: 'web', Meta: { zone: null }, TaggedAddresses });
    expect(http('GET /v1/health/service/web').json).toMatchObject([{ Service: { Meta: { zone: '' }, TaggedAddresses } }]);
    expect(http('GET /v1/catalog/service/web').json).toMatchObject([{ ServiceTaggedAddresses: TaggedAddresses }]);
    http(register, { Name: 'web' });
    expect(http('GET /v1/agent/service/web').json).not.toHaveProperty('TaggedAddresses');
    const many = Object.fromEntries(Array.from({ length: 65 }, (_, i) => [i, { Port: 1 }]));
    for (const bad of [{ wan: 'host' }, { wan: { Port: 70_000 } }, many])
      expect(http(register, { Name: 'web', TaggedAddresses: bad }).status).toBe(400);
  });
});

describe('the thresholds of a check', () => {
  const statusOf = { p: 'passing', w: 'warning', c: 'critical' } as const;
  const resultOf = (letter: string): CheckResult => ({ status: statusOf[letter as 'p'], output: '' });

  it.each([
    [{ SuccessBeforePassing: 3 }, 'cppcpwp', 'ccccccp'],
    [{ FailuresBeforeCritical: 3 }, 'pccpccc', 'ppppppc'],
    [{ FailuresBeforeWarning: 2, FailuresBeforeCritical: 3 }, 'pcccp', 'ppwcp'],
  ])('%o turn the probes %s into %s', async (thresholds, probes, expected) => {
    const open: ((result: CheckResult) => void)[] = [];
    const cluster = await startCluster({ size: 1, prober: () => (_, done) => (open.push(done), () => undefined) });
    const { http } = cluster.leader();
    http(register, { Name: 'web', Check: { TCP: '127.0.0.1:1', Interval: '1s', ...thresholds } });
    const seen = probes.split('').map((letter) => {
      cluster.until(() => open.length > 0);
      open.pop()?.(resultOf(letter));
      cluster.advance(200);
      return (http('GET /v1/health/checks/web').json as { Status: string }[])[0]?.Status[0];
    });
    expect(seen.join('')).toBe(expected);
  });

  it.each(['p', 'c'])('do not delay a first result of %s', (letter) => {
    expect(new Streak().add(resultOf(letter), { passing: 9, warning: 9, critical: 9 })).toEqual(resultOf(letter));
  });
});

describe('keys', () => {
  it('are read with get-or-empty, alone and beside a write', async () => {
    const { http } = (await startCluster({ size: 1 })).leader();
    const empty = { KV: { Key: 'b', Value: null, ModifyIndex: 0 } };
    expect(http('PUT /v1/txn', [getOrEmpty('b')]).json).toMatchObject({ Results: [empty] });
    const { json } = http('PUT /v1/txn', [set, getOrEmpty('a'), getOrEmpty('b')]);
    expect(json).toMatchObject({ Results: [{}, { KV: { Value: 'eA==' } }, empty] });
  });

  it('with doubled slashes are redirected, unless they exist or a tree would be deleted', async () => {
    const { http } = (await startCluster({ size: 1 })).leader();
    expect(http('GET /v1/kv//a///b?raw')).toMatchObject({ status: 301, headers: { location: '/v1/kv/a/b?raw' } });
    expect(http('PUT /v1/kv//a')).toMatchObject({ status: 308, headers: { location: '/v1/kv/a' } });
    for (const key of ['%2Fa', 'b']) http(`PUT /v1/kv/${key}`, 'old');
    http('PUT /v1/kv//a', 'new');
    expect([http('GET /v1/kv//a?raw').text, http('GET /v1/kv//?keys').json]).toEqual(['new', ['/a']]);
    for (let i = 0; i < 2; i++) expect(http('DELETE /v1/kv//?recurse').status).toBe(200);
    expect(http('GET /v1/kv/?keys').json).toEqual(['b']);
  });

  it('give an empty prefix the index of the newest change, which a failed transaction is not', async () => {
    const { http } = (await startCluster({ size: 1 })).leader();
    http('PUT /v1/kv/b');
    expect(http('PUT /v1/txn', [set, { KV: { Verb: 'get', Key: 'none' } }]).status).toBe(409);
    expect(http('GET /v1/kv/none/?recurse').index).toBe(http('GET /v1/kv/b').index);
  });
});

it('writes nothing that an older member would apply differently, until that member is upgraded', async () => {
  const versions: Record<string, number> = { n3: 2 };
  const cluster = await startCluster({ versions });
  const { http, machine } = cluster.member('n1');
  const attempt = () => [http('PUT /v1/txn', [set, getOrEmpty('b')]), http(register, { Name: 'web', TaggedAddresses })];
  const refusal = { status: 400, text: expect.stringContaining('once all members have been upgraded') as string };
  expect(attempt()).toMatchObject([refusal, refusal]);
  expect([http('PUT /v1/txn', [getOrEmpty('b')]).status, http('PUT /v1/agent/maintenance?enable=1').status]).toEqual([200, 200]);
  delete versions['n3'];
  await cluster.restart('n3');
  cluster.until(() => machine.activeVersion === 3);
  expect(attempt()).toMatchObject([{ status: 200 }, { status: 200 }]);
});
