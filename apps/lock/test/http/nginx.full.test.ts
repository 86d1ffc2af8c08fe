import { spawn, spawnSync } from 'node:child_process';
import { getEventListeners, once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { tlsFetch } from '@quorate/server';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { createAuthority, type IssuedFiles } from '../../../../tests/support/processes/src/authority.ts';
import { lockClient, type LockClientOptions, type LockServiceClient } from '../../src/client/index.ts';
import { openTestListeners } from '../fixtures/test-listener.ts';
import { freePorts } from '../fixtures/lock-cluster.ts';

/** The minimal configuration of a proxy, with nginx's defaults for everything relevant. Its second port offers HTTP/2. */
function configuration(directory: string, [plain, secure]: readonly number[], member: string, tls: IssuedFiles): string {
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((name) => `${name}_temp_path ${directory}/${name};`);
  return `daemon off; pid ${directory}/pid; error_log stderr; events {}
http { access_log off; ${paths.join(' ')}
  upstream locks { server ${member}; }
  server { listen 127.0.0.1:${plain}; listen 127.0.0.1:${secure} ssl http2;
    ssl_certificate ${tls.certFile}; ssl_certificate_key ${tls.keyFile};
    location / { proxy_pass http://locks; }
    location ~ ^/moved(/.*) { return 308 https://127.0.0.1:${secure}$1$is_args$args; } } }`;
}

/** A relay that can forget its connections, as a NAT does. They then stay open, and carry nothing. */
async function openRelay(port: number) {
  const sockets = new Set<Socket>();
  const state = { forgetsNext: false };
  const server = createServer((near) => {
    sockets.add(near.on('error', () => undefined));
    if (state.forgetsNext) return void (state.forgetsNext = false);
    const far = connect(port, '127.0.0.1').on('error', () => undefined);
    sockets.add(near.pipe(far)).add(far.pipe(near));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  const forget = (): void => sockets.forEach((socket) => socket.unpipe());
  return Object.assign(state, { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, forget });
}

const hasNginx = spawnSync('nginx', ['-v']).status === 0 || process.env['CI'] === 'true';

describe.skipIf(!hasNginx /* needs nginx */)('behind nginx', () => {
  let [plain, secure, trustedCaFile] = [0, 0, ''];
  let stop: () => Promise<void>;

  beforeAll(async () => {
    const listeners = await openTestListeners();
    const directory = mkdtempSync(join(tmpdir(), 'quorate-nginx-'));
    const tls = createAuthority(directory, 'ca')('nginx');
    [plain = 0, secure = 0] = await freePorts(2);
    writeFileSync(join(directory, 'conf'), configuration(directory, [plain, secure], new URL(listeners.urls[0] ?? '').host, tls));
    const nginx = spawn('nginx', ['-e', 'stderr', '-c', join(directory, 'conf')], { stdio: ['ignore', 'ignore', 'inherit'] });
    const ended = once(nginx, 'close');
    const authorities = getCACertificates();
    ({ trustedCaFile } = tls);
    setDefaultCACertificates([readFileSync(trustedCaFile, 'utf8')]);
    stop = async () => {
      setDefaultCACertificates(authorities);
      nginx.kill();
      await ended;
      await listeners.close();
      rmSync(directory, { recursive: true, force: true });
    };
    await vi.waitFor(async () => (await fetch(`http://127.0.0.1:${plain}/v1/locks`)).text(), { timeout: 20_000 });
  });
  afterAll(() => stop());

  function clientOf(url: string, options: Partial<LockClientOptions> = {}): LockServiceClient {
    const client = lockClient({ endpoints: [url], ...options });
    onTestFinished(() => client.close());
    return client;
  }

  test('the second port speaks HTTP/2', async () => {
    const session = connectHttp2(`https://127.0.0.1:${secure}`);
    await once(session, 'remoteSettings');
    expect(session.alpnProtocol).toBe('h2');
    session.destroy();
  });

  test.each(['http', 'https', 'a redirect'])('observers and clients learn of each leader at once, over %s', async (way) => {
    const url = way === 'http' ? `http://127.0.0.1:${plain}` : `https://127.0.0.1:${secure}${way === 'https' ? '' : '/moved'}`;
    const client = clientOf(url);
    const name = way.replace(' ', '-');
    const seen: (string | undefined)[] = [];
    let campaign: Promise<unknown> | undefined;
    for await (const leader of client.observe(name, { signal: AbortSignal.timeout(20_000) })) {
      seen.push(leader?.value);
      if (seen.length === 1) campaign = client.campaign(name, { value: 'ann' });
      else break;
    }
    await campaign;
    expect(seen).toEqual([undefined, 'ann']);
  });

  const senders: [string, () => Partial<LockClientOptions>][] = [
    ['the default', () => ({})],
    ['tlsFetch', () => ({ fetch: tlsFetch({ trustedCaFile }) })],
  ];

  test.each(senders)('with %s, a holder keeps its lock when all its connections fall silent', async (name, options) => {
    const relay = await openRelay(secure);
    const events: string[] = [];
    const client = clientOf(relay.url, { ttlMs: 4500, onEvent: ({ type }) => events.push(type), ...options() });
    const lock = await client.acquire(name);
    // This leaves more idle connections than the session has time to try.
    await Promise.all(Array.from({ length: 16 }, () => client.check(name, lock.token)));
    relay.forget();
    await vi.waitUntil(() => events.length > 1, { timeout: 20_000 });
    expect([events, await lock.release()]).toEqual([['jeopardy', 'safe'], true]);
  });

  test.each([...senders, ['the global fetch as an option', () => ({ fetch })] as (typeof senders)[number]])(
    'with %s, a copy of a request does not wait for a silent handshake',
    async (_, options) => {
      const relay = await openRelay(secure);
      relay.forgetsNext = true;
      // This ends before any timeout of the handshake.
      const lock = await clientOf(relay.url, options()).acquire('handshake', { timeoutMs: 8000 });
      expect(await lock.release()).toBe(true);
    },
  );

  test("a program's own fetch is used, as an option or as the global one", async () => {
    const own = vi.fn<typeof fetch>(fetch);
    await clientOf(`https://127.0.0.1:${secure}`, { fetch: own }).check('a', 1);
    expect(own.mock.calls[0]?.[1]).not.toHaveProperty('dispatcher');
    const replaced = vi.spyOn(globalThis, 'fetch');
    onTestFinished(() => replaced.mockRestore());
    await clientOf(`https://127.0.0.1:${secure}`).check('a', 1);
    expect([own.mock.calls.length > 0, replaced.mock.calls.length > 0]).toEqual([true, true]);
  });

  test("tlsFetch leaves no listener on the caller's signal", async () => {
    const { signal } = new AbortController();
    await (await tlsFetch({ trustedCaFile })(`https://127.0.0.1:${secure}/v1/locks`, { signal })).text();
    await expect.poll(() => getEventListeners(signal, 'abort')).toEqual([]);
  });
});
