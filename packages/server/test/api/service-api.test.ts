import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { nodeHost } from '@quorate/host/node';
import type { MemberRequest } from '@quorate/replica';
import { expect, onTestFinished, test } from 'vitest';
import { httpBackupDownload, openServiceApi, statusPageFiles } from '../../src/service/index.ts';
import { createLogger } from '../../src/observability/logger.ts';
import { createMetrics } from '@quorate/member/internal';
import type { ServiceApiOptions, ServiceContext } from '../../src/service/index.ts';
import { flagsOf } from '../fixtures/flag-runs.ts';

const config = { id: 7, members: [{ id: 0xab, name: 'n1', peerUrls: ['tcp://127.0.0.1:1'] }], learners: [] };
const json = { 'content-type': 'application/json' };

/** Opens the API in front of a replica that has no leader, records changes of members, and never finishes a capture. */
async function open(options: Partial<ServiceApiOptions> = {}, argv: readonly string[] = []) {
  const changes: MemberRequest[] = [];
  const captures: string[] = [];
  const replica = {
    status: () => ({ config, identity: { member: 0xab, name: 'n1' }, machine: { service: 'test' } }),
    query: (_query: unknown, _consistency: string, _deadlineMs: number, done: () => void) => done(),
    changeMembers(change: MemberRequest, _deadlineMs: number, done: (error: undefined, result: object) => void) {
      changes.push(change);
      done(undefined, config);
    },
    capture: (consistency: string) => void captures.push(consistency),
  };
  const context = {
    replica,
    flags: flagsOf(argv),
    host: nodeHost(),
    logger: createLogger({ format: 'text', write: () => undefined, wallMs: () => 0 }),
    metrics: createMetrics(),
    health: () => ({ healthy: false, reason: 'RAFT NO LEADER' }),
  };
  const listener = await openServiceApi(context as unknown as ServiceContext, {
    listenUrls: ['http://127.0.0.1:0'],
    version: '1.2.3',
    serve: (_request, response, { path }) => response.end(`own ${path}`),
    ...options,
  });
  onTestFinished(() => listener.close(0));
  const url = listener.urls[0] ?? '';
  const send = async (line: string, headers: Record<string, string> = {}, body = '') => {
    const [method, path] = line.split(' ');
    const [response] = (await once(httpRequest(url + path, { method, headers }).end(body), 'response')) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  };
  const statuses = (...lines: string[]) => Promise.all(lines.map(async (line) => (await send(line)).status));
  return { listener, url, send, statuses, changes, captures };
}

test('the built-in routes come first, and the service gets the rest', async () => {
  const { send, statuses } = await open({ status: () => ({ keys: 3 }) });
  expect(
    await statuses('GET /livez/', 'HEAD /metrics', 'GET /readyz?exclude=linearizable_read', 'GET /health?serializable=true'),
  ).toEqual([200, 200, 200, 200]);
  expect(await statuses('GET /readyz', 'GET /health', 'PUT /health', 'GET /v1/members/ab')).toEqual([503, 503, 405, 405]);
  expect((await send('GET /version')).body).toBe('{"service":"test","version":"1.2.3"}');
  expect(JSON.parse((await send('GET /status.json')).body)).toMatchObject({
    leader: null,
    members: [{ id: 'ab', isSelf: true }],
    health: { healthy: false },
    keys: 3,
  });
  expect((await send('PUT /v1/kv/a%2Fb/')).body).toBe('own /v1/kv/a%2Fb/');
});

test('each built-in route asks for its level, and a denied one has no effect', async () => {
  const page = statusPageFiles(new URL('.', import.meta.url), []);
  const { send, statuses, changes, captures } = await open({ page, deny: (level) => `needs ${level}` });
  expect(await statuses('GET /livez', 'GET /metrics', 'GET /status/view.mjs')).toEqual([200, 200, 200]);
  const levels = {
    client: ['GET /status.json', 'GET /v1/members'],
    privileged: [
      'POST /v1/members',
      'DELETE /v1/members/ab',
      'POST /v1/members/ab/promote',
      'POST /v1/protocol',
      'GET /v1/backup',
      'GET /v1/backup/',
    ],
  };
  for (const [level, lines] of Object.entries(levels))
    for (const line of lines)
      expect(await send(line), line).toMatchObject({ status: 403, body: expect.stringContaining(`needs ${level}`) });
  expect([changes, captures]).toEqual([[], []]);
});

