import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { firstStartFlags, readRestoreMember } from '@quorate/server/internal';
import { afterAll, describe, expect, test } from 'vitest';
import { etcdFlags } from '../../src/cli/etcd-config/flag-table.ts';
import { kvService } from '../../src/kv-service.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-etcd-settings-'));
afterAll(() => rmSync(folder, { recursive: true }));
const textOf = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');
const sample = textOf('../fixtures/etcd-sample.yml');

function resolve(argv: readonly string[], env: Record<string, string> = {}) {
  const { flags, problems, warnings } = firstStartFlags(kvService(), { argv, env });
  return { flags, problems: problems.map(({ code, text }) => `${code}: ${text}`).join('\n'), warnings: warnings.join('\n') };
}

function fileWith(content: string | Uint8Array): string {
  const path = join(folder, 'etcd.yml');
  writeFileSync(path, content);
  return path;
}

const fromFile = (content: string | Uint8Array, env: Record<string, string> = {}) =>
  resolve(['--config-file', fileWith(content)], env);

describe('the table', () => {
  test('has every flag of etcd', () => {
    const names = textOf('../fixtures/etcd-flags.txt').match(/^[a-z].*/gmu) ?? [];
    expect(names.length).toBeGreaterThan(140);
    expect(names.filter((name) => !etcdFlags.has(name))).toEqual([]);
  });

  test('honours exactly the flags that the store has', () => {
    const special = new Set(['logger', 'feature-gates', 'experimental-watch-progress-notify-interval']);
    for (const { name, handling } of etcdFlags.values()) {
      const isOurs = resolve([`--${name}=1`]).flags.given?.has(name);
      expect([name, isOurs]).toEqual([name, handling === 'honoured' && !special.has(name)]);
    }
  });

  test.each([
    ['wal-dir', '/fast/wal', ''],
    ['discovery-srv', 'example.org', ''],
    ['proxy', 'on', 'off'],
    ['enable-grpc-gateway', 'false', 'true'],
    ['bcrypt-cost', '12', '10'],
    ['experimental-corrupt-check-time', '10m', '0s'],
    ['feature-gates', 'InitialCorruptCheck=true,LeaseCheckpoint=true', 'InitialCorruptCheck=true,LeaseCheckpoint=false'],
    ['feature-gates', 'Unheard=true', ''],
    ['logger', 'syslog', 'zap'],
  ])('refuses %s=%s by name from every source, and accepts "%s"', (name, refused, harmless) => {
    const variable = `ETCD_${name.toUpperCase().replaceAll('-', '_')}`;
    const problemsOf = (value: string) =>
      [resolve([`--${name}=${value}`]), resolve([], { [variable]: value }), fromFile(`${name}: ${value}`)].map(
        ({ problems }) => problems,
      );
    expect(problemsOf(refused)).toEqual(
      [`--${name} `, variable, `${name} in ${join(folder, 'etcd.yml')} line 1`].map((text) => expect.stringContaining(text)),
    );
    expect(problemsOf(harmless)).toEqual(['', '', '']);
  });
});

