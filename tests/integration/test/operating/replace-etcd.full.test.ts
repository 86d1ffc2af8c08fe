import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createAuthority, etcdctl, freePorts } from '@quorate/processes';
import { expect, onTestFinished, test } from 'vitest';

const kv = new URL('../../../../apps/kv/', import.meta.url);
const waitOptions = { timeout: 30_000 };
const slow = { timeout: 90_000 };
const wordsOf = (line: string): string[] => line.match(/\S+/gu) ?? [];

/** A working directory in which a test runs `quorate-kv`. */
function machine() {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-replace-'));
  const stops: (() => Promise<unknown>)[] = [];
  onTestFinished(async () => {
    await Promise.all(stops.map((stop) => stop()));
    rmSync(cwd, { recursive: true });
  });
  const run = (line: string, env: Record<string, string> = {}) => {
    const child = spawn(process.execPath, [fileURLToPath(new URL('bin/quorate-kv.mjs', kv)), ...wordsOf(line)], { cwd, env });
    let log = '';
    child.stderr.on('data', (chunk: Buffer) => (log += String(chunk)));
    const ended = once(child, 'close').then(() => `exit ${child.exitCode}: ${log}`);
    const stop = () => (child.kill('SIGKILL'), ended);
    stops.push(stop);
    return { ready: once(child.stdout, 'data').then(() => 'ready'), ended, stop, log: () => log };
  };
  const serve = async (...how: Parameters<typeof run>) => {
    const member = run(...how);
    expect(await Promise.race([member.ready, member.ended])).toBe('ready');
    return member;
  };
  return { cwd, run, serve };
}

async function post(url: string, path: string, body: object): Promise<string> {
  const response = await fetch(`${url}/v3/${path}`, { method: 'POST', body: JSON.stringify(body) });
  return response.text();
}

const put = (url: string) =>
  expect.poll(() => post(url, 'kv/put', { key: 'YQ==', value: 'MQ==' }), waitOptions).toContain('revision');
const expectKey = (url: string) =>
  expect.poll(() => post(url, 'kv/range', { key: 'YQ==' }), waitOptions).toContain('"value":"MQ=="');

async function addresses() {
  const [client, peer] = await freePorts(2);
  return { url: `http://127.0.0.1:${client}`, peerUrl: `http://127.0.0.1:${peer}` };
}

