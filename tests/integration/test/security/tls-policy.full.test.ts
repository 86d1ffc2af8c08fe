import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type ConnectionOptions } from 'node:tls';
import { tlsFetch, type TlsOptions } from '@quorate/server';
import { openListenerPorts } from '@quorate/server/service';
import { certificateUser, readSourceAccess } from '@quorate/server/internal';
import { Certificates } from '@quorate/transport-tcp';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Pki, type KeyPair } from '../fixtures/pki.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-policy-'));
afterAll(() => rmSync(folder, { recursive: true }));
const pki = new Pki(folder);
const root = pki.authority('root');
const ours = pki.authority('ours', 'root', '-set_serial 7');
pki.authority('theirs', 'root');
const server = pki.issue('server', 'ours');
// Authorities number their certificates independently.
const app = pki.issue('app', 'ours', '-set_serial 7 -addext subjectAltName=DNS:*.apps.example');
const other = pki.issue('other', 'theirs', '-set_serial 7 -addext subjectAltName=IP:127.0.0.1');

let files = 0;
function fileWith(content: string | Uint8Array): string {
  const path = join(folder, `file-${files++}`);
  writeFileSync(path, content);
  return path;
}

/** A listener that greets each client with its user. */
async function listen(options: TlsOptions) {
  const warnings: string[] = [];
  const { urls, servers } = await openListenerPorts(['https://127.0.0.1:0'], {
    createServer: () =>
      createServer((socket) =>
        socket
          .on('error', () => {})
          .resume()
          .end(`hello ${certificateUser(socket) ?? 'nobody'}`),
      ),
    tls: { ...server, trustedCaFile: root, ...options },
    trouble: (text) => void warnings.push(text),
  });
  onTestFinished(() => void servers[0]?.close());
  const port = Number(new URL(urls[0] ?? '').port);
  const visit = async ({ certFile, keyFile }: KeyPair, more: ConnectionOptions = {}) => {
    const pems = { ca: readFileSync(root), cert: readFileSync(certFile), key: readFileSync(keyFile) };
    const socket = connect({ port, host: '127.0.0.1', ...pems, ...more });
    const seen = { received: '', suite: '', isResumed: false, session: undefined as ConnectionOptions['session'] };
    socket.on('session', (session) => (seen.session = session));
    socket.on('secureConnect', () =>
      Object.assign(seen, { suite: socket.getCipher().standardName, isResumed: socket.isSessionReused() }),
    );
    seen.received = await socket.toArray().then(String, () => '');
    return seen;
  };
  const admits = async (pair: KeyPair, more?: ConnectionOptions) => (await visit(pair, more)).received !== '';
  return { port, warnings, visit, admits };
}

/** Returns what a dialer with these options receives from a listener with the given certificate. */
async function dial(options: TlsOptions, listener: KeyPair = server): Promise<string> {
  const { urls, servers } = await openListenerPorts(['https://127.0.0.1:0'], {
    createServer: () => createHttpServer((request, response) => response.end(certificateUser(request.socket))),
    tls: { ...listener, trustedCaFile: root, clientCertAuth: true },
  });
  try {
    return await (await tlsFetch({ ...app, trustedCaFile: root, ...options })(urls[0] ?? '')).text();
  } catch (error) {
    return String(((error as Error).cause as NodeJS.ErrnoException).code);
  } finally {
    servers[0]?.close();
  }
}

const versions = ['TLSv1.2', 'TLSv1.3'] as const;

test.each(versions)('a common name is a user only with clientCertAuth, also in a resumed session of %s', async (maxVersion) => {
  expect((await (await listen({})).visit(app, { maxVersion })).received).toBe('hello nobody');
  const { visit } = await listen({ clientCertAuth: true });
  const { received, session } = await visit(app, { maxVersion });
  expect(received).toBe('hello app');
  expect(await visit(app, { maxVersion, session })).toMatchObject({ received, isResumed: true });
});