describe('a template of flags', () => {
  test.each([
    ...`cert-file key-file trusted-ca-file peer-cert-file peer-cert-allowed-cn client-crl-file cipher-suites tls-max-version
      listen-metrics-urls host-whitelist auth-token auto-compaction-mode auto-compaction-retention metrics config-file
      wal-dir logger`
      .split(/\s+/u)
      .map((name) => `--${name}=`),
    '--snapshot-count=0',
    '--auth-token-ttl=0',
    '--watch-progress-notify-interval=0s',
    '--experimental-watch-progress-notify-interval=0',
  ])('may have %s, which is logged and leaves the default', async (word) => {
    const { flags, notes } = await readRestoreMember(kvService(), { argv: [word], env: {} });
    expect(flags).toEqual(resolve([]).flags);
    expect(notes).toEqual([expect.stringMatching(`^ignored: ${word.split('=')[0]}, because .* counts as not set$`)]);
  });

  test('may have a snapshot count of 0 in a variable or the file', () => {
    for (const found of [resolve([], { ETCD_SNAPSHOT_COUNT: '0' }), fromFile('snapshot-count: 0')])
      expect(found).toMatchObject({ flags: { snapshotCount: 10_000 }, problems: '' });
  });

  test.each([
    ['--client-cert-auth --trusted-ca-file=', /^E_TLS: .*Add .*--trusted-ca-file/u],
    ['--peer-client-cert-auth --peer-cert-file= --peer-key-file=', /^E_TLS: .*Add --peer-cert-file/u],
    ['--listen-client-urls=https://127.0.0.1:1 --cert-file= --key-file=', /^E_TLS: .*has no certificate/u],
    ['--listen-peer-urls=https://127.0.0.1:1 --peer-cert-file=', /^E_URL: /u],
    ['--trusted-ca-file=ca --trusted-ca-file=', /^E_FLAG_TWICE: /u],
    ['--client-cert-auth=', /^E_FLAG_VALUE: --client-cert-auth needs a value/u],
    ['--initial-cluster=', /^E_FLAG_VALUE: --initial-cluster needs a value/u],
    ['--initial-cluster-state=', /^E_FLAG_VALUE: --initial-cluster-state needs a value/u],
    ['--snapshot-count=', /^E_FLAG_VALUE: --snapshot-count needs a value/u],
    ['--protocol=', /^E_FLAG_VALUE: --protocol needs a value/u],
    ['--data-dir=', /^E_FLAG_VALUE: --data-dir needs a value/u],
    ['--max-txn-ops=0', /^E_FLAG_RANGE: /u],
    ['-initial-cluster-token -client-cert-auth', /^E_FLAG_VALUE: --initial-cluster-token needs a value/u],
    ['-nmae a', /^E_FLAG_UNKNOWN: unknown flag -nmae\. Did you mean --name\?$/u],
  ])('is refused with %s', (line, text) => {
    expect(resolve(line.split(' ')).problems).toMatch(text);
  });

  test.each(['ETCD_', 'QUORATE_'])('does not erase a %s variable with an empty value', (prefix) => {
    const { flags } = resolve(['--host-whitelist', ''], { [`${prefix}HOST_WHITELIST`]: 'proxy' });
    expect(flags).toMatchObject({ alwaysCheckHost: true, hostWhitelist: expect.arrayContaining(['proxy']) });
  });

  test('may have one dash', () => {
    const line = '-name a -quota-backend-bytes -1 -snapshot-count=7 -logger zap -enable-v2 -insecure -cert-file=';
    const found = resolve(line.split(' '));
    expect(found).toMatchObject({ flags: { name: 'a', snapshotCount: 7, logFormat: 'json', insecure: true }, problems: '' });
    expect(found.flags.extra.get('quota-backend-bytes')).toBe(-1);
  });
});