test("etcd's sample file starts a cluster, and the log names what is ignored", slow, async () => {
  const { cwd, serve } = machine();
  const [client, peer] = await freePorts(2);
  const sample = readFileSync(new URL('test/fixtures/etcd-sample.yml', kv), 'utf8');
  writeFileSync(
    join(cwd, 'etcd.yml'),
    sample.replaceAll(/:23(?:79|80)/gu, (port) => `:${port === ':2379' ? client : peer}`),
  );
  const member = await serve('--config-file etcd.yml');
  await put(`http://127.0.0.1:${client}`);
  expect(member.log()).toMatch(/^\{.*"message":"ignored: enable-pprof in etcd.yml line \d+/mu);
});

test("kubeadm's flags bootstrap a cluster and add a learner, and https is listed as given", slow, async () => {
  const { cwd, run, serve } = machine();
  const issue = createAuthority(cwd, 'ca');
  const ports = await freePorts(7);
  const urlOf = (n: number, offset: number) => `https://127.0.0.1:${ports[3 * n + offset]}`;
  const [first, second, spare] = [urlOf(0, 1), urlOf(1, 1), urlOf(2, 0)];
  const flagsOf = (n: number, more: string) => {
    const { certFile, keyFile, trustedCaFile } = issue(`cp${n}`);
    const tls = ['', 'peer-'].map(
      (side) =>
        `--${side}cert-file=${certFile} --${side}key-file=${keyFile} --${side}trusted-ca-file=${trustedCaFile} --${side}client-cert-auth=true`,
    );
    return `--name=cp${n} --listen-client-urls=${urlOf(n, 0)} --advertise-client-urls=${urlOf(n, 0)} --listen-peer-urls=${urlOf(n, 1)}
      --initial-advertise-peer-urls=${urlOf(n, 1)} --listen-metrics-urls=${urlOf(n, 2).replace('https', 'http')} --snapshot-count=10000
      ${tls.join(' ')} ${more}`;
  };
  const older = '--experimental-initial-corrupt-check=true --experimental-watch-progress-notify-interval=5s';
  const newer = '--feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s';
  const admin = issue('admin');
  const runEtcdctl = async (command: string, n = 0) => {
    const tls = `--cacert=${admin.trustedCaFile} --cert=${admin.certFile} --key=${admin.keyFile}`;
    const { stdout, stderr } = await etcdctl(wordsOf(`${tls} ${command}`), { endpoints: [urlOf(n, 0)] });
    return stdout + stderr;
  };
  const rows = async (n = 0) =>
    (await runEtcdctl('member list', n))
      .trim()
      .split('\n')
      .map((row) => row.split(', '));
  const listed = async (n = 0) => new Set((await rows(n)).map((row) => row[3]));
  const idOf = async (url: string) => (await rows()).find((row) => row[3] === url)?.[0];

  const founding = flagsOf(0, `--initial-cluster=cp0=${first} ${older}`);
  const founder = await serve(`${founding} --data-dir=cp0`);
  await expect.poll(() => runEtcdctl('put a 1'), waitOptions).toContain('OK');
  expect(await listed()).toEqual(new Set([first]));
  expect(await runEtcdctl(`member add cp1 --learner --peer-urls=${second}`)).toContain(`cp1=${second}`);
  const joiner = await serve(
    flagsOf(1, `--data-dir=cp1 --initial-cluster=cp0=${first},cp1=${second} --initial-cluster-state=existing ${newer}`),
  );
  await expect.poll(async () => runEtcdctl(`member promote ${await idOf(second)}`), waitOptions).toContain('promoted');

  // Each URL keeps the scheme that it was given with. A refused change leaves the scheme alone, and an update replaces it.
  const plain = spare.replace('https', 'http');
  expect(await runEtcdctl(`member add x --learner --peer-urls=${second.replace('https', 'http')}`)).toContain('already exists');
  await expect.poll(() => runEtcdctl(`member add cp2 --learner --peer-urls=${plain}`), waitOptions).toContain('added');
  expect(await listed()).toEqual(new Set([first, second, plain]));
  expect(await runEtcdctl(`member update ${await idOf(plain)} --peer-urls=${spare}`)).toContain('updated');
  await founder.stop();
  const restarted = await serve(`${founding} --data-dir=cp0`);
  for (const n of [0, 1]) await expect.poll(() => listed(n), waitOptions).toEqual(new Set([first, second, spare]));
  await expect
    .poll(async () => runEtcdctl(`member update ${await idOf(spare)} --peer-urls=${plain}`), waitOptions)
    .toContain('updated');
  expect(await listed()).toEqual(new Set([first, second, plain]));

  expect(await runEtcdctl(`snapshot save ${join(cwd, 'backup')}`)).toContain('saved');
  await Promise.all([restarted.stop(), joiner.stop()]);
  expect(await run(`restore backup ${founding}`, { ETCD_DATA_DIR: 'restored' }).ended).toMatch(/^exit 0/u);
  await serve(founding, { ETCD_DATA_DIR: 'restored' });
  await expect.poll(() => runEtcdctl('get a'), waitOptions).toBe('a\n1\n');
  expect(await listed()).toEqual(new Set([first]));
});

test("a chart's variables start three members that take a request of 10 MiB and a wide txn", slow, async () => {
  const { cwd, serve } = machine();
  const members = [await addresses(), await addresses(), await addresses()];
  const variablesOf = ({ url, peerUrl }: (typeof members)[number], n: number) => ({
    ETCD_NAME: `etcd-${n}`,
    ETCD_DATA_DIR: `"data-${n}"`,
    ETCD_LISTEN_CLIENT_URLS: url,
    ETCD_ADVERTISE_CLIENT_URLS: url,
    ETCD_LISTEN_PEER_URLS: peerUrl,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: peerUrl,
    ETCD_INITIAL_CLUSTER: members.map((member, i) => `etcd-${i}=${member.peerUrl}`).join(),
    ETCD_INITIAL_CLUSTER_TOKEN: 'etcd-cluster-k8s',
    ETCD_INITIAL_CLUSTER_STATE: 'new',
    ETCD_AUTO_TLS: 'false',
    ETCD_TRUSTED_CA_FILE: '',
    ETCD_ON_K8S: 'yes',
    ETCD_PORT: 'tcp://10.0.0.1:2379',
    ETCD_LOG_LEVEL: 'warn',
    ETCD_LOG_OUTPUTS: `${n}.log`,
    ETCD_METRICS: n === 0 ? 'basic' : 'extensive',
    ETCD_MAX_REQUEST_BYTES: '10485760',
    ETCD_MAX_TXN_OPS: '1024',
  });
  const started = await Promise.all(members.map((member, n) => serve('', variablesOf(member, n))));
  const [one = '', two = '', three = ''] = members.map(({ url }) => url);
  await put(one);
  const valueOf = (bytes: number) => Buffer.alloc(bytes, 'x').toString('base64');
  const value = valueOf(10_485_000);
  for (const url of [one, two])
    await expect.poll(() => post(url, 'kv/put', { key: 'Yg==', value }), waitOptions).toContain('revision');
  expect(await post(one, 'kv/put', { key: 'Yg==', value: valueOf(10_486_000) })).toContain('request is too large');
  const txn = (count: number) =>
    post(one, 'kv/txn', { success: Array.from({ length: count }, (_, i) => ({ request_put: { key: btoa(`k${i}`) } })) });
  await expect.poll(() => txn(1024), waitOptions).toContain('"succeeded":true');
  expect(await txn(1025)).toContain('too many operations');

  const hasHistogram = async (url: string) =>
    (await (await fetch(`${url}/metrics`)).text()).includes('grpc_server_handling_seconds');
  expect([await hasHistogram(one), await hasHistogram(two)]).toEqual([false, true]);
  const log = readFileSync(join(cwd, '0.log'), 'utf8');
  expect(log).toMatch(/warn {2}ETCD_ON_K8S matches no etcd flag/u);
  expect(log + started[0]?.log()).not.toContain('Z info');

  await started[2]?.stop();
  await Promise.all(members.slice(2).map((member) => serve('', variablesOf(member, 2))));
  await expect.poll(async () => (await post(three, 'kv/range', { key: 'Yg==' })).includes(value), waitOptions).toBe(true);
});

test('a member that ignored ETCD_ variables does not silently move to another directory', slow, async () => {
  const { cwd, run, serve } = machine();
  const { url, peerUrl } = await addresses();
  const flags = `--listen-client-urls ${url} --listen-peer-urls ${peerUrl}`;
  const before = await serve(flags);
  await put(url);
  await before.stop();
  writeFileSync(join(cwd, 'etcd.yml'), 'data-dir: other');
  for (const env of [{ ETCD_DATA_DIR: 'other' }, { ETCD_NAME: 'other' }, { ETCD_CONFIG_FILE: 'etcd.yml' }])
    expect(await run(flags, env).ended).toMatch(/^exit 78: E_DATA_DIR: .* Give --data-dir .\/default.quorate to keep using it/u);
  expect(existsSync(join(cwd, 'other'))).toBe(false);
  for (const [more, directory] of [
    ['--data-dir ./default.quorate', 'other'],
    ['', join(cwd, 'default.quorate')],
  ] as const) {
    const member = await serve(`${flags} ${more}`, { ETCD_DATA_DIR: directory });
    await expectKey(url);
    await member.stop();
  }
});

test("a member does not start empty beside etcd's default directory", slow, async () => {
  const { cwd, run } = machine();
  mkdirSync(join(cwd, 'n1.etcd/member/wal'), { recursive: true });
  expect(await run('', { ETCD_NAME: 'n1' }).ended).toMatch(/^exit 78: E_DATA_DIR: .\/n1.etcd holds etcd's data.*migrate/u);
  expect(await run('--name n1').ended).toMatch(/^exit 78: E_DATA_DIR: .\/n1.etcd holds etcd's data/u);
});
