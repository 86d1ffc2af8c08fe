import { EventEmitter, once } from 'node:events';
import { connect } from 'node:net';
import { Writable } from 'node:stream';
import { ConsensusError } from '@quorate/interface';
import { expect, onTestFinished, test } from 'vitest';
import { JsonResponse } from '../../../src/http/gateway/json-response.ts';
import { RequestBodies } from '../../../src/http/gateway/request-bodies.ts';
import { StreamBudget } from '../../../src/grpc/stream-budget.ts';
import { jsonClient } from '../../fixtures/json-client.ts';
import { soon } from '../../fixtures/real-member.ts';
import { startTestServer } from '../../fixtures/test-server.ts';

const key = btoa('a');
const value = btoa('v'.repeat(300_000));
const all = { key: 'AA==', range_end: 'AA==' };

async function member(keys = 0) {
  const opened = await startTestServer();
  onTestFinished(() => opened.close(0));
  const client = jsonClient(opened);
  for (let position = 0; position < keys; position++) await client.post('kv/put', { key: btoa(`k${position}`), value });
  return { ...opened, ...client, server: opened };
}

test('a large range waits for its reader, and is released when the reader disconnects', { tags: 'large' }, async () => {
  const { open, post, replica, observed } = await member(60);
  const idle = open('kv/range', all);
  await idle.response;
  // This request started later, so the first one would have finished by now without backpressure.
  expect((await post('kv/range', all)).json.kvs.filter((kv) => kv.value === value)).toHaveLength(60);
  expect(replica.open).toBe(1);
  idle.leave();
  await expect.poll(() => replica.open, soon).toBe(0);
  expect(observed.slice(-2).map(({ code }) => code)).toEqual([0, 1]);
  const broken = await open('kv/range', all).response;
  replica.streamFailure = new ConsensusError('E_STOPPED', 'this member stops', 'not-applied');
  await expect(broken.toArray()).rejects.toThrow('aborted');
});

test('a body that is too large is refused', async () => {
  const { post } = await member();
  expect((await post('kv/put', { key, value: value.repeat(6) })).json.message).toBe('etcdserver: request is too large');
  expect((await post('kv/put', { key, value: value.repeat(8) })).status).toBe(429);
});

test('the total size of request bodies is limited until their responses close', async () => {
  const bodies = new RequestBodies({ maxMessageBytes: 10, maxIncompleteBytes: 10 });
  const send = (response = new EventEmitter()) => {
    const request = new EventEmitter();
    const body = bodies.read(request, response);
    request.emit('data', Buffer.from('123456'));
    request.emit('end');
    return body;
  };
  const first = new EventEmitter();
  await send(first);
  await expect(send()).rejects.toThrow('too many requests');
  first.emit('close');
  expect(await send()).toBe('123456');
});

test('an unread response that exhausts the budget is dropped, and the others continue', async () => {
  const timers = [];
  const budget = new StreamBudget(
    { monotonicMs: () => 0, at: (atMs, run) => ({ position: timers.push(run), cancel: () => undefined }) },
    4,
  );
  const [unread, other] = [0, 1].map(
    () => new JsonResponse(Object.assign(new Writable({ write: () => undefined }), { setHeader: () => undefined }), budget),
  );
  unread.end('12345');
  expect(other.isFull).toBe(true);
  timers[0]();
  await new Promise((resolve) => {
    other.changed = resolve;
  });
  expect(other.isFull).toBe(false);
});

test('without a leader a call fails at once if it requires one, and otherwise waits, even during shutdown', async () => {
  const { post, replica, server } = await member(1);
  replica.leading = false;
  expect((await post('kv/put', { key }, { 'Grpc-Metadata-Hasleader': 'true' })).json.message).toBe('etcdserver: no leader');
  const { submitted } = replica;
  const waiting = post('kv/put', { key });
  await expect.poll(() => replica.submitted, soon).toBe(submitted + 1);
  const closed = server.close(performance.now() + 60_000);
  setImmediate(() => (replica.leading = true));
  expect((await waiting).status).toBe(200);
  await closed;
});

test('pipelined requests are answered in order, up to a limit', async () => {
  const { url } = await member();
  const put = (connection) =>
    `POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nConnection: ${connection}\r\nContent-Length: 14\r\n\r\n{"key":"YQ=="}`;
  const revisions = async (ahead: number) => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    let seen = '';
    socket.on('data', (chunk) => (seen += String(chunk))).write(put('keep-alive').repeat(ahead) + put('close'));
    await once(socket, 'close');
    return [...seen.matchAll(/"revision":"(\d+)"/gu)].map(([, revision]) => revision);
  };
  expect(await revisions(2)).toEqual(['2', '3', '4']);
  expect(await revisions(270)).toEqual([]);
});
