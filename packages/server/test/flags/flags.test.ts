import { describe, expect, test } from 'vitest';
import { protocolNames, transportNames } from '../../src/bootstrap/load-parts.ts';
import { memberFlagTable } from '../../src/flags/member-flag-table.ts';
import { parseFlags, variableOf } from '../../src/cli/parse-flags.ts';
import { resolveFlags } from '../../src/flags/resolve-flags.ts';
import type { ResolvedFlags } from '../../src/flags/resolve-flags.ts';
import { registerService } from '../fixtures/register-service.ts';
import { flagsOf, resolve, three } from '../fixtures/flag-runs.ts';

describe('flags', () => {
  test('none at all: one member on loopback with its data here', () => {
    expect(flagsOf([])).toMatchObject({
      name: 'default',
      dataDir: './default.quorate',
      protocol: 'raft',
      transport: 'tcp',
      storage: 'file',
      listenClientUrls: ['http://127.0.0.1:7079'],
      advertiseClientUrls: ['http://127.0.0.1:7079'],
      listenPeerUrls: ['tcp://127.0.0.1:7080'],
      initialAdvertisePeerUrls: ['tcp://127.0.0.1:7080'],
      initialCluster: [{ name: 'default', peerUrls: ['tcp://127.0.0.1:7080'] }],
      heartbeatMs: 100,
      electionTimeoutMs: 1000,
      snapshotCount: 10_000,
      maxRequestBytes: 1_572_864,
      listenNativeUrls: [],
      insecure: false,
    });
  });

  test("etcd's spelling of peer URLs means the same", () => {
    const argv = ['--name=n1', '--listen-peer-urls=tcp://127.0.0.1:1001', three];
    expect(flagsOf(argv.map((flag) => flag.replaceAll('tcp:', 'http:')))).toEqual(flagsOf(argv));
  });

  test('with an equals sign, with a space, and by environment; the command line wins', () => {
    const env = { QUORATE_NAME: 'n9', QUORATE_DATA_DIR: '/data/x', QUORATE_BANNER_TEXT: 'hi', OTHER: 'x' };
    const flags = flagsOf(['--name', 'n1', '--heartbeat-interval=50', '--insecure'], env);
    expect(flags).toMatchObject({ name: 'n1', heartbeatMs: 50, dataDir: '/data/x', insecure: true });
    expect(flags.extra.get('banner-text')).toBe('hi');
    expect(variableOf('data-dir')).toBe('QUORATE_DATA_DIR');
  });

  test('the HTTP API of a service is checked like any other listener', () => {
    const defaults = { ...registerService.defaults, listenClientUrls: 'zk://127.0.0.1:1', listenApiUrls: 'http://127.0.0.1:2' };
    const withApi = memberFlagTable(defaults, { protocols: protocolNames, transports: transportNames });
    const read = (argv: readonly string[], env: Record<string, string> = {}): ResolvedFlags =>
      resolveFlags(parseFlags(withApi, { argv, env }), { table: withApi, extra: [], clientSchemes: ['zk'] });
    expect(read([]).flags).toMatchObject({ listenClientUrls: ['zk://127.0.0.1:1'], listenApiUrls: ['http://127.0.0.1:2'] });
    expect(read([], { QUORATE_LISTEN_API_URLS: 'http://[::1]:3' }).flags.listenApiUrls).toEqual(['http://[::1]:3']);
    const textsOf = (argv: readonly string[]): readonly string[] =>
      read(argv).problems.map(({ code, text }) => `${code}: ${text}`);
    expect(textsOf(['--listen-api-urls=http://10.1.1.1:3'])).toEqual([
      expect.stringMatching(/^E_INSECURE: http:\/\/10\.1\.1\.1:3/u),
    ]);
    expect(textsOf(['--listen-api-urls=zk://127.0.0.1:3'])).toEqual([expect.stringMatching(/^E_URL: .*\. Use http/u)]);
    expect(textsOf(['--listen-api-urls=http://127.0.0.1:7080'])).toEqual([
      expect.stringMatching(/^E_URL: --listen-peer-urls and --listen-api-urls both use/u),
    ]);
    expect(resolve(['--listen-api-urls=http://127.0.0.1:3']).problems).toMatchObject([{ code: 'E_FLAG_UNKNOWN' }]);
    expect(flagsOf([]).listenApiUrls).toEqual([]);
  });

  test('three members', () => {
    const flags = flagsOf(['--name', 'n2', '--listen-peer-urls', 'tcp://127.0.0.1:1002', three]);
    expect(flags.initialCluster.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
  });

  test('a member with several URLs is named for each', () => {
    const flags = flagsOf([
      '--name=n1',
      '--listen-peer-urls=tcp://127.0.0.1:1,tcp://127.0.0.1:2',
      '--initial-cluster=n1=tcp://127.0.0.1:1,n2=tcp://127.0.0.1:3,n1=tcp://127.0.0.1:2,n1=tcp://127.0.0.1:2',
    ]);
    expect(flags.initialCluster).toEqual([
      { name: 'n1', peerUrls: ['tcp://127.0.0.1:1', 'tcp://127.0.0.1:2'] },
      { name: 'n2', peerUrls: ['tcp://127.0.0.1:3'] },
    ]);
  });

  test.each([
    ['quotes', '"n1"', "'true'"],
    ['spaces', ' n1\t', ' 1 '],
    ['the end of a line from Windows', 'n1\r', 'yes\r'],
    ['capitals', 'n1', 'TRUE'],
  ])('values as environment files spell them: %s', (_what, name, insecure) => {
    const env = { QUORATE_NAME: name, QUORATE_INSECURE: insecure, QUORATE_PROTOCOL: '""', QUORATE_DATA_DIR: ' ' };
    expect(flagsOf([], env)).toMatchObject({ name: 'n1', insecure: true, protocol: 'raft', dataDir: './n1.quorate' });
  });

  test('the first variable of a file with a byte-order mark counts, and so do quotes within a value', () => {
    const env = { '\uFEFFQUORATE_NAME': 'n1', QUORATE_INITIAL_CLUSTER_TOKEN: '"a" "b"' };
    expect(flagsOf([], env)).toMatchObject({ name: 'n1', initialClusterToken: '"a" "b"' });
  });

  test('host names and origins of the HTTP listener', () => {
    const flags = flagsOf([
      '--cors=HTTPS://App.example/,capacitor://localhost',
      '--host-whitelist=lb.example',
      '--advertise-client-urls=http://n1.example:80',
    ]);
    expect(flags).toMatchObject({
      cors: ['https://app.example', 'capacitor://localhost'],
      hostWhitelist: ['lb.example', 'n1.example', '127.0.0.1'],
    });
    expect(flagsOf([])).toMatchObject({ cors: [], hostWhitelist: ['127.0.0.1'] });
    expect(flagsOf(['--cors=*']).cors).toEqual(['*']);
  });

  test('URLs are normalised', () => {
    const flags = flagsOf(['--listen-client-urls=http://LOCALHOST:80/,http://[0:0::1]:81']);
    expect(flags.listenClientUrls).toEqual(['http://localhost:80', 'http://[::1]:81']);
  });

  test('one listener may list both a host name and its address', () => {
    const urls = ['http://localhost:80', 'http://127.0.0.1:80'];
    expect(flagsOf([`--listen-client-urls=${urls.join(',')}`]).listenClientUrls).toEqual(urls);
  });

  test('an even number of members, foreign variables, memory and --insecure warn', () => {
    const args = ['--name=n1', '--storage=memory', '--insecure', '--listen-peer-urls=tcp://10.0.0.1:1001'];
    const cluster = '--initial-cluster=n1=tcp://10.0.0.1:1001,n2=tcp://10.0.0.2:1001';
    const { problems, warnings } = resolve([...args, cluster], { QUORATE_SERVICE_HOST: '10.1.2.3' });
    expect(problems).toEqual([]);
    expect(warnings).toEqual([
      'QUORATE_SERVICE_HOST is not a variable of Quorate and has no effect',
      'tcp://10.0.0.1:1001 is open to everyone who can reach it: no TLS (--insecure)',
      'a cluster of 2 members tolerates no more failures than one of 1; use an odd number',
      "--storage memory loses all data, including this member's votes, when the process ends",
    ]);
  });
});

test.each(['quorate', 'quorate-kv', 'quorate-lock', 'quorate-client', 'quorate-peer', 'quorate-api', 'quorate-db'])(
  'variables that Kubernetes sets for a service called %s are not taken for typos',
  (service) => {
    const port = ['', '_2379_TCP', '_2379_TCP_PROTO', '_2379_TCP_PORT', '_2379_TCP_ADDR'].map((end) => `PORT${end}`);
    const names = ['SERVICE_HOST', 'SERVICE_PORT', 'SERVICE_PORT_CLIENT', ...port];
    const env = Object.fromEntries(
      names.map((name) => [`${service.toUpperCase().replace('-', '_')}_${name}`, 'tcp://10.0.0.1:2379']),
    );
    const { problems, warnings, flags } = resolve([], env);
    expect({ problems, flags }).toEqual({ problems: [], flags: flagsOf([]) });
    expect(warnings).toHaveLength(names.length);
  },
);

test('short names that images and scripts use are not taken for typos either', () => {
  const env = { QUORATE_HOME: '/srv', QUORATE_HOST: 'a', QUORATE_USER: 'b', QUORATE_VERSION: '1' };
  expect(resolve([], env)).toMatchObject({ problems: [], flags: { name: 'default' } });
  expect(resolve([], { QUORATE_NAMES: 'n1' }).problems).toMatchObject([{ code: 'E_ENV_UNKNOWN' }]);
});
