import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { connect as connectHttp2 } from 'node:http2';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connectZooKeeper } from '@quorate/lock';
import { decodeLockReply, lockCommands, refusalOf } from '@quorate/lock/state-machine';
import { createAuthority, freePorts } from '@quorate/processes';
import { connect } from '@quorate/server';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { treeCommandKinds } from '../../../../apps/lock/src/machine/znodes/tree-commands.ts';
import { startService } from '../fixtures/service-process.ts';

const cwd = mkdtempSync(join(tmpdir(), 'exposure-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const { certFile, keyFile, trustedCaFile } = createAuthority(cwd, 'ca')('n1', 'IP:127.0.0.1');
const ca = readFileSync(trustedCaFile);
const tls = `--cert-file ${certFile} --key-file ${keyFile} --storage memory`;
writeFileSync(join(cwd, 'tokens'), 'a-token-that-is-long-enough\n');
writeFileSync(join(cwd, 'users.json'), '{"app":"secret"}');
writeFileSync(join(cwd, 'sentinel.conf'), 'requirepass a-long-secret\n');

test.each([
  ['lock', 'zks', `--super-digest root:${'a'.repeat(27)}=`, '--require-sasl --sasl-users-file users.json'],
  ['health', 'https', '--sentinel-config sentinel.conf', '--token-file tokens'],
  ['health', 'rediss', '--token-file tokens', '--sentinel-config sentinel.conf'],
])('%s needs a login at %s beyond loopback', async (service, scheme, notEnough, login) => {
  const [port, peer, api] = await freePorts(3);
  const forApi = service === 'lock' ? `--listen-api-urls http://127.0.0.1:${api}` : '';
  const flags = `${tls} ${notEnough} ${forApi} --listen-peer-urls tcp://127.0.0.1:${peer}
    --listen-client-urls ${scheme}://0.0.0.0:${port} --advertise-client-urls ${scheme}://127.0.0.1:${port}`;
  const advice = new RegExp(`^exit 78: E_INSECURE: .*no login.*${login.split(' ')[0]}`, 'u');
  await expect(startService(cwd, service, flags)).rejects.toThrow(advice);
  await startService(cwd, service, `${flags} ${login}`);
});

test('the store refuses callers beyond loopback for as long as authentication is disabled', async () => {
  const [wide, local, peer, native] = await freePorts(4);
  await startService(
    cwd,
    'kv',
    `${tls} --listen-client-urls https://0.0.0.0:${wide},https://127.0.0.1:${local} --advertise-client-urls https://127.0.0.1:${wide}
     --listen-peer-urls tcp://127.0.0.1:${peer} --listen-native-urls tcp://0.0.0.0:${native}`,
  );
  const open = (port: number | undefined, path: string, body?: object, authorization = ''): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      const headers = authorization === '' ? {} : { authorization };
      request({ host: '127.0.0.1', port, path, ca, headers, method: body ? 'POST' : 'GET', agent: false }, resolve)
        .on('error', reject)
        .end(JSON.stringify(body));
    });
  const call = async (...given: Parameters<typeof open>): Promise<string> => text(await open(...given));
  const grpcStatus = (path: string): Promise<unknown> =>
    new Promise((resolve) => {
      const session = connectHttp2(`https://127.0.0.1:${wide}`, { ca });
      onTestFinished(() => session.destroy());
      const stream = session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
      for (const event of ['response', 'trailers'])
        stream.on(event, (headers) => 'grpc-status' in headers && resolve(headers['grpc-status']));
      stream.resume().end(new Uint8Array(5));
    });
  const login = { name: 'root', password: 'secret' };
  const client = connect(`tcp://127.0.0.1:${native}`, { bytes: true, tls: { trustedCaFile }, user: 'root', password: 'secret' });
  onTestFinished(() => client.close());
  const nativePut = () => client.execute(Uint8Array.of(1, 0x0a, 1, 0x62));
  const key = btoa('a');
  const expectClosed = async (): Promise<void> => {
    for (const path of ['kv/put', 'kv/range', 'watch', 'maintenance/snapshot', 'cluster/member/list', 'auth/enable'])
      expect(await call(wide, `/v3/${path}`, { key }), path).toContain('E_INSECURE');
    expect(await call(wide, '/status.json')).toContain('E_INSECURE');
    const paths = ['etcdserverpb.KV/Put', 'etcdserverpb.Maintenance/Snapshot', 'grpc.health.v1.Health/Check'];
    expect(await Promise.all(paths.map((path) => grpcStatus(`/${path}`)))).toEqual(['7', '7', '0']);
    expect(await call(wide, '/readyz')).toBe('ok\n');
    await expect(nativePut()).rejects.toThrow('etcdctl auth enable');
  };
  await expectClosed();

  await call(local, '/v3/auth/user/add', login);
  await call(local, '/v3/auth/user/grant', { user: 'root', role: 'root' });
  await call(local, '/v3/auth/enable', {});
  const { token } = JSON.parse(await call(wide, '/v3/auth/authenticate', login)) as { token: string };
  expect(await call(wide, '/v3/kv/put', { key })).toContain('user name is empty');
  expect(await call(wide, '/v3/kv/put', { key }, token)).toContain('"revision":"2"');
  await nativePut();
  const watch = (await open(wide, '/v3/watch', { create_request: { key } }, token))[Symbol.asyncIterator]();
  expect(String((await watch.next()).value)).toContain('"created":true');

  await call(local, '/v3/auth/disable', {}, token);
  await call(local, '/v3/kv/put', { key });
  const rest = await text(watch);
  expect(rest).toContain('E_INSECURE');
  expect(rest).not.toContain('events');
  await expectClosed();
});

