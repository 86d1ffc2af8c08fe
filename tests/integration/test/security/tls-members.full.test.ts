import { execFileSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { connect as connectPlain, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import type { Transport } from '@quorate/interface';
import { createAuthority, freePorts } from '@quorate/processes';
import { raft } from '@quorate/raft';
import { connect, openMember, type TlsOptions } from '@quorate/server';
import { openListenerPorts } from '@quorate/server/service';
import { memoryMedium, memoryStorage } from '@quorate/storage-memory';
import { acceptTls, Certificates, tcpTransport } from '@quorate/transport-tcp';
import { zeromqTransport } from '@quorate/transport-zeromq';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'quorate-tls-'));
afterAll(() => rmSync(folder, { recursive: true }));
const peers = createAuthority(folder, 'peers');
const clients = createAuthority(folder, 'clients');
const n1 = peers('n1');
const clientTls = clients('server');
const waitOptions = { timeout: 15_000 };

/**
 * Starts two members, so that nothing commits unless they accept each other. `log` is that of n1, whose files are always valid.
 */
async function pair(n2: TlsOptions | undefined) {
  const [one = '', two = '', clientUrl = ''] = (await freePorts(3)).map((port) => `tcp://127.0.0.1:${port}`);
  const log: string[] = [];
  const shared = () => ({
    members: { n1: one, n2: two },
    core: raft({ electionTimeoutMs: 200, heartbeatMs: 40 }),
    directory: mkdtempSync(join(folder, 'data-')),
    state: { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }) => (state.total += 1) },
  });
  const ofSecond = { ...shared(), name: 'n2' };
  let second = await openMember({ ...ofSecond, ...(n2 === undefined ? {} : { peerTls: n2 }) });
  const first = await openMember({
    ...shared(),
    name: 'n1',
    peerTls: n1,
    clientUrl,
    clientTls,
    onEvent: (event) => void log.push(event.type === 'log' ? event.text : `${event.type} event`),
  });
  onTestFinished(async () => void (await Promise.all([first.close(), second.close()])));
  const logs = (text: RegExp) => vi.waitFor(() => expect(log.join('\n')).toMatch(text), waitOptions);
  const restartSecond = async (peerTls: TlsOptions) => {
    await second.close();
    second = await openMember({ ...ofSecond, peerTls });
  };
  return { first, clientUrl, log, logs, restartSecond };
}

test('members commit over TLS, for native clients with a trusted certificate only', async () => {
  const { clientUrl } = await pair(peers('n2'));
  const add = (tls: TlsOptions | undefined, timeoutMs: number) => {
    const client = connect(clientUrl, tls === undefined ? {} : { tls });
    return client.execute('add', { timeoutMs }).finally(() => client.close());
  };
  const app = clients('app');
  expect(await add(app, waitOptions.timeout)).toBe(1);
  const { trustedCaFile } = app;
  const untrusted = [undefined, { trustedCaFile }, { ...n1, trustedCaFile }, { ...app, trustedCaFile: n1.trustedCaFile }];
  await Promise.all(untrusted.map((tls) => expect(add(tls, 500)).rejects.toMatchObject({ outcome: 'not-applied' })));
  expect(await add(app, waitOptions.timeout)).toBe(2);
});

test.each<[string, () => TlsOptions | undefined, RegExp]>([
  ['no TLS', () => undefined, /E_TLS_HANDSHAKE: .*does not use TLS: turn TLS on there.*a listening port/u],
  [
    'a certificate for clients',
    () => ({ ...clients('n2'), trustedCaFile: n1.trustedCaFile }),
    /unknown authority: use one that is signed by a CA in the trusted CA file.*a listening port/u,
  ],
  [
    'the certificate of another member',
    () => n1,
    /E_TLS_IDENTITY: n2 presented the certificate or key "n1", which belongs to another member\. Give n2 a certificate for its own name/u,
  ],
])('a member with %s gets no link until it has the right files', async (_what, files, text) => {
  const { first, log, logs, restartSecond } = await pair(files());
  await logs(text);
  expect(log).not.toContain('link event');
  await restartSecond(peers('n2'));
  expect(await first.execute('add', { timeoutMs: waitOptions.timeout })).toBe(1);
});

