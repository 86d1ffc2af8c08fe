import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, startCluster } from '@quorate/processes';
import { expect, onTestFinished } from 'vitest';
import { pathOf, scratch } from '../deploy/deploy-files.ts';
import { createHosts, start } from './hosts.ts';

const programOf = (name: string): string[] => [process.execPath, pathOf(`apps/${name}/bin/quorate-${name}.mjs`)];
export const urls = (scheme: string, port: number): string => [1, 2, 3].map((n) => `${scheme}://10.0.0.${n}:${port}`).join();
export const tls = ['--cacert', 'client-ca.crt', '--cert', 'client-app.crt', '--key', 'client-app.key'];
export const login = ['--user', 'app', '--password-file', 'password'];
export const briefly = ['--warm-up=0', '--seconds=1', '--in-flight=4', '--keys=20'];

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
      `--cert-file=${certFile}`,
      `--key-file=${keyFile}`,
      `--trusted-ca-file=${trustedCaFile}`,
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

export const flawless = { code: 0, output: expect.stringMatching(/^Operations [1-9].* succeeded, 0 failed/mu) as string };
export const refused = (reason: RegExp) => ({ code: 69, output: expect.stringMatching(reason) as string });

/** A store on three hosts, with a key that has two versions, and the user `app`, who may use only the bench's prefix. */
export async function securedStore() {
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

  return { on, bench, resultIn, etcdctl };
}

/** A lock service on three hosts, which admits only the user `app`. */
export const securedLockService = () =>
  cluster('lock', (address) => [`--listen-api-urls=https://${address}:2281`, '--require-sasl', '--sasl-users-file=users.json']);

/** A store of one member on loopback. */
export async function store(...extraFlags: string[]) {
  const cluster = await startCluster({ program: pathOf('apps/kv/bin/quorate-kv.mjs'), size: 1, native: true, extraFlags });
  onTestFinished(() => cluster.close());
  await cluster.untilHealthy();
  const [connection] = cluster.connections;
  if (connection === undefined) throw new Error('the cluster has no member');
  const keys = async (): Promise<number> => (await connection.getPrefix('/', { serializable: false, timeoutMs: 5000 })).kvs.size;
  return { cluster, connection, keys };
}

export const load = (endpoints: readonly string[], ...flags: string[]) =>
  start([
    process.execPath,
    pathOf('apps/bench/bin/quorate-bench.mjs'),
    'run',
    `--endpoints=${endpoints.join()}`,
    '--warm-up=0',
    ...flags,
  ]);