describe('variables', () => {
  test('flags win over QUORATE_ variables, those over the file, and that over ETCD_ variables', () => {
    const env = { ETCD_NAME: 'etcd', ETCD_SNAPSHOT_COUNT: '7' };
    const withFile = { ...env, ETCD_CONFIG_FILE: fileWith('name: file') };
    expect(resolve([], env).flags.name).toBe('etcd');
    expect(resolve([], withFile)).toMatchObject({
      flags: { name: 'file', snapshotCount: 7 },
      warnings: expect.stringContaining('ETCD_NAME is overridden'),
    });
    expect(resolve([], { ...withFile, QUORATE_NAME: 'ours' }).flags.name).toBe('ours');
    expect(resolve(['--name=flag', '--name', 'flag'], { ...withFile, QUORATE_NAME: 'ours' })).toMatchObject({
      flags: { name: 'flag' },
      problems: '',
    });
  });

  test('a variable that is not a flag of etcd only warns, even if it is one of ours', () => {
    const env = {
      ETCD_VERSION: '3.5.9',
      ETCD_SERVICE_HOST: '10.0.0.1',
      ETCD_PORT_2379_TCP: 'tcp://10.0.0.1:2379',
      ETCD_INSECURE: 'true',
      ETCD_PROTOCOL: 'https',
      ETCD_DATADIR: 'd',
      ETCD_TLS_ENABLED: 'no',
    };
    const { flags, problems, warnings } = resolve([], env);
    expect([flags, problems]).toEqual([resolve([]).flags, '']);
    for (const text of [...Object.keys(env), 'ETCD_DATA_DIR?', 'QUORATE_INSECURE?']) expect(warnings).toContain(text);
    expect(resolve([], { ALLOW_NONE_AUTHENTICATION: 'yes', ETCDCTL_PASSWORD: 'a', ETCD_ROOT_PASSWORD: '' }).problems).toBe('');
  });

  test.each([
    ['ETCD_ROOT_PASSWORD', 'hunter2'],
    ['ETCD_ROOT_PASSWORD_FILE', 'hunter2'],
    ['ETCD_CLIENT_CERT_AUTH_FILE', 'hunter2'],
    ['ETCD_PEER_CA_FILE', 'hunter2'],
    ['ETCD_CLIENT_CERTAUTH', 'true'],
    ['ALLOW_NONE_AUTHENTICATION', 'no'],
  ])('%s=%s asks for protection, and is refused without its value', (name, value) => {
    const { problems } = resolve([], { [name]: value });
    expect(problems).toMatch(new RegExp(`^E_UNSUPPORTED: ${name} asks for protection.*auth enable`, 'u'));
    expect(problems).not.toContain('hunter2');
  });

  test('only the command-line flag forces a new cluster', () => {
    const on = { ETCD_FORCE_NEW_CLUSTER: 'true' };
    for (const { problems } of [resolve([], on), fromFile('force-new-cluster: true'), fromFile('force-new-cluster: false', on)])
      expect(problems).toMatch(/^E_UNSUPPORTED: .* --force-new-cluster/u);
    expect(resolve([], { ETCD_FORCE_NEW_CLUSTER: 'false' })).toMatchObject({ flags: { forceNewCluster: false }, problems: '' });
  });

  test('a problem with a flag names the setting that it came from', () => {
    expect(resolve([], { ETCD_HEARTBEAT_INTERVAL: '900' }).problems).toContain(
      '--heartbeat-interval comes from ETCD_HEARTBEAT_INTERVAL',
    );
  });

  test.each([
    ['ETCD_NAME', '"n1"\r'],
    ['\uFEFFETCD_NAME', "'n1' "],
    ['export ETCD_NAME', 'n1'],
    ['ETCD_NAME ', ' n1'],
  ])('%j with %j is the name n1', (key, value) => {
    expect(resolve([], { [key]: value })).toMatchObject({ flags: { name: 'n1' }, problems: '' });
  });

  test.each([
    ['abc # the token', 'comment'],
    ['"abc" # the token', 'comment'],
    ['"abc', 'unmatched quote'],
    ['"\'abc\'"', 'quotes from the file that sets it'],
    ['“abc”', 'typographic quotes'],
    ['abc;', 'semicolon'],
    ['abc \\', 'line continuation'],
    [`$\{TOKEN}`, 'not expanded'],
    ['$(POD_NAME)', 'not expanded'],
    ['abc ETCD_NAME=n1', 'another variable'],
    ['abc\rNAME=n1', 'further lines'],
  ])('the free text %j is refused for its %s', (value, cause) => {
    for (const variable of ['ETCD_INITIAL_CLUSTER_TOKEN', 'ETCD_DATA_DIR', 'QUORATE_INITIAL_CLUSTER_TOKEN', 'QUORATE_DATA_DIR'])
      expect(resolve([], { [variable]: value }).problems).toMatch(new RegExp(`^E_FLAG_VALUE: ${variable} .*${cause}`, 'u'));
    const advised = resolve(['--data-dir', value], { ETCD_DATA_DIR: value, QUORATE_DATA_DIR: value });
    expect(advised).toMatchObject({ flags: { dataDir: value }, problems: '' });
  });

  test.each(['a#b', "it's", 'pa$$word', 'C:\\etcd\\', '/var/my data'])('the free text %j is taken as it is', (value) => {
    expect(resolve([], { ETCD_DATA_DIR: value })).toMatchObject({ flags: { dataDir: value }, problems: '' });
  });
});