test('an intermediate authority is trusted alone, without its root and its siblings', async () => {
  const { admits } = await listen({ trustedCaFile: fileWith(`\uFEFF${readFileSync(ours, 'utf8').replaceAll('\n', '\r\n')}`) });
  const otherWithRoot = { ...other, certFile: fileWith(readFileSync(other.certFile, 'utf8') + readFileSync(root, 'utf8')) };
  const untrusted = [other, otherWithRoot, pki.issue('direct', 'root')];
  expect(await admits(app)).toBe(true);
  expect(await Promise.all(untrusted.map((pair) => admits(pair)))).toEqual([false, false, false]);
  expect(await dial({ trustedCaFile: ours })).toBe('app');
  expect(await dial({ trustedCaFile: ours }, other)).toMatch(/ISSUER|SELF_SIGNED/u);
});

test('an intermediate authority that is only for servers admits no clients', async () => {
  const trustedCaFile = pki.authority('servers-only', 'root', '-addext extendedKeyUsage=serverAuth');
  const pair = pki.issue('web', 'servers-only');
  expect(await (await listen({ trustedCaFile })).admits(pair)).toBe(false);
  expect(await dial({ trustedCaFile }, pair)).toBe('app');
});

test('a migration trusts an intermediate authority alone', async () => {
  const flags = { user: '', 'password-file': '', cacert: ours, cert: app.certFile, key: app.keyFile };
  const { secureContext } = await readSourceAccess(new Map(Object.entries(flags)));
  expect(await (await listen({})).admits(app, { secureContext })).toBe(true);
});

test.each(versions)('only allowed names are admitted with %s, and a refused client cannot resume', async (maxVersion) => {
  for (const allowed of [{ allowedCommonNames: ['x', 'app'] }, { allowedHostnames: ['other', 'one.apps.example'] }]) {
    const { admits, visit, warnings } = await listen(allowed);
    const { received, session } = await visit(other, { maxVersion });
    expect([received, await admits(other, { maxVersion, session }), await admits(app, { maxVersion })]).toEqual([
      '',
      false,
      true,
    ]);
    expect(warnings[0]).toContain('CERT_NOT_ALLOWED, common name "other"');
  }
});

test('a dialer applies allowed names and revocations, and shows its own certificate for dialing', async () => {
  expect(await dial({ allowedCommonNames: ['app'] })).toBe('CERT_NOT_ALLOWED');
  expect(await dial({ allowedHostnames: ['127.0.0.1'] })).toBe('app');
  expect(await dial({ crlFile: fileWith(pki.revocationList('ours', ['server'])) })).toBe('CERT_REVOKED');
  expect(await dial({ crlFile: fileWith(pki.revocationList('ours', ['app'])) })).toBe('app');
  expect(await dial({ clientCertFile: other.certFile, clientKeyFile: other.keyFile })).toBe('other');
});

test.each(versions)(
  'a new revocation takes effect at once with %s, and nobody is admitted while the list is half written',
  async (maxVersion) => {
    const crlFile = fileWith(pki.revocationList('ours', []));
    const { visit, admits, warnings } = await listen({ crlFile });
    const { received, session } = await visit(app, { maxVersion });
    expect(received).not.toBe('');
    // A resumed session would have no chain to check.
    expect((await visit(app, { maxVersion, session })).isResumed).toBe(false);
    const list = pki.revocationList('ours', ['app']);
    writeFileSync(crlFile, Buffer.from(list.replaceAll(/-.*-/gu, ''), 'base64'));
    expect([await admits(app, { maxVersion, session }), await admits(other, { maxVersion })]).toEqual([false, true]);
    writeFileSync(crlFile, list.slice(0, 200));
    expect([await admits(app, { maxVersion }), await admits(other, { maxVersion })]).toEqual([false, false]);
    expect(warnings.join('\n')).toMatch(/CERT_REVOKED, common name "app"[^]*not a complete revocation list.*counts as revoked/u);
    writeFileSync(crlFile, list);
    expect([await admits(app, { maxVersion }), await admits(other, { maxVersion })]).toEqual([false, true]);
  },
);