test('members are added, promoted and removed, and a malformed member is refused', async () => {
  const { send, statuses, changes } = await open();
  const peerUrls = ['tcp://127.0.0.1:2'];
  for (const body of [null, [], { peerUrls: [1] }, { peerUrls: ['nonsense'] }, { peerUrls, lerner: true }, { peerUrls, name: 1 }])
    expect((await send('POST /v1/members', json, JSON.stringify(body))).status, JSON.stringify(body)).toBe(400);
  expect((await send('POST /v1/members?learner=true', json, JSON.stringify({ peerUrls }))).status).toBe(400);
  expect((await send('POST /v1/members', {}, '{}')).status).toBe(415);
  expect((await send('POST /v1/members', json, ' '.repeat(20_000))).status).toBe(413);
  await send('POST /v1/members', json, JSON.stringify({ peerUrls, learner: true }));
  await statuses('POST /v1/members/ab/promote');
  await statuses('DELETE /v1/members/ab');
  expect(changes).toEqual([
    { do: 'add', name: '', peerUrls, learner: true },
    { do: 'promote', id: 0xab },
    { do: 'remove', id: 0xab },
  ]);
});

test('foreign host names and cross-site posts reach no route, but the origins of --cors may use any method and header', async () => {
  const { send } = await open({}, ['--cors=https://app.example']);
  expect((await send('GET /own', { host: 'rebound.example' })).status).toBe(421);
  expect((await send('POST /own', { origin: 'https://other.example' })).status).toBe(403);
  const origin = 'https://app.example';
  expect((await send('POST /own', { origin })).status).toBe(200);
  expect((await send('OPTIONS /own', { origin, 'access-control-request-headers': 'x-token' })).headers).toMatchObject({
    'access-control-allow-methods': expect.stringContaining('PUT'),
    'access-control-allow-headers': 'x-token',
  });
  expect((await send('OPTIONS /own', { origin: 'https://other.example' })).headers).not.toHaveProperty(
    'access-control-allow-methods',
  );
});

test('a foreign host name gets the probes, but no route of the service that looks like one', async () => {
  const { send } = await open();
  const headers = { host: 'rebound.example' };
  expect((await send('GET /livez', headers)).status).toBe(200);
  expect(await send('GET /livez/own', headers)).toMatchObject({ status: 421, body: expect.stringContaining('--host-whitelist') });
});

test('a third backup is refused while two are in flight', async () => {
  const { send, statuses, captures } = await open();
  for (const query of ['', '?consistency=serializable']) send(`GET /v1/backup${query}`).catch(() => undefined);
  await expect.poll(() => captures.toSorted(), { interval: 2 }).toEqual(['linearizable', 'local']);
  expect(await statuses('GET /v1/backup', 'GET /v1/backup?consistency=stale')).toEqual([429, 400]);
});

test('closing lets the service answer its long polls, and does not wait for their idle connections', async () => {
  const held: ServerResponse[] = [];
  const { listener, send } = await open({
    serve: (_request, response) => void held.push(response),
    onClose: () => void setImmediate(() => held[0]?.end('ended')),
  });
  const answer = send('GET /poll');
  await expect.poll(() => held.length, { interval: 2 }).toBe(1);
  await listener.close(performance.now() + 3_600_000);
  expect((await answer).body).toBe('ended');
});

test("a download sends the service's credentials, and gives its advice if they are refused", async () => {
  const seen: unknown[] = [];
  const { url } = await open({ deny: (_level, { headers }) => (seen.push(headers.authorization), 'no') });
  const download = httpBackupDownload({
    defaultEndpoint: url,
    headers: () => ({ authorization: 'Bearer t' }),
    deniedAdvice: 'Give a token.',
  });
  await expect(download.open(new Map([['endpoints', [url]]]))).rejects.toThrow(/only to the administrator\. Give a token\./u);
  expect(seen).toEqual(['Bearer t']);
});
