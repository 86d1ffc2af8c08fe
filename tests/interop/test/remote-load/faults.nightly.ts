import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { etcdctl } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { scratch } from '../deploy/deploy-files.ts';
import { briefly, flawless, load, login, refused, securedLockService, securedStore, store, tls, urls } from './clusters.ts';
import { lacksNamespaces } from './hosts.ts';

describe.skipIf(lacksNamespaces /* needs unshare, ip, curl and etcdctl */)('a load from other hosts', () => {
  test('says why the store refuses it, and continues without a member', async () => {
    const { on, bench, resultIn, etcdctl: control } = await securedStore();
    const grpc = ['run', '--endpoints', urls('https', 2379), ...briefly];
    const native = ['run', '--endpoints', urls('tcp', 2378), ...briefly, ...tls, ...login];
    expect(
      await Promise.all([
        bench(4, ...native, '--max-write-mib=100'),
        bench(5, ...native, '--workload=lock'),
        bench(5, ...grpc, ...tls, ...login.with(3, 'wrong')),
        bench(5, ...grpc, ...tls, ...login, '--prefix=/elsewhere/'),
        bench(5, ...grpc, ...login),
      ]),
    ).toEqual([
      flawless,
      refused(/E_ENDPOINTS/u),
      refused(/authentication failed/u),
      refused(/permission denied/u),
      refused(/:2379: (?:unable to verify|self-signed certificate)/u),
    ]);

    await on(3, ['ip', 'link', 'set', 'eth0', 'down']).ended;
    await expect.poll(() => control('--user=root:root get any'), { timeout: 30_000 }).toBe('');
    const without = await bench(4, ...grpc, ...tls, ...login, '--timeout-ms=2000', '--json=without.json');
    expect(without).toEqual({
      code: 0,
      output: expect.stringMatching(/failures?, with the warm-up: https:\/\/10\.0\.0\.3:2379/u) as string,
    });
    expect(resultIn('without.json').totals.succeeded).toBeGreaterThan(resultIn('without.json').totals.failed);
  }, 120_000);

  test('says why the lock service refuses it', async () => {
    const { bench } = await securedLockService();
    const http = ['run', '--endpoints', urls('https', 2281), ...briefly, ...tls];
    const native = ['run', '--endpoints', urls('tcp', 2378), ...briefly, ...tls, ...login];
    expect(
      await Promise.all([bench(4, ...http, '--workload=lock'), bench(5, ...native, '--workload=put', '--max-write-mib=1')]),
    ).toEqual([refused(/401, E_UNAUTHENTICATED/u), refused(/E_ENDPOINTS/u)]);
  }, 120_000);
});

test('a load logs in again when its token expires', async () => {
  const [key, password] = [join(scratch(), 'key'), join(scratch(), 'password')];
  writeFileSync(key, generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'pkcs8', format: 'pem' }));
  writeFileSync(password, 'root');
  const { cluster } = await store(`--auth-token=jwt,sign-method=ES256,priv-key=${key},ttl=2s`);
  for (const line of ['user add root:root', 'auth enable']) await etcdctl(line.split(' '), { endpoints: cluster.endpoints });
  const { code, output } = await load(
    cluster.endpoints,
    '--seconds=3',
    '--rate=200',
    '--user=root',
    `--password-file=${password}`,
  ).ended;
  expect([code, output]).toEqual([0, expect.stringMatching(/ succeeded, 0 failed/u)]);
  expect(output).not.toContain('second attempt');
});
