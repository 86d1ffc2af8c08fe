import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority } from '@quorate/processes';
import { describe, expect, test } from 'vitest';
import { lacks, pathOf, scratch, textOf } from '../deploy/deploy-files.ts';
import { createHosts, lacksNamespaces } from './hosts.ts';

const programOf = (name: string): string[] => [process.execPath, pathOf(`apps/${name}/bin/quorate-${name}.mjs`)];
const urls = (scheme: string, port: number): string => [1, 2, 3].map((n) => `${scheme}://10.0.0.${n}:${port}`).join();
const tls = ['--cacert', 'client-ca.crt', '--cert', 'client-app.crt', '--key', 'client-app.key'];
const login = ['--user', 'app', '--password-file', 'password'];
const briefly = ['--warm-up=0', '--seconds=1', '--in-flight=4', '--keys=20'];
const [documentedRun = [], documentedMerge = []] = [
  ...textOf('docs/operating/load-testing.md').matchAll(/^npx quorate-bench ((?:.*\\\n)*.*)$/gmu),
].map(([, line = '']) => line.split(/[\s\\]+/u));

interface Result {
  readonly totals: { seconds: number; succeeded: number; failed: number; latency: { count: number } };
  readonly generators: readonly unknown[];
}

/** Starts three members with TLS on hosts 1 to 3. Hosts 4 and 5 are for clients. */
async function cluster(service: 'kv' | 'lock', flagsOf: (address: string) => readonly string[]) {
  const folder = scratch();
  const issue = createAuthority(folder, 'client-ca');
  const app = issue('app');
  for (const [name, from] of Object.entries({ 'client-app.crt': app.certFile, 'client-app.key': app.keyFile }))
    writeFileSync(join(folder, name), readFileSync(from));
  for (const [name, text] of Object.entries({ password: 'secret\n', wrong: 'guess\n', 'users.json': '{"app":"secret"}' }))
    writeFileSync(join(folder, name), text);
  const on = await createHosts(5, folder);
  for (const n of [1, 2, 3]) {
    const address = `10.0.0.${n}`;
    const { certFile, keyFile, trustedCaFile } = issue(`n${n}`, `IP:${address}`);
    on(n, [
      ...programOf(service),
      ...`--name n${n} --insecure --listen-peer-urls tcp://${address}:2380 --listen-native-urls tcp://${address}:2378`.split(' '),
      `--initial-cluster=${[1, 2, 3].map((other) => `n${other}=tcp://10.0.0.${other}:2380`).join()}`,
      ...['--cert-file', certFile, '--key-file', keyFile, '--trusted-ca-file', trustedCaFile],
      ...flagsOf(address),
    ]);
  }
  const curl = async (url: string, ...words: string[]): Promise<string> =>
    (await on(4, ['curl', '--silent', '--noproxy', '*', ...tls, ...words, url]).ended).output;
  for (const url of urls('https', service === 'kv' ? 2379 : 2281).split(','))
    await expect
      .poll(() => curl(`${url}/readyz`, '--write-out', '%{http_code}'), { timeout: 30_000, interval: 200 })
      .toMatch(/200$/u);
  const bench = (host: number, ...words: string[]) => on(host, [...programOf('bench'), ...words]).ended;
  const resultIn = (file: string): Result => JSON.parse(readFileSync(join(folder, file), 'utf8')) as Result;
  return { on, curl, bench, resultIn };
}

const flawless = { code: 0, output: expect.stringMatching(/^Operations [1-9].* succeeded, 0 failed/mu) as string };
const refused = (reason: RegExp) => ({ code: 69, output: expect.stringMatching(reason) as string });

describe.skipIf(lacksNamespaces || lacks('curl') /* needs unshare, ip, curl and etcdctl */)('a load from other hosts', () => {
  test('on the store: with TLS and a login, from two generators, and without a member', async () => {
    const { on, bench, resultIn } = await cluster('kv', (address) => [`--listen-client-urls=https://${address}:2379`]);
    const etcdctl = async (line: string): Promise<string> => {
      const { code, output } = await on(4, ['etcdctl', '--endpoints=https://10.0.0.1:2379', ...tls, ...line.split(' ')]).ended;
      expect(code, output).toBe(0);
      return output;
    };
    const setUp = [
      'put /quorate-bench/mine 1',
      'put /quorate-bench/mine 2',
      'user add root:root',
      'user add app:secret',
      'role add app',
    ];
    for (const line of [
      ...setUp,
      'role grant-permission app readwrite /quorate-bench/ --prefix',
      'user grant-role app app',
      'auth enable',
    ])
      await etcdctl(line);

    const shard = (n: number): string[] =>
      documentedRun.map((word) => word.replace('0/2', `${n}/2`).replace('shard-0', `shard-${n}`));
    const shorter = ['--warm-up=0', '--seconds=3', '--keys=20'];
    expect(await Promise.all([bench(4, ...shard(0), ...shorter), bench(5, ...shard(1), ...shorter)])).toEqual([
      flawless,
      flawless,
    ]);
    expect(await bench(4, ...documentedMerge)).toEqual(flawless);
    const { totals, generators } = resultIn('merged.json');
    expect([generators.length, totals.latency.count]).toEqual([2, totals.succeeded]);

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
      refused(/E_CLUSTER/u),
      refused(/authentication failed/u),
      refused(/permission denied/u),
      refused(/:2379: (?:unable to verify|self-signed certificate)/u),
    ]);

    await on(3, ['ip', 'link', 'set', 'eth0', 'down']).ended;
    await expect.poll(() => etcdctl('--user=root:root get any'), { timeout: 30_000 }).toBe('');
    const without = await bench(4, ...grpc, ...tls, ...login, '--timeout-ms=2000', '--json=without.json');
    expect(without).toEqual({
      code: 0,
      output: expect.stringMatching(/failures?, with the warm-up: https:\/\/10\.0\.0\.3:2379/u) as string,
    });
    expect(resultIn('without.json').totals.succeeded).toBeGreaterThan(resultIn('without.json').totals.failed);

    expect(await etcdctl('--user=root:root get / --prefix')).toBe('/quorate-bench/mine\n2\n');
    expect(await etcdctl('--user=root:root get /quorate-bench/mine --rev=2')).toBe('/quorate-bench/mine\n1\n');
  }, 120_000);

  test('on the lock service: with TLS and a login, over HTTP and the native port', async () => {
    const { curl, bench } = await cluster('lock', (address) => [
      `--listen-api-urls=https://${address}:2281`,
      ...['--require-sasl', '--sasl-users-file', 'users.json'],
    ]);
    const http = ['run', '--endpoints', urls('https', 2281), ...briefly, ...tls];
    const native = ['run', '--endpoints', urls('tcp', 2378), ...briefly, ...tls, ...login];
    expect(
      await Promise.all([
        bench(4, ...http, ...login, '--workload=lock'),
        bench(5, ...native, '--workload=lock'),
        bench(5, ...http, '--workload=lock'),
        bench(5, ...native, '--workload=put', '--max-write-mib=1'),
      ]),
    ).toEqual([flawless, flawless, refused(/401, E_UNAUTHENTICATED/u), refused(/E_CLUSTER/u)]);
    for (const list of ['sessions', 'locks'])
      expect(JSON.parse(await curl(`https://10.0.0.1:2281/v1/${list}`, '--user', 'app:secret'))).toMatchObject({ [list]: [] });
  }, 120_000);
});
