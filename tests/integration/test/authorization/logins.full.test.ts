import { execFile } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Method, replyStatus, Status, withMethod } from '@quorate/kv/state-machine';
import { connectZooKeeper } from '@quorate/lock';
import { lockClient } from '@quorate/lock/client';
import { decodeLockReply, lockCommands, refusalOf } from '@quorate/lock/state-machine';
import { freePorts } from '@quorate/processes';
import { connect, type ConnectOptions } from '@quorate/server';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Pki } from '../fixtures/pki.ts';
import { LockService } from './lock-listeners.ts';
import { encode, Store } from './store-listeners.ts';
import { basic, login, passwords } from './table.ts';

const cwd = mkdtempSync(join(tmpdir(), 'quorate-logins-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const pki = new Pki(cwd);
const trustedCaFile = pki.authority('ca');
const member = pki.issue('member', 'ca');
const tlsFlags = `--cert-file ${member.certFile} --key-file ${member.keyFile} --trusted-ca-file ${trustedCaFile}`;

function nativeClient(url: string, options: ConnectOptions = {}) {
  const client = connect(url, { ...options, timeoutMs: 20_000, bytes: true });
  onTestFinished(() => client.close());
  return client;
}

describe('a native client of the store', () => {
  const put = withMethod(Method.put, encode('KV/Put', { key: btoa('/alice/key') }));
  const putter = (store: Store, options?: ConnectOptions): (() => Promise<number | string>) => {
    const client = nativeClient(store.nativeUrl, options);
    return () => client.execute(put).then(replyStatus, ({ code }: { code: string }) => code);
  };

  test('gets an error that says to pass bytes, since the store has no plain state', async () => {
    const client = connect((await new Store().start(cwd)).nativeUrl);
    onTestFinished(() => client.close());
    await expect(client.execute({ put: 'a' })).rejects.toThrow(/^E_USAGE: .*bytes: true/u);
  });

  test('is authenticated from `auth enable` on, and loses access when its user changes', async () => {
    const store = await new Store().start(cwd);
    const [anonymousPut, alice] = [putter(store), putter(store, login('alice'))];
    expect([await anonymousPut(), await alice()]).toEqual([Status.ok, Status.ok]);
    await store.enable();
    const byToken = putter(store, { token: store.tokens.get('alice') ?? '' });
    expect([await anonymousPut(), await alice(), await byToken()]).toEqual(['E_UNAUTHENTICATED', Status.ok, Status.ok]);
    await store.post('auth/user/changepw', { name: 'alice', password: 'another' });
    expect([await alice(), await byToken()]).toEqual(['E_UNAUTHENTICATED', 'E_UNAUTHENTICATED']);
    await store.post('auth/user/changepw', { name: 'alice', password: passwords.alice });
    expect(await alice()).toBe(Status.ok);
    await store.post('auth/user/delete', { name: 'alice' });
    expect(await alice()).toBe('E_UNAUTHENTICATED');
    await store.post('auth/disable', {});
    expect([await anonymousPut(), await alice()]).toEqual([Status.ok, Status.ok]);
  });

  test('gains nothing by sending its commands together with `auth enable`', async () => {
    const store = await new Store().start(cwd);
    const client = nativeClient(store.nativeUrl, { sessions: false });
    const text = (field: number, bytes: Uint8Array): Buffer => Buffer.concat([Buffer.of((field << 3) | 2, bytes.length), bytes]);
    const asRoot = withMethod(Method.asUser, Buffer.concat([text(1, Buffer.from('root')), Buffer.of(2 << 3, 100), text(3, put)]));
    const commands = [
      Uint8Array.of(Method.authEnable),
      asRoot,
      Uint8Array.of(Method.tokenAdd),
      Uint8Array.of(Method.leaseExtendAll),
    ];
    const outcomes = commands.map((command) => client.execute(command).then(replyStatus, ({ code }: { code: string }) => code));
    // If the member's time slice ends within the frame, it checks the rest when authentication is on already.
    const refusals = [Status.userEmpty, 'E_PERMISSION', 'E_PERMISSION'].map((code) =>
      expect.toBeOneOf([code, 'E_UNAUTHENTICATED']),
    );
    expect(await Promise.all(outcomes)).toEqual([Status.ok, ...refusals]);
  });

  test.each([
    ['--client-cert-auth', Status.ok],
    ['', 'E_UNAUTHENTICATED'],
  ])('is the user in its certificate only with the flag: %j', async (flag, outcome) => {
    const store = await new Store().start(cwd, `${tlsFlags} ${flag}`);
    await store.post('auth/user/add', { name: 'zoë', options: { noPassword: true } });
    await store.post('auth/user/grant', { user: 'zoë', role: 'alice' });
    await store.enable();
    const tls = { ...pki.issue('zoë', 'ca', '-utf8'), trustedCaFile };
    expect([await putter(store, { tls })(), await putter(store, { tls, ...login('bob') })()]).toEqual([
      outcome,
      Status.permissionDenied,
    ]);
  });

  test('logs in with a JWT whose user is not ASCII', async () => {
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    writeFileSync(join(cwd, 'jwt.key'), privateKey.export({ type: 'pkcs8', format: 'pem' }));
    const store = await new Store().start(cwd, '--auth-token jwt,sign-method=ES256,priv-key=jwt.key');
    const user = { name: '東京 😀', password: 'pä😀' };
    await store.post('auth/user/add', user);
    await store.post('auth/user/grant', { user: user.name, role: 'alice' });
    await store.enable();
    expect(await putter(store, { token: String((await store.post('auth/authenticate', user))['token']) })()).toBe(Status.ok);
  });
});

describe('the lock service', () => {
  test('serves a lock client that logs in, and gives the others an authentication error', async () => {
    const lock = await new LockService().start(cwd, '--require-sasl');
    const clientOf = (options: object) => {
      const client = lockClient({ endpoints: [lock.url], ...options });
      onTestFinished(() => client.close());
      return client;
    };
    for (const unauthenticated of [
      clientOf({}),
      clientOf({ user: 'alice', password: 'wrong' }),
      clientOf({ user: 'eve', password: '' }),
    ]) {
      await expect(unauthenticated.acquire('a')).rejects.toMatchObject({ code: 'E_UNAUTHENTICATED', outcome: 'not-applied' });
      await expect(unauthenticated.observe('e')[Symbol.asyncIterator]().next()).rejects.toMatchObject({
        code: 'E_UNAUTHENTICATED',
      });
    }
    const [alice, bob] = [clientOf(login('alice')), clientOf(login('bob'))];
    await Promise.all([alice.acquireNodeLock('/alice/lock'), alice.acquire('a')]);
    await expect(bob.acquireNodeLock('/alice/other')).rejects.toMatchObject({ code: 'E_ACL' });

    const listed = async (caller: 'alice' | 'bob' | 'root'): Promise<number> => {
      const response = await fetch(`${lock.url}/v1/sessions`, { headers: basic(caller) });
      return ((await response.json()) as { sessions: unknown[] }).sessions.length;
    };
    expect([await listed('alice'), await listed('bob'), await listed('root')]).toEqual([1, 1, 2]);

    const headers = { ...basic('root'), 'content-type': 'application/json' };
    await fetch(`${lock.url}/v1/locks/a/force-release`, { method: 'POST', headers, body: '{"by":"bob","reason":"a test"}' });
    await vi.waitFor(() => expect(lock.log()).toContain('root (bob)'), { timeout: 10_000 });
  });

  test('lets a user reach a native session on every listener, and a ZooKeeper session on no other listener', async () => {
    const lock = await new LockService().start(cwd, '');
    const alice = nativeClient(lock.nativeUrl, login('alice'));
    const opened = decodeLockReply(await alice.execute(lockCommands.openSession(60_000)));
    const renew = async (session: unknown, caller: 'alice' | 'bob' | 'anonymous'): Promise<number> =>
      (await fetch(`${lock.url}/v1/sessions/${String(session)}/keepalive`, { method: 'POST', headers: basic(caller) })).status;
    const session = opened.kind === 'session-opened' && opened.session;
    expect([await renew(session, 'alice'), await renew(session, 'bob'), await renew(session, 'anonymous')]).toEqual([
      200, 403, 401,
    ]);

    const link = await lock.zooKeeper('anonymous');
    expect([await renew(link.welcome.id, 'anonymous'), await renew(link.welcome.id, 'alice')]).toEqual([401, 403]);
    await link.close();

    expect([await renew(await lock.openSession('anonymous'), 'anonymous'), await renew(1_000_000, 'alice')]).toEqual([200, 410]);
    const unknown = decodeLockReply(await alice.execute(lockCommands.closeSession(1_000_000)));
    expect(unknown.kind === 'refused' && refusalOf(unknown.code)).toBe('E_NO_SESSION');
  });

  test("accepts a certificate's name as Java spells it and as earlier releases did, on every listener", async () => {
    const [zooKeeperPort = 0, apiPort] = await freePorts(2);
    const lock = await new LockService().start(cwd, tlsFlags, [
      `,zks://127.0.0.1:${zooKeeperPort}`,
      `,https://127.0.0.1:${apiPort}`,
    ]);
    const files = pki.issue('app', 'ca', '-subj /CN=app/emailAddress=a@b');
    const [ca, cert, key] = [trustedCaFile, files.certFile, files.keyFile].map((file) => readFileSync(file));
    const link = await connectZooKeeper({ port: zooKeeperPort, tls: { ca, cert, key } });
    const native = nativeClient(lock.nativeUrl, { tls: { ...files, trustedCaFile } });
    const curl = ['-s', '--noproxy', '*', '--cacert', trustedCaFile, '--cert', files.certFile, '--key', files.keyFile];
    const overHttps = async (path: string): Promise<string> =>
      (await promisify(execFile)('curl', [...curl, `https://127.0.0.1:${apiPort}${path}`])).stdout;

    const javaId = '1.2.840.113549.1.9.1=#1603614062,CN=app';
    for (const [path, id, isReadable] of [
      ['/java', javaId, true],
      ['/released', 'emailAddress=a@b,CN=app', true],
      ['/other', 'CN=app', false],
    ] as const) {
      await link.call({ op: 'create', path, acl: [{ permissions: 31, scheme: 'x509', id }] });
      expect([path, (await link.call({ op: 'setData', path })).error === 0]).toEqual([path, isReadable]);
      expect([path, (await overHttps(`/v1/nodes?path=${path}`)).includes('"stat"')]).toEqual([path, isReadable]);
    }
    await link.call({ op: 'create', path: '/own', acl: [{ permissions: 31, scheme: 'auth', id: '' }] });
    expect((await link.call({ op: 'getAcl', path: '/own' })).acl).toEqual([{ permissions: 31, scheme: 'x509', id: javaId }]);
    await link.close();

    const opened = decodeLockReply(await native.execute(lockCommands.openSession(60_000)));
    const path = `/v1/sessions/${opened.kind === 'session-opened' && opened.session}`;
    expect([(await fetch(lock.url + path)).status, await overHttps(path)]).toEqual([401, expect.stringContaining('"holds"')]);
  });
});