test('a certificate for another host is refused; the advised one works without a restart', async () => {
  const { first, log, logs } = await pair(peers('n2', 'DNS:elsewhere.example'));
  await logs(/E_TLS_IDENTITY: .*not valid for the host/u);
  await logs(/E_TLS_HANDSHAKE: .*add the dialled host/u);
  expect(log).not.toContain('link event');
  peers('n2');
  expect(await first.execute('add', { timeoutMs: waitOptions.timeout })).toBe(1);
});

test('a transport that asks for no certificate admits no member', async () => {
  const [one = '', two = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const state = { name: 'nothing', initial: {}, apply: () => 0 };
  const open = async (name: string, listen: string[], tls: TlsOptions) => {
    const directory = mkdtempSync(join(folder, 'data-'));
    const member = await openMember({
      name,
      members: { n1: one, n2: two },
      state,
      directory,
      transport: tcpTransport({ listen, tls }),
    });
    onTestFinished(() => member.close());
    return member;
  };
  const first = await open('n1', [one], { ...n1, trustedCaFile: undefined });
  await open('n2', [], { trustedCaFile: n1.trustedCaFile });
  await vi.waitFor(() => expect(first.status().counters.linksRefused).toBeGreaterThan(0), waitOptions);
  expect(first.status().links).toEqual([]);
});

test.each(['certFile', 'keyFile', 'trustedCaFile'] as const)('an empty or missing %s is refused by its path', (name) => {
  const files = peers('spoiled');
  const path = join(folder, `empty-${name}`);
  const open = () => tcpTransport({ tls: { ...files, [name]: path } });
  expect(open).toThrow(`E_TLS: ${path} cannot be used (ENOENT`);
  writeFileSync(path, '');
  expect(open).toThrow(`E_TLS: ${path} cannot be used`);
  expect(open).toThrow('Put a readable PEM file there');
  copyFileSync(files[name], path);
  expect(open).not.toThrow();
});

async function listener(files: TlsOptions, limits: { handshakeMs?: number; maxHandshakes?: number } = {}) {
  const warnings: string[] = [];
  const certificates = new Certificates({ ...files, trustedCaFile: undefined });
  certificates.trouble = (text) => warnings.push(text);
  const server = createServer((socket) => socket.resume().end());
  acceptTls(server, { certificates, handshakeMs: 60_000, maxHandshakes: 10, trouble: certificates.trouble, ...limits });
  const [port = 0] = await freePorts(1);
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const serial = async () => {
    const secureContext = new Certificates({ trustedCaFile: files.trustedCaFile }).current().context;
    const socket = connectTls({ port, host: '127.0.0.1', secureContext }).resume();
    await once(socket, 'secureConnect');
    return socket.getPeerCertificate().serialNumber;
  };
  const silentClient = async () => {
    const socket = connectPlain(port, '127.0.0.1').resume();
    await once(server, 'connection');
    return socket;
  };
  return { server, warnings, serial, silentClient };
}

test('a listener keeps its certificate while the files are half written, and then shows the new one', async () => {
  const files = peers('renewed');
  const { serial, warnings } = await listener(files);
  const before = await serial();
  writeFileSync(files.keyFile, 'half');
  expect([await serial(), await serial()]).toEqual([before, before]);
  expect(warnings).toEqual([expect.stringContaining(`E_TLS: ${files.keyFile} cannot be used`)]);
  peers('renewed');
  expect(await serial()).not.toBe(before);
});

test('a silent unauthenticated connection yields to newer ones, and does not delay shutdown', async () => {
  const { server, serial, silentClient } = await listener(n1, { maxHandshakes: 2 });
  const [oldest, newer] = [await silentClient(), await silentClient()];
  await Promise.all([serial(), once(oldest, 'close')]);
  expect(newer.closed).toBe(false);
  await once(server.close(), 'close');
});

test('a handshake has a deadline', async () => {
  const { silentClient } = await listener(n1, { handshakeMs: 50 });
  expect(await once(await silentClient(), 'close')).toEqual([false]);
});

const listenerUrls = ['https://127.0.0.1:0'];
const greeter = () => createServer((socket) => socket.resume().end('welcome'));

/** Opens a client listener. `visit` connects to it and returns what the client receives. */
async function clientListener() {
  const warnings: string[] = [];
  const { urls, servers } = await openListenerPorts(listenerUrls, {
    createServer: greeter,
    tls: clientTls,
    trouble: (text) => void warnings.push(text),
  });
  onTestFinished(() => void servers[0]?.close());
  const port = Number(new URL(urls[0] ?? '').port);
  const visit = (files: TlsOptions) =>
    connectTls({ port, host: '127.0.0.1', secureContext: new Certificates(files).current().context })
      .toArray()
      .then(String, String);
  return { warnings, visit };
}

test('an https URL is served once tls is given', async () => {
  await expect(openListenerPorts(listenerUrls, { createServer: greeter })).rejects.toThrow(
    /^E_USAGE: .*Set tls\.certFile and tls\.keyFile/u,
  );
  expect(await (await clientListener()).visit(clientTls)).toBe('welcome');
});

/** Issues a certificate that expires in the second in which it becomes valid. */
function expired(): TlsOptions {
  const files = clients('late');
  const line = 'x509 -req -in clients-late.csr -CA clients.crt -CAkey clients.key -days 0 -out clients-late.crt';
  execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'pipe' });
  return files;
}

