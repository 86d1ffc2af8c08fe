import { describe, expect, it } from 'vitest';
import { parseDuration } from '../../src/consul/request/duration.ts';
import { startCluster } from '../support/cluster.ts';

const txn = (KV: object): object[] => [{ KV: { Verb: 'set', Key: 'a', ...KV } }];

describe('a request', () => {
  it('that is malformed or unsupported gets an error that names the cause, and changes nothing', async () => {
    const { http, replica } = (await startCluster({ size: 1 })).leader();
    const { ordinal } = replica.status();
    const cases: [line: string, body: unknown, status: number, text: string][] = [
      ...['filter', 'node-meta', 'ns', 'partition', 'peer'].map((name): [string, string, number, string] => [
        `PUT /v1/kv/a?${name}=x`,
        '',
        400,
        name,
      ]),
      ['PUT /v1/kv/a?dc=dc2', '', 500, 'No path to datacenter'],
      ['PUT /v1/acl/token', '', 404, 'ACLs'],
      ['PUT /v1/catalog/register', '', 404, 'catalog/register'],
      ['POST /v1/kv/a', '', 405, 'GET or PUT or DELETE'],
      ['PUT /v1/kv/', '', 400, 'Missing key name'],
      ['PUT /v1/kv/%ff', '', 400, 'UTF-8'],
      ['PUT /v1/kv/a?cas=0&release=s', '', 400, 'cas, release'],
      ['DELETE /v1/kv/a?cas=1&recurse', '', 400, 'recurse, cas'],
      ['PUT /v1/kv/a?cas=', '', 400, 'cas must be'],
      ['PUT /v1/kv/a?flags=18446744073709551616', '', 400, 'flags must be'],
      ['PUT /v1/kv/a', 'x'.repeat(512 * 1024 + 1), 413, '524288'],
      ['GET /v1/kv/a?stale&consistent', '', 400, 'stale'],
      ['GET /v1/kv/a?index=x', '', 400, 'index must be'],
      ['GET /v1/kv/a?wait=5', '', 400, 'Invalid wait'],
      ['PUT /v1/session/create', '{"Name":', 400, 'decode failed'],
      ['PUT /v1/session/create', '['.repeat(500_000), 400, 'nested too deeply'],
      ['PUT /v1/session/create', { Name: 1 }, 400, 'Name must be a string'],
      ['PUT /v1/session/create', { LockDelay: '-1s' }, 400, 'LockDelay'],
      ['PUT /v1/session/create', { TTL: '9s' }, 500, 'Invalid Session TTL'],
      ['PUT /v1/session/create', { Behavior: 'keep' }, 500, 'Invalid Behavior'],
      ['PUT /v1/txn', {}, 400, 'a list'],
      ['PUT /v1/txn', [{ Service: {} }], 400, 'not Service'],
      ['PUT /v1/txn', txn({ Verb: 'get-or-nothing' }), 400, 'get-or-nothing'],
      ['PUT /v1/txn', txn({ Namespace: 'x' }), 400, 'Namespace'],
      ['PUT /v1/txn', txn({ Value: 'a"b=' }), 400, 'base64'],
      ['PUT /v1/txn', txn({ Key: '\uD800' }), 400, 'Unicode'],
      ['PUT /v1/txn', txn({ Flags: 1.5 }), 400, 'Flags'],
      ['PUT /v1/txn', txn({ Flags: { isLosslessNumber: true, value: '1' } }), 400, 'Flags'],
      ['PUT /v1/txn', Array.from({ length: 129 }, () => txn({})[0]), 413, '129 > 128'],
    ];
    for (const [line, body, status, text] of cases)
      expect(http(line, body), line).toMatchObject({ status, text: expect.stringContaining(text) });
    expect(replica.status().ordinal).toBe(ordinal);
  });

  it('needs a token if the member has any, in a header or in the query', async () => {
    const { http } = (await startCluster({ size: 1, tokens: ['secret'] })).leader();
    const statuses = (token: string): number[] => [
      http('PUT /v1/kv/a', '', { headers: { 'x-consul-token': token } }).status,
      http('GET /v1/kv/a', '', { headers: { authorization: `Bearer ${token}` } }).status,
      http(`DELETE /v1/kv/a?token=${token}`).status,
    ];
    expect([statuses(''), statuses('wrong'), statuses('secret')]).toEqual([403, 403, 200].map((one) => [one, one, one]));
  });

  it.each([
    [7000, {}],
    [25_000, { requestTimeoutMs: 25_000 }],
  ])('waits %i ms for a leader and then gets 500, unless it accepts a stale answer', async (waitMs, options) => {
    const cluster = await startCluster(options);
    const [member] = cluster.followers();
    member.http('PUT /v1/kv/a', 'old');
    cluster.isolate(member.name);
    cluster.advance(6000);
    const requests = [member.begin('GET /v1/kv/a'), member.begin('PUT /v1/kv/a')];
    expect(cluster.until(() => requests.some(({ isDone }) => isDone))).toBeGreaterThanOrEqual(waitMs);
    cluster.advance(200);
    for (const request of requests) expect(request).toMatchObject({ status: 500, text: 'No cluster leader' });
    expect(member.http('GET /v1/kv/a?stale&raw')).toMatchObject({ text: 'old', headers: { 'x-consul-knownleader': 'false' } });
  });
});

it("parses Go's durations", () => {
  expect(['0', '10.0s', '0.001s', '469ms', '1h1m0.5s', '.5s', '-2s', '1000µs'].map(parseDuration)).toEqual([
    0, 10_000, 1, 469, 3_660_500, 500, -2000, 1,
  ]);
  for (const text of ['', '5', 's', '1d', '1s2', ' 1s', '1..s', '3000000h', '1'.repeat(200_000)])
    expect(parseDuration(text)).toBeUndefined();
});