describe('the file', () => {
  test.each([
    ['as it is', sample],
    ['with a byte-order mark and CRLF', `\uFEFF${sample.replaceAll('\n', '\r\n')}`],
    ['with comments and trailing spaces', sample.replaceAll('\n', '  # note \n')],
    ['between separators', `---\n${sample}---\n`],
  ])("etcd's sample is read %s", (_, content) => {
    const { flags, problems } = fromFile(content);
    expect(problems).toBe('');
    expect(flags).toMatchObject({
      dataDir: './default.quorate',
      initialClusterToken: 'etcd-cluster',
      listenPeerUrls: ['tcp://localhost:2380'],
      logFormat: 'json',
    });
    expect(flags.extra.get('auto-compaction-retention')).toBe('1');
  });

  test('values keep their meaning', () => {
    const { flags, problems } = fromFile(`
      name: &name 007
      initial-cluster-token: *name
      protocol: zab
      quota-backend-bytes: 8.589934592e+09
      experimental-watch-progress-notify-interval: 5000000000
      listen-client-urls: [http://127.0.0.1:1, "http://127.0.0.1:2"]
      socket-options: { reuse-port: true }`);
    expect(problems).toBe('');
    expect(flags).toMatchObject({
      name: '007',
      initialClusterToken: '007',
      protocol: 'zab',
      listenClientUrls: ['http://127.0.0.1:1', 'http://127.0.0.1:2'],
    });
    expect(Object.fromEntries(flags.extra)).toMatchObject({
      'quota-backend-bytes': 2 ** 33,
      'watch-progress-notify-interval': '5000ms',
    });
  });

  test.each([
    [Buffer.from('\uFEFFname: n1', 'utf16le'), 'is not UTF-8 text'],
    [Buffer.from('name: né', 'latin1'), 'is not UTF-8 text'],
    ['# nothing\n', 'has no settings'],
    ['ETCD_NAME=n1\n', 'not a YAML mapping'],
    ['client-transport-security:\n\tcert-file: a', 'line 2 is not valid YAML (Tabs'],
    ['name: a\nname: b', 'line 2 contradicts name in'],
    ['name: a\n---\nname: b', 'second YAML document'],
    ['name: “a”', 'typographic quotes'],
    ['name: { a: b }', 'must be a single value or a list'],
    ['client-transport-security:\n  client-cert-auht: true', 'Did you mean client-transport-security.client-cert-auth?'],
    ['client-transport-security:\n  allowed-cn: [a]', 'allowed-cn in'],
    ['peer-transport-security:\n\u00A0 cert-file: a', 'no-break space'],
    [
      'peer-transport-security:\n  client-cert-auth: true',
      '--peer-client-cert-auth comes from peer-transport-security.client-cert-auth in',
    ],
  ])('%j is refused: %s', (content, cause) => {
    expect(fromFile(content).problems).toContain(cause);
  });

  test('a path that is not a file is refused', () => {
    mkdirSync(join(folder, 'conf.d'));
    expect(resolve(['--config-file', join(folder, 'conf.d')]).problems).toContain('which is a directory');
    expect(resolve([], { ETCD_CONFIG_FILE: join(folder, 'none') }).problems).toMatch(/ETCD_CONFIG_FILE names .* does not exist/u);
  });
});
