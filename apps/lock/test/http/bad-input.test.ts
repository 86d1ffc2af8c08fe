import { lockReplyCodec } from '@quorate/codec-protobuf/lock';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { refusalCodes } from '../../src/machine/refusal.ts';
import { ask } from '../fixtures/checked-fetch.ts';
import { sendRaw } from '../fixtures/raw-http.ts';
import { openTestListeners, type TestListeners } from '../fixtures/test-listener.ts';

let listeners: TestListeners;
let url = '';

beforeAll(async () => {
  listeners = await openTestListeners(1, { requestArrivesMs: 300, maxBodyBytes: 1000 });
  [url = ''] = listeners.urls;
});
afterAll(() => listeners.close());

async function post(
  path: string,
  body: string | Uint8Array,
  type = 'application/json',
): Promise<{ status: number; text: string }> {
  const response = await fetch(`${url}${path}`, { method: 'POST', body, headers: { 'content-type': type } });
  return { status: response.status, text: await response.text() };
}

describe('is answered with the right status', () => {
  test.each([
    ['no JSON', '{"ttlMs":', /E_JSON/u],
    ['no UTF-8', Uint8Array.of(0x22, 0xff, 0x22), /E_JSON/u],
    ['no object', '[]', /E_REQUEST_FORM: the body must be an object, but is \[\]/u],
    ['nothing', '', /E_JSON/u],
    ['a field missing', '{}', /ttlMs is missing/u],
    ['an unknown field', '{"ttlMs":1000,"tll":1}', /unknown field \\"tll\\" \(known fields: ttlMs, name, metadata/u],
    ['a field of a prototype', '{"ttlMs":1000,"__proto__":{"a":1}}', /unknown field \\"__proto__\\"/u],
    ['a text for a number', '{"ttlMs":"1000"}', /ttlMs must be an integer from 100 to 3600000, but is \\"1000\\"/u],
    ['a fraction', '{"ttlMs":1000.5}', /ttlMs must be an integer from 100 to 3600000, but is 1000\.5/u],
    ['out of bounds', '{"ttlMs":1}', /ttlMs must be an integer from 100 to 3600000, but is 1\./u],
    ['a number for a text', '{"ttlMs":1000,"name":7}', /name must be a string, but is 7/u],
  ])('400: a body with %s', async (_title, body, message) => {
    const answer = await post('/v1/sessions', body);
    expect(answer.status).toBe(400);
    expect(answer.text).toMatch(message);
    expect(JSON.parse(answer.text)).toMatchObject({ outcome: 'not-applied' });
  });

  test.each([
    ['GET', '/v1/locks/%FF', 'name is not valid percent-encoded UTF-8'],
    ['GET', `/v1/locks/${'x'.repeat(513)}`, 'name must have 1 to 512 characters, but has 513'],
    ['GET', '/v1/sessions/abc', 'session must be an integer from 1 to 9007199254740991, but is "abc"'],
    ['GET', '/v1/sessions/9007199254740993', 'session must be an integer from 1 to 9007199254740991, but is 9007199254740992'],
    ['GET', '/v1/locks/a/check', 'the query parameter token is missing'],
    ['GET', '/v1/locks/a?limit=0', 'limit must be an integer from 1 to 1000, but is 0'],
    ['GET', '/v1/locks/a?depth=1', 'unknown query parameter "depth" (known parameters: limit, consistency'],
    ['GET', '/v1/locks/a?consistency=strong', 'consistency must be one of linearizable, serializable, but is "strong"'],
    ['POST', '/v1/sessions/1/keepalive?x=1', 'unknown query parameter "x" (known parameters: sessionKey'],
  ])('400: %s %s', async (method, path, text) => {
    const answer = await ask(url, method, path);
    expect(answer.status).toBe(400);
    expect(answer.body['message']).toContain(text);
  });

  test('404 and 405: no such path, no such method', async () => {
    for (const path of ['/status/nothing.mjs', '/v1', '/v1/locks/', '/v1/locks//acquire', '/v1/locks/a/steal', '/v2/locks']) {
      const response = await fetch(`${url}${path}`);
      expect([path, response.status, await response.json()]).toMatchObject([path, 404, { code: 'E_ROUTE' }]);
    }
    const response = await fetch(`${url}/v1/sessions/1`, { method: 'PUT', body: 'x' });
    expect(response.headers.get('allow')).toBe('GET, HEAD, DELETE');
    expect([response.status, await response.json()]).toMatchObject([405, { code: 'E_METHOD' }]);
  });

  test('415: a content type that a cross-origin page can send without a preflight', async () => {
    expect(await post('/v1/sessions', '{"ttlMs":1000}', 'text/plain')).toMatchObject({ status: 415 });
    expect(await post('/v1/sessions', '{"ttlMs":1000}', 'application/jsonx')).toMatchObject({ status: 415 });
    expect(await post('/v1/sessions', '{"ttlMs":1000}', 'application/json; charset=utf-8')).toMatchObject({ status: 201 });
  });

  test('413: a body that is too large, with and without its length', async () => {
    const large = JSON.stringify({ ttlMs: 1000, name: 'x'.repeat(2000) });
    expect(await post('/v1/sessions', large)).toMatchObject({ status: 413 });
    const head = 'POST /v1/sessions HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n';
    const announced = await sendRaw(url, [`${head}Content-Length: 999999999\r\n\r\n`]);
    expect(announced).toMatch(/^HTTP\/1.1 413 [^]*Connection: close[^]*E_TOO_LARGE/u);
    const chunk = `${(500).toString(16)}\r\n${'x'.repeat(500)}\r\n`;
    const endless = await sendRaw(url, [`${head}Transfer-Encoding: chunked\r\n\r\n`, chunk.repeat(40)]);
    expect(endless).toMatch(/^HTTP\/1.1 413 [^]*Connection: close[^]*E_TOO_LARGE/u);
  });

  test('408: headers or a body that do not arrive', async () => {
    // A listener with the default limit gets its request first, and must still be waiting afterwards.
    const patient = await openTestListeners(1);
    onTestFinished(() => patient.close());
    const waiting = sendRaw(patient.urls[0] ?? '', ['GET /livez HTTP/1.1\r\nHost:']);
    const slow = ['POST /v1/sessions HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 20\r\n\r\n{'];
    const [body, headers] = await Promise.all([sendRaw(url, slow), sendRaw(url, ['GET /livez HTTP/1.1\r\nHost:'])]);
    expect(body).toMatch(/^HTTP\/1.1 408 [^]*E_SLOW.*Send its headers and body without pausing/u);
    expect(headers).toMatch(/^HTTP\/1.1 408 [^]*E_SLOW/u);
    expect(await Promise.race([waiting, Promise.resolve('still waiting')])).toBe('still waiting');
    const atOnce = `${slow.join('').replace('Host:', 'Connection: close\r\nHost:')}${'"ttlMs":5000}'.padEnd(19)}`;
    expect(await sendRaw(url, [atOnce])).toMatch(/^HTTP\/1.1 201 /u);
  });

  test('400 and 431: a request that is not HTTP, and oversized headers', async () => {
    expect(await sendRaw(url, ['\u0016\u0003\u0001hello\r\n\r\n'])).toMatch(/^HTTP\/1.1 400 [^]*E_HTTP/u);
    expect(await sendRaw(url, [`GET / HTTP/1.1\r\nHost: a\r\nX: ${'x'.repeat(20_000)}\r\n\r\n`])).toMatch(
      /^HTTP\/1.1 431 [^]*E_TOO_LARGE/u,
    );
  });

  test('paths that do not exist share one series of metrics', () => {
    const ids = new Set(listeners.listeners[0]?.observed.map((line) => line.split(' ')[0]));
    expect([...ids].filter((id) => id === 'unknown' || id?.includes('/'))).toEqual(['unknown']);
  });
});

test('E_VERSION: an unknown refusal code asks for an upgrade, and a known one is named', async () => {
  const acquire = () => post('/v1/locks/a/acquire', '{"session":999999,"request":1}');
  const { member } = listeners.listeners[0] ?? expect.unreachable();
  const submit = member.submit.bind(member);
  // The reply of a newer state machine, with a refusal code that this version does not have.
  member.submit = (_command, _deadlineMs, done) =>
    done(undefined, lockReplyCodec.encode({ kind: 'refused', code: refusalCodes.length + 1 }));
  expect((await acquire().finally(() => (member.submit = submit))).text).toMatch(/E_VERSION: .*Upgrade this member/u);
  expect((await acquire()).text).toMatch(/"E_\w*SESSION/u);
});
