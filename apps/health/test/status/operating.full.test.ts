import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { chromiumPath, openChromium } from '@quorate/chromium';
import { callRedis, freePorts, hasRedis, startHealthCluster, startRedisGroup } from '@quorate/processes';
import type { HealthCluster, RedisGroup } from '@quorate/processes';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';

// What an operator does with a cluster that has a token and watches Redis servers with a password.

const installed = (chromiumPath !== undefined && hasRedis()) || process.env['CI'] === 'true';
const program = fileURLToPath(new URL('../../bin/quorate-health.mjs', import.meta.url));
const polling = { timeout: 30_000, interval: 50 };
const [token, password, markup] = ['a-token-of-the-operator', 'redis-secret', '<img src=x onerror=alert(1)>'];

describe.skipIf(!installed)('an operator', () => {
  let directory = '';
  let redis: RedisGroup;
  let cluster: HealthCluster;
  let url = '';
  const file = (name: string): string => join(directory, name);
  const run = (...args: string[]) => promisify(execFile)(process.execPath, [program, ...args]);
  const send = async (method: string, to: string, body?: object): Promise<string> => {
    const response = await fetch(to, { method, headers: { 'x-consul-token': token }, body: body ? JSON.stringify(body) : null });
    const text = await response.text();
    expect(response.status, text).toBe(200);
    return text;
  };

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-health-operator-'));
    redis = await startRedisGroup({ password });
    const settings = [`monitor cache 127.0.0.1 ${redis.primary.port} 2`, `auth-pass cache ${password}`];
    const lines = [...settings, 'down-after-milliseconds cache 1000'].map((line) => `sentinel ${line}\n`);
    writeFileSync(file('sentinel.conf'), lines.join(''));
    writeFileSync(file('tokens'), token);
    cluster = await startHealthCluster({ flags: ['--token-file', file('tokens'), '--sentinel-config', file('sentinel.conf')] });
    url = cluster.members[0]?.url ?? '';
    const register = (service: object) => send('PUT', `${url}/v1/agent/service/register`, service);
    await register({ Name: 'web', ID: 'web-1', Check: { HTTP: `${url}/livez?key=${password}`, Interval: '1s' } });
    await register({ Name: 'web', ID: 'web-2', Check: { TTL: '10m' } });
    await register({ Name: 'mail', Check: { TTL: '10m' } });
    await send('PUT', `${url}/v1/agent/check/warn/service:mail?note=${encodeURIComponent(markup)}`);
    const { ID: session } = JSON.parse(await send('PUT', `${url}/v1/session/create`)) as { ID: string };
    await send('PUT', `${url}/v1/kv/leader?acquire=${session}`, { holder: 'me' });
  });
  afterAll(async () => {
    await Promise.all([cluster?.close(), redis?.close()]);
    rmSync(directory, { recursive: true, force: true });
  });

  test('enters the token on the page, and watches checks and a failover at the width of a phone', async () => {
    const chromium = await openChromium();
    onTestFinished(() => chromium.close());
    const page = await chromium.browser.newPage({ viewport: { width: 360, height: 740 } });
    const faults: string[] = [];
    page.on('pageerror', (error) => faults.push(error.message));
    const shows = (id: string, text: string) =>
      expect.poll(async () => (await page.innerText(`#${id}`)).replaceAll(/\s+/gu, ' '), polling).toContain(text);
    await page.goto(url);
    await shows('verdict', 'No access');
    await page.getByLabel('Token').fill(token);
    await page.getByRole('button').click();
    await shows('services', 'web 1 – 1 mail – 1 –');
    await shows('checks', `service:mail TTL · ${markup} n1 warning`);
    await shows('redis', `${redis.preferred.port} replica up`);
    await shows('redis', `${redis.other.port} replica up`);
    await redis.primary.end('SIGKILL');
    await shows('redis', `${redis.preferred.port} primary up`);
    await shows('redis', `${redis.primary.port} replica down`);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    expect([faults, await page.locator('img').count(), await page.isVisible('form')]).toEqual([[], 0, false]);
  });

  test('needs the token for everything but probes and metrics, and finds no secret in answers or logs', async () => {
    for (const path of ['status.json', 'v1/members', 'v1/backup', 'v1/kv/leader'])
      expect((await fetch(`${url}/${path}`)).status, path).toBe(403);
    const metrics = await (await fetch(`${url}/metrics`)).text();
    for (const line of ['keys 1', 'sessions 1', 'service_instances 3', 'checks{status="warning"} 1', 'redis_groups 1'])
      expect(metrics).toContain(`\nquorate_health_${line}\n`);
    const paths = ['status.json', 'v1/agent/checks', 'v1/agent/self', 'v1/health/service/web'];
    const answers = await Promise.all(paths.map((path) => send('GET', `${url}/${path}`)));
    const logs = cluster.members.map(({ name }) => readFileSync(join(cluster.directory, `${name}.log`), 'utf8'));
    expect([metrics, ...answers, ...logs].join()).not.toMatch(new RegExp(`${password}|${token}`, 'u'));
    expect(logs[0]).toMatch(/is ready: raft, clients http:[^,]+,dns:[^,]+,redis:/u);
  });

  test('takes a backup and restores it under another protocol, without the old sessions', async () => {
    const primary = await callRedis({ port: cluster.members[0]?.sentinelPort ?? 0 }, [
      'SENTINEL',
      'GET-MASTER-ADDR-BY-NAME',
      'cache',
    ]);
    const backup = ['backup', file('backup'), '--endpoints', url];
    await expect(run(...backup)).rejects.toMatchObject({ code: 78, stderr: expect.stringContaining('--token-file') });
    await run(...backup, '--token-file', file('tokens'));
    expect((await run('verify', file('backup'))).stdout).toMatch(/keys\W+1\b.*instances\W+3\b/su);
    const [http = 0, port = 0, peer] = await freePorts(3);
    const peerUrl = `tcp://127.0.0.1:${peer}`;
    const flags = ['--name=n1', `--data-dir=${file('n1')}`, '--protocol=zab', `--listen-peer-urls=${peerUrl}`];
    await run('restore', file('backup'), ...flags, `--initial-cluster=n1=${peerUrl}`);
    const restored = `http://127.0.0.1:${http}`;
    const listeners = `--listen-client-urls=${restored},redis://127.0.0.1:${port}`;
    const member = spawn(process.execPath, [program, ...flags, listeners], { stdio: 'ignore' });
    const exited = once(member, 'exit');
    onTestFinished(async () => void (member.kill('SIGKILL'), await exited));
    await expect.poll(async () => (await fetch(`${restored}/health`)).status, polling).toBe(200);
    const [entry] = JSON.parse(await send('GET', `${restored}/v1/kv/leader`)) as [{ Value: string; Session?: string }];
    expect([atob(entry.Value), entry.Session]).toEqual(['{"holder":"me"}', undefined]);
    expect(Object.keys(JSON.parse(await send('GET', `${restored}/v1/agent/services`)) as object)).toEqual([
      'mail',
      'web-1',
      'web-2',
    ]);
    expect(await callRedis({ port }, ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'cache'])).toEqual(primary);
  });
});
