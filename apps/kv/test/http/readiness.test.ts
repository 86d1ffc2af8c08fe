import { connect } from 'node:http2';
import { HealthCheckResponse, ServingStatus, StatusResponse } from '@quorate/codec-protobuf/etcd';
import { expect, onTestFinished, test } from 'vitest';
import { frame } from '../fixtures/grpc-client.ts';
import { KvClient } from '../fixtures/kv-client.ts';
import { startTestServer } from '../fixtures/test-server.ts';

const empty = new Uint8Array(0);
const catchingUp = 'MEMBER CATCHING UP';

async function open() {
  const health = { healthy: false, reason: catchingUp };
  const server = await startTestServer({ health: () => health });
  const { endpoint } = server;
  const client = new KvClient(endpoint);
  onTestFinished(async () => {
    client.close();
    await server.close(performance.now() + 1000);
  });
  return { health, client, endpoint };
}

test('gRPC health, Status and the HTTP probes agree', async () => {
  const { health, client, endpoint } = await open();
  const probes = async () => [
    HealthCheckResponse.decode((await client.call('/grpc.health.v1.Health/Check', empty)).message ?? empty)?.status,
    StatusResponse.decode((await client.call('/etcdserverpb.Maintenance/Status', empty)).message ?? empty)?.errors,
    (await fetch(`http://${endpoint}/health`)).status,
    (await fetch(`http://${endpoint}/readyz`)).status,
  ];
  expect(await probes()).toEqual([ServingStatus.NOT_SERVING, [catchingUp], 503, 503]);
  Object.assign(health, { healthy: true, reason: '' });
  expect(await probes()).toEqual([ServingStatus.SERVING, [], 200, 200]);
});

test('a watch of the health gets each change once', async () => {
  const { health, endpoint } = await open();
  const session = connect(`http://${endpoint}`);
  onTestFinished(() => session.destroy());
  const path = '/grpc.health.v1.Health/Watch';
  const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
  const seen: unknown[] = [];
  stream.on('error', () => undefined);
  stream.on('data', (chunk: Buffer) => seen.push(HealthCheckResponse.decode(chunk.subarray(5))?.status));
  stream.end(frame(empty));
  await expect.poll(() => seen).toEqual([ServingStatus.NOT_SERVING]);
  health.healthy = true;
  await expect.poll(() => seen).toEqual([ServingStatus.NOT_SERVING, ServingStatus.SERVING]);
});
