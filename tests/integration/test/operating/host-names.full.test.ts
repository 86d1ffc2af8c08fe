import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createAuthority, freePorts } from '@quorate/processes';
import { afterAll, expect, test, vi } from 'vitest';
import { startService } from '../fixtures/service-process.ts';

const cwd = mkdtempSync(join(tmpdir(), 'quorate-host-names-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const { certFile, keyFile } = createAuthority(cwd, 'ca')('n1');
writeFileSync(join(cwd, 'users.json'), '{"app": "word"}');
writeFileSync(join(cwd, 'tokens'), '0123456789abcdef0123456789abcdef\n');
writeFileSync(join(cwd, 'keys'), 'app 0123456789abcdef0123456789abcdef\n');

async function statusOf(url: string, ...more: string[]): Promise<string> {
  const words = ['-sk', '--noproxy', '*', '-o', '/dev/null', '-w', '%{http_code}'];
  return (await promisify(execFile)('curl', [...words, ...more, url])).stdout;
}

const foreign = (url: string, ...more: string[]): Promise<string> => statusOf(url, '-H', 'Host: other.example', ...more);

/** Starts a member on all addresses, as in a container, with one plain and one TLS port. */
async function start(service: string, more = '') {
  const [peer, zooKeeper, ...ports] = await freePorts(5);
  const [plain = '', secure = '', metrics = ''] = ports.map((port, i) => `${i === 1 ? 'https' : 'http'}://127.0.0.1:${port}`);
  const listen =
    service === 'lock'
      ? `--listen-client-urls zk://127.0.0.1:${zooKeeper} --listen-api-urls`
      : `--advertise-client-urls ${plain} --listen-client-urls`;
  const onAll = (urls: string): string => urls.replaceAll('127.0.0.1', '0.0.0.0');
  const urls = `${listen} ${onAll(`${plain},${secure}`)} --listen-metrics-urls ${onAll(metrics)}`;
  const flags = `--insecure --cert-file ${certFile} --key-file ${keyFile} --listen-peer-urls tcp://127.0.0.1:${peer}`;
  await startService(cwd, service, `${flags} ${urls} ${more}`.trim());
  await vi.waitFor(async () => expect(await statusOf(`${plain}/readyz`)).toBe('200'), { timeout: 20_000 });
  return { plain, secure, metrics };
}

test.each([
  ['kv', ''],
  ['lock', '--super-digest admin:0DPiKuNIrrVmD8IUCuw1hQxNqZc='],
  ['health', ''],
  ['table', ''],
])('without a login, quorate-%s serves a foreign name only over TLS and at its probes', async (service, flags) => {
  const { plain, secure, metrics } = await start(service, flags);
  for (const url of [`${plain}/`, `${plain}/status.json`, `${plain}/v1/backup`, `${metrics}/metrics`])
    expect(await foreign(url), url).toBe('421');
  for (const url of [`${plain}/livez`, `${plain}/health`, `${metrics}/readyz`, `${secure}/status.json`])
    expect(await foreign(url), url).toBe('200');
  expect(await foreign(`${secure}/status.json`, '--http1.1')).toBe('200');
});

test.each([
  ['lock', '--require-sasl --sasl-users-file users.json'],
  ['health', '--token-file tokens'],
  ['table', '--access-keys-file keys'],
])('with a login, quorate-%s serves any name, except at the listener for metrics', async (service, flags) => {
  const { plain, metrics } = await start(service, flags);
  expect([await foreign(`${plain}/version`), await foreign(`${metrics}/version`)]).toEqual(['200', '421']);
});

test('the store serves any name only while its authentication is enabled', async () => {
  const { plain } = await start('kv');
  const post = async (path: string, body: object, headers = {}): Promise<{ token?: string }> => {
    const response = await fetch(`${plain}/v3/auth/${path}`, { method: 'POST', body: JSON.stringify(body), headers });
    expect(response.status, path).toBe(200);
    return (await response.json()) as { token?: string };
  };
  const statuses = async (): Promise<string[]> => [
    await foreign(`${plain}/version`),
    await foreign(`${plain}/version`, '--http2-prior-knowledge'),
  ];
  const root = { name: 'root', password: 'word' };
  await post('user/add', root);
  await post('user/grant', { user: 'root', role: 'root' });
  expect(await statuses()).toEqual(['421', '421']);
  await post('enable', {});
  expect(await statuses()).toEqual(['200', '200']);
  await post('disable', {}, { authorization: (await post('authenticate', root)).token });
  expect(await statuses()).toEqual(['421', '421']);
});
