import { crc32 } from 'node:zlib';
import { nodeHost } from '@quorate/server';
import { openHttpListener } from '@quorate/server/service';
import { createMetrics } from '@quorate/server/internal';
import { expect, onTestFinished, test } from 'vitest';
import { ApiError } from '../../src/errors.ts';
import { apiRoute } from '../../src/server/api-route.ts';

async function open(call: (operation: string, json: unknown) => Promise<object>) {
  const [host, metrics, errors] = [nodeHost(), createMetrics(), [] as unknown[]];
  const serve = apiRoute(
    { host, metrics, flags: { maxRequestBytes: 1024 } },
    { call, maxInFlight: { requests: 3, bytes: 2000 }, authenticate: () => undefined, onError: (error) => errors.push(error) },
  );
  const listener = await openHttpListener({ listenUrls: ['http://127.0.0.1:0'], host, logger: console, serve });
  onTestFinished(() => listener.close(0));
  const post = (operation: string, body = '{}') =>
    fetch(listener.urls[0] ?? '', {
      method: 'POST',
      headers: { 'x-amz-target': operation.replace('.', 'DynamoDB_20120810.') },
      body,
    });
  return { post, metrics, errors };
}

test("an answer has DynamoDB's headers, and a checksum of its bytes", async () => {
  const { post } = await open(async (operation, json) => ({ operation, json }));
  const [response, next] = [await post('.GetItem', '{"a":"é😀"}'), await post('.GetItem')];
  const body = Buffer.from(await response.arrayBuffer());
  expect(JSON.parse(body.toString())).toEqual({ operation: 'GetItem', json: { a: 'é😀' } });
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'application/x-amz-json-1.0',
    'x-amz-crc32': `${crc32(body)}`,
  });
  expect(response.headers.get('x-amzn-requestid')).not.toBe(next.headers.get('x-amzn-requestid'));
});

test('errors have their type and status, and are counted without letting clients create series', async () => {
  const defect = new Error('secret detail');
  const { post, metrics, errors } = await open((operation) =>
    Promise.reject(operation === 'Scan' ? defect : new ApiError('ServiceUnavailable', 'no quorum')),
  );
  const answer = async (operation: string, body?: string) => {
    const response = await post(operation, body);
    return `${response.status} ${await response.text()}`;
  };
  expect(await answer('.Invented')).toBe(
    '503 {"__type":"com.amazonaws.dynamodb.v20120810#ServiceUnavailable","message":"no quorum"}',
  );
  expect(await answer('.Scan')).toMatch(/^500 .*#InternalServerError","message":"Internal server error"/u);
  expect(await answer('GetItem')).toMatch(/^400 .*#UnknownOperationException/u);
  expect(await answer('.PutItem', '{')).toMatch(/^400 .*#SerializationException/u);
  expect(await answer('.PutItem', ' '.repeat(1025))).toMatch(/^400 .*#ValidationException.*exceeded 1024 bytes/u);
  expect(errors).toEqual([defect]);
  expect(metrics.render().split('\n')).toEqual(
    expect.arrayContaining([
      'quorate_table_requests_total{operation="PutItem"} 2',
      'quorate_table_requests_total{operation="unknown"} 2',
      'quorate_table_errors_total{error="InternalServerError",operation="Scan"} 1',
      'quorate_table_request_duration_seconds_count{operation="Scan"} 1',
      'quorate_table_requests_in_flight 0',
    ]),
  );
});

test.each([
  ['requests', ['{}', '{}', '{}']],
  ['bytes', ['{}'.padEnd(1000), '{}'.padEnd(1000)]],
])('beyond the limit on %s in flight, a request is throttled until others have ended', async (_limit, bodies) => {
  const waiting: ((result: object) => void)[] = [];
  const { post } = await open((operation) =>
    operation === 'PutItem' ? new Promise((resolve) => waiting.push(resolve)) : Promise.resolve({}),
  );
  const held = bodies.map((body) => post('.PutItem', body));
  await expect.poll(() => waiting.length, { interval: 5 }).toBe(bodies.length);
  expect(await (await post('.GetItem')).text()).toContain('#ThrottlingException');
  for (const resolve of waiting) resolve({});
  await Promise.all(held);
  expect((await post('.GetItem')).status).toBe(200);
});