const meantFor = (use: string) => clients('visitor', `IP:127.0.0.1\nextendedKeyUsage=${use}`);

test.each<[string, () => TlsOptions]>([
  ['configure a certificate and key there', () => ({ trustedCaFile: clientTls.trustedCaFile })],
  ['a client needs clientAuth', () => meantFor('serverAuth')],
  ['renew it', expired],
])('E_TLS_HANDSHAKE: %s', async (advice, wrong) => {
  const { warnings, visit } = await clientListener();
  const files = wrong();
  await expect.poll(() => visit(files), waitOptions).not.toBe('welcome');
  await expect.poll(() => warnings[0], waitOptions).toContain(advice);
  expect(await visit(meantFor('clientAuth'))).toBe('welcome');
});

/**
 * Issues a certificate that becomes valid in the next second, as if the clock were behind. Only `openssl ca` can set that time in
 * all versions of OpenSSL.
 */
function early(): TlsOptions {
  const files = clients('early');
  writeFileSync(join(folder, 'issued'), '');
  writeFileSync(
    join(folder, 'early.cnf'),
    '[early]\ndatabase=issued\nserial=clients.srl\npolicy=names\n[names]\ncommonName=supplied\n',
  );
  const start = new Date(Date.now() + 1_000).toISOString().replaceAll(/[-:T]|\.\d+/gu, '');
  const sign = 'ca -batch -notext -config early.cnf -name early -md sha256 -outdir . -cert clients.crt -keyfile clients.key';
  const line = `${sign} -startdate ${start} -days 1 -in clients-early.csr -out clients-early.crt`;
  execFileSync('openssl', line.split(' '), { cwd: folder, stdio: 'pipe' });
  return files;
}

test('E_TLS_HANDSHAKE: the same certificate is accepted once the clock has caught up', async () => {
  const { warnings, visit } = await clientListener();
  let files = early();
  // The certificate may have become valid before the handshake; if so, issue another.
  while ((await visit(files)) === 'welcome') files = early();
  await expect.poll(() => warnings[0], waitOptions).toMatch(/NOT_YET_VALID.*correct the clock/u);
  await expect.poll(() => visit(files), waitOptions).toBe('welcome');
});