test("the lock service's native port obeys ACLs while authentication is off", async () => {
  const [port = 0, api, peer, native] = await freePorts(4);
  await startService(
    cwd,
    'lock',
    `--storage memory --listen-client-urls zk://127.0.0.1:${port} --listen-api-urls http://127.0.0.1:${api}
     --listen-peer-urls tcp://127.0.0.1:${peer} --listen-native-urls tcp://127.0.0.1:${native}`,
  );
  await expect.poll(async () => (await fetch(`http://127.0.0.1:${api}/readyz`)).status, { timeout: 20_000 }).toBe(200);
  const owner = await connectZooKeeper({ port });
  await owner.call({ op: 'auth', scheme: 'digest', credentials: Buffer.from('ann:secret') });
  const acl = [{ permissions: 31, scheme: 'auth', id: '' }];
  expect((await owner.call({ op: 'create', path: '/ann', acl })).error).toBe(0);
  expect((await owner.call({ op: 'create', path: '/ann/held', acl, flags: 1 })).error).toBe(0);
  const { sessions } = (await (await fetch(`http://127.0.0.1:${api}/v1/sessions`)).json()) as { sessions: [{ session: number }] };
  const client = connect(`tcp://127.0.0.1:${native}`, { bytes: true });
  onTestFinished(() => client.close());
  const run = async (command: Uint8Array) => decodeLockReply(await client.execute(command));

  const closed = await run(lockCommands.closeSession(sessions[0].session));
  expect(closed.kind === 'refused' && refusalOf(closed.code)).toBe('E_ACL');
  for (const [name, kind] of Object.entries(treeCommandKinds))
    await expect(run(Uint8Array.of(0x07, kind)), name).rejects.toMatchObject({ code: 'E_PERMISSION' });
  const opened = await run(lockCommands.openSession(60_000));
  expect(await run(lockCommands.closeSession('session' in opened ? opened.session : 0))).toEqual({ kind: 'done' });
  expect((await fetch(`http://127.0.0.1:${api}/v1/backup`)).status).toBe(403);
  await owner.close();
});
