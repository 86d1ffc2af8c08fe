import * as etcd from '@quorate/codec-protobuf/etcd';
import { expect, test } from 'vitest';
import { fromJson } from '../../../src/http/gateway/from-json.ts';
import { gatewayMethods } from '../../../src/http/gateway/gateway-methods.ts';
import { JsonPrinter } from '../../../src/http/gateway/json-printer.ts';
import { jsonValues } from '../../../src/http/gateway/json-values.ts';
import { routes, streamRoutes } from '../../../src/api/routes.ts';

const read = (message: string, body: string) => [...jsonValues(body)].map((value) => fromJson(message, value));

test('every method of etcd’s gateway has a path and message types', () => {
  const methods = [...gatewayMethods.values()];
  const served = [...routes.keys(), ...streamRoutes.keys()].filter((path) => !/Health|RangeStream|ChangeProtocol/u.test(path));
  expect(new Set(methods.map(({ path }) => path))).toEqual(new Set(served));
  expect(methods.flatMap(({ request, response }) => [request, response]).filter((name) => !(name in etcd.etcdSchema))).toEqual(
    [],
  );
});

test('a response yields the same JSON wherever its bytes are split', () => {
  const kvs = [{ key: 'YQ==', value: btoa('v'.repeat(200)), lease: '-9223372036854775808' }, { key: 'Yg==' }];
  const json = {
    header: { cluster_id: '18446744073709551615' },
    succeeded: true,
    responses: [{ response_range: { kvs, count: '2' } }, { response_txn: { header: {} } }],
  };
  const bytes = fromJson('TxnResponse', json);
  expect(etcd.TxnResponse.decode(bytes).responses[0].responseRange.kvs[0].lease).toBe(-(2n ** 63n));
  for (let size = 1; size <= bytes.length; size++) {
    const printer = new JsonPrinter('TxnResponse');
    let text = '';
    for (let start = 0; start < bytes.length; start += size) text += printer.push(bytes.subarray(start, start + size));
    expect(text + printer.end()).toBe(JSON.stringify(json));
  }
});

test('braces, quotes and digits in strings are only text', () => {
  const values = [{ a: '}{ 12345678901234567890 "', b: '\\' }, { c: [1 / 3] }];
  expect([...jsonValues(values.map((value) => JSON.stringify(value)).join('\n'))]).toEqual(values);
});

test('requests accept etcd’s enum names, both spellings of field names, and any base64 variant', () => {
  const [bytes] = read('Compare', '{"target":"MOD","result":3,"modRevision":"1e2","key":"_-8","range_end":null,"new":[]}');
  expect(etcd.Compare.decode(bytes)).toMatchObject({ target: 2, result: 3, modRevision: 100, key: Uint8Array.of(255, 239) });
});

test.each([
  '{"key":"a!"}',
  '{"key":"YQ="}',
  '{"key":1}',
  '{"key":"',
  '}',
  '[]',
  'null',
  '{"version":1.5}',
  '{"version":""}',
  '{"lease":9223372036854775808}',
  '{"version":1,"value":""}',
  '{"rangeEnd":"","range_end":""}',
  `{"a":${'['.repeat(200)}${']'.repeat(200)}}`,
])('malformed request %# is an invalid argument', (body) => {
  expect(() => read('Compare', body)).toThrow(expect.objectContaining({ status: expect.objectContaining({ code: 3 }) }));
});