/** Two members, of which only n1 listens. Opening one again restarts it. */
async function oneWay() {
  const [one = '', two = ''] = (await freePorts(2)).map((port) => `tcp://127.0.0.1:${port}`);
  const media = { n1: memoryMedium(), n2: memoryMedium() };
  const running = new Map<string, { close(): Promise<unknown> }>();
  onTestFinished(async () => void (await Promise.all([...running.values()].map((member) => member.close()))));
  const open = async (name: 'n1' | 'n2', transport: (options: { listen: string[]; reconnectMaxMs: number }) => Transport) => {
    await running.get(name)?.close();
    const log: string[] = [];
    const member = await openMember({
      name,
      members: { n1: one, n2: two },
      core: raft({ electionTimeoutMs: 200, heartbeatMs: 40 }),
      state: { name: 'nothing', initial: {}, apply: () => 0 },
      storage: memoryStorage({ medium: media[name], host: { endOfTurn: (run) => void setImmediate(run) } }),
      transport: transport({ listen: name === 'n1' ? [one] : [], reconnectMaxMs: 50 }),
      onEvent: (event) => void (event.type === 'log' && log.push(event.text)),
    });
    running.set(name, member);
    const often = { ...waitOptions, interval: 5 };
    return {
      logs: (text: RegExp) => vi.waitFor(() => expect(log.join('\n')).toMatch(text), often),
      links: (count: number) => vi.waitFor(() => expect(member.status().links).toHaveLength(count), often),
    };
  };
  return { one, two, open };
}

const dialler = peers('dialler');
const over = (tls: TlsOptions | undefined) => (options: object) => tcpTransport({ ...options, tls });
const listenerFor = (uses: string) => peers('listener', `IP:127.0.0.1\nextendedKeyUsage=${uses}`);

test.each<[RegExp, () => TlsOptions | undefined, () => TlsOptions]>([
  [/E_TLS_HANDSHAKE: .*Check that both ends use TLS/u, () => undefined, () => n1],
  [
    /E_TLS_HANDSHAKE: .*a listener needs serverAuth, and a member needs both/u,
    () => listenerFor('clientAuth'),
    () => listenerFor('clientAuth,serverAuth'),
  ],
  [/E_TLS_IDENTITY: .*every member the trusted CA file/u, () => ({ ...n1, trustedCaFile: undefined }), () => n1],
])('%s: there is a link once the listener has the advised files', async (text, wrong, right) => {
  const { open } = await oneWay();
  await open('n1', over(wrong()));
  const second = await open('n2', over(dialler));
  await second.logs(text);
  await second.links(0);
  await open('n1', over(right()));
  await second.links(1);
});

test('E_CONNECTION: a port with TLS gives a link once the dialling end has a trusted certificate', async () => {
  const { open } = await oneWay();
  const first = await open('n1', over(n1));
  const second = await open('n2', over(undefined));
  await second.logs(/E_CONNECTION: .*If the port has TLS, give this end a certificate that the port trusts/u);
  await first.links(0);
  await open('n2', over(dialler));
  await first.links(1);
});

test('E_TLS_IDENTITY: a CURVE key gets a link once it is listed with its name and peer URL', async () => {
  const { one, two, open } = await oneWay();
  const trustedKeysFile = join(folder, 'members.keys');
  const newKey = (name: string) => {
    const { publicKey, privateKey } = generateKeyPairSync('x25519', {
      publicKeyEncoding: { type: 'spki', format: 'der' },
      privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
    });
    const curve = { keyFile: join(folder, `curve-${name}.key`), trustedKeysFile };
    writeFileSync(curve.keyFile, privateKey);
    return { listed: publicKey.toString('base64'), transport: (options: object) => zeromqTransport({ ...options, curve }) };
  };
  const [a, b] = [newKey('n1'), newKey('n2')];
  writeFileSync(trustedKeysFile, `n1 ${a.listed} ${one}\napp ${b.listed}`);
  const first = await open('n1', a.transport);
  await open('n2', b.transport);
  await first.logs(/E_TLS_IDENTITY: n2 .*"app".*with CURVE, list its key with its name and peer URL/u);
  await first.links(0);
  writeFileSync(trustedKeysFile, `n1 ${a.listed} ${one}\nn2 ${b.listed} ${two}`);
  await first.links(1);
});
