import { PutRequest, RangeRequest, RangeResponse } from '@quorate/codec-protobuf/etcd';
import { ConsensusError } from '@quorate/interface';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { Method } from '../../src/store/method.ts';
import { frame } from '../fixtures/grpc-client.ts';
import { bytes, failed, KvClient } from '../fixtures/kv-client.ts';
import { http2Servers, startTestServer, type TestServer } from '../fixtures/test-server.ts';

const rangePath = '/etcdserverpb.KV/Range';
const everything = RangeRequest.encode(RangeRequest.create({ key: bytes('k'), rangeEnd: bytes('l') }));
const values = Array.from({ length: 40 }, (_, i) => String(i % 10).repeat(300_000 + i));
let server: TestServer;
let client: KvClient;

async function open(http2Server: 'own' | 'node'): Promise<void> {
  server = await startTestServer({ http2Server });
  client = new KvClient(server.endpoint);
  const key = (i: number): Uint8Array => bytes(`k${String(i).padStart(2, '0')}`);
  const put = (value: string, i: number): Promise<void> =>
    new Promise((resolve) => {
      const request = PutRequest.encode(PutRequest.create({ key: key(i), value: Buffer.from(value) }));
      server.replica.submit(Buffer.concat([Uint8Array.of(Method.put), request]), Infinity, () => resolve());
    });
  await Promise.all(values.map(put));
}

afterEach(async () => {
  client.close();
  await server.close(performance.now() + 1000);
});

describe.each(http2Servers)('the %s server', (http2Server) => {
  beforeEach(() => open(http2Server));

  test('a range that takes more than one turn arrives complete', async () => {
    const { code, message } = await client.call(rangePath, everything);
    const response = RangeResponse.decode(message ?? new Uint8Array(0));
    expect([code, response?.count, response?.header?.revision]).toEqual([0, 40, 41]);
    expect(response?.kvs.map(({ value }) => Buffer.from(value).toString('latin1'))).toEqual(values);
    expect(server.replica.open).toBe(0);
  });

  test(
    'a client that reads nothing gets only its window, blocks nobody, and costs nothing once it disconnects',
    { tags: 'large' },
    async () => {
      const idle = new KvClient(server.endpoint);
      const stream = idle.session.request({
        ':path': rangePath,
        ':method': 'POST',
        'content-type': 'application/grpc',
        te: 'trailers',
      });
      stream.on('error', () => undefined);
      stream.pause();
      stream.end(frame(everything));
      await expect.poll(() => server.replica.chunks).toBeGreaterThan(1);
      // Two complete answers for another client take longer than the idle client needs to fill its window.
      for (let i = 0; i < 2; i++) expect((await client.call(rangePath, everything)).code).toBe(0);
      const whole = server.replica.chunks;
      expect((await client.call(rangePath, everything)).code).toBe(0);
      const one = server.replica.chunks - whole;
      expect(whole - 2 * one).toBeLessThan(one / 2);
      expect(server.replica.open).toBe(1);
      idle.close();
      await expect.poll(() => server.replica.open).toBe(0);
    },
  );

  test('a response whose revision is compacted while it is read ends with etcd’s error', async () => {
    server.replica.streamFailure = new ConsensusError('E_COMPACTED', 'that was long ago.', 'not-applied');
    const answer = await client.call(rangePath, everything);
    expect(failed(answer)).toEqual([11, 'etcdserver: mvcc: required revision has been compacted']);
  });
});