test('a revocation does not wait for a renewal that is half done', async () => {
  const [crlFile, keyFile] = [fileWith(pki.revocationList('ours', [])), fileWith(readFileSync(server.keyFile ?? '', 'utf8'))];
  const { admits } = await listen({ crlFile, keyFile });
  rmSync(keyFile);
  expect(await admits(app)).toBe(true);
  writeFileSync(crlFile, pki.revocationList('ours', ['app']));
  expect([await admits(app), await admits(other)]).toEqual([false, true]);
});

test.each(versions)(
  'a revoked authority keeps its clients out with %s, also by a list that is out of date',
  async (maxVersion) => {
    const outdated = pki.revocationList('root', ['ours'], '-crl_lastupdate 20200101000000Z -crl_nextupdate 20200102000000Z');
    const { visit, admits } = await listen({ crlFile: fileWith(pki.revocationList('theirs', []) + outdated) });
    const { received, session } = await visit(app, { maxVersion });
    expect([received, await admits(app, { maxVersion, session }), await admits(other, { maxVersion })]).toEqual([
      '',
      false,
      true,
    ]);
  },
);

test('a session cannot be resumed once its authority is no longer trusted', async () => {
  const trustedCaFile = fileWith(readFileSync(root));
  const { visit, admits } = await listen({ trustedCaFile });
  const { session } = await visit(other);
  expect((await visit(other, { session })).isResumed).toBe(true);
  writeFileSync(trustedCaFile, readFileSync(ours));
  expect([await admits(other, { session }), await admits(app)]).toEqual([false, true]);
});

test('cipher suites and TLS versions are enforced, also after the certificate is renewed', async () => {
  const suite = 'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256';
  const renewed = pki.issue('renewed', 'ours');
  const listed = await listen({ ...renewed, cipherSuites: ['TLS_ECDHE_ECDSA_WITH_RC4_128_SHA', suite] });
  const newest = await listen({ ...renewed, minVersion: 'TLSv1.3', cipherSuites: ['TLS_AES_128_GCM_SHA256'] });
  const oldest = await listen({ ...renewed, maxVersion: 'TLSv1.2' });
  pki.issue('renewed', 'ours');
  expect((await listed.visit(app, { maxVersion: 'TLSv1.2' })).suite).toBe(suite);
  expect(await listed.admits(app, { maxVersion: 'TLSv1.2', ciphers: 'ECDHE-ECDSA-AES128-GCM-SHA256' })).toBe(false);
  expect(await listed.admits(app, { minVersion: 'TLSv1.3' })).toBe(true);
  expect((await newest.visit(app)).suite).toBe('TLS_AES_128_GCM_SHA256');
  expect(await newest.admits(app, { maxVersion: 'TLSv1.2' })).toBe(false);
  expect([await oldest.admits(app, { minVersion: 'TLSv1.3' }), await oldest.admits(app)]).toEqual([false, true]);
  expect(await dial({ maxVersion: 'TLSv1.2', cipherSuites: ['TLS_RSA_WITH_AES_128_GCM_SHA256'] })).toMatch(
    /EPROTO|HANDSHAKE_FAILURE/u,
  );
});

test('a restriction without authorities is refused, because nobody would be asked for a certificate', () => {
  expect(() => new Certificates({ ...server, allowedCommonNames: ['app'] })).toThrow('allowedCommonNames requires trustedCaFile');
});

test('tlsFetch sends bodies, streams responses, and stops at an abort', async () => {
  const { urls, servers } = await openListenerPorts(['https://127.0.0.1:0'], {
    createServer: () => createHttpServer((request, response) => request.pipe(response, { end: false })),
    tls: server,
  });
  onTestFinished(() => void servers[0]?.close());
  const abort = new AbortController();
  const requested = once(servers[0] ?? process, 'request') as Promise<[unknown, NodeJS.EventEmitter]>;
  const { body } = await tlsFetch({ trustedCaFile: ours })(urls[0] ?? '', { method: 'POST', body: 'echo', signal: abort.signal });
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  expect((await reader?.read())?.value).toBe('echo');
  const closed = once((await requested)[1], 'close');
  abort.abort();
  await expect(reader?.read()).rejects.toThrow(/abort/u);
  await closed;
});
