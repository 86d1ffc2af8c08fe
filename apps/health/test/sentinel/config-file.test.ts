import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readSentinelConfig, type SentinelConfig } from '../../src/sentinel/config-file.ts';

const directory = mkdtempSync(join(tmpdir(), 'quorate-sentinel-'));
const path = join(directory, 'sentinel.conf');
afterAll(() => rmSync(directory, { recursive: true }));

const flags = {
  listenClientUrls: ['redis://0.0.0.0:26379'],
  advertiseClientUrls: ['redis://a.example:6000'],
  clientTls: undefined,
};
const monitor = 'sentinel monitor cache 10.0.0.1 6379 2';

function read(...lines: string[]): SentinelConfig {
  writeFileSync(path, lines.join('\n'));
  return readSentinelConfig(path, flags);
}

test('a file that Sentinel has rewritten is read, also with settings above their group', () => {
  const config = read(
    "\uFEFF  # it's a comment\r",
    'user default on sanitize-payload #f9d43342ebf40d30 ~* &* +@all',
    'Sentinel Down-After-Milliseconds cache 2000',
    String.raw`sentinel auth-pass cache "p \xc3\xa4\"ss#"`,
    monitor,
    "sentinel monitor 'Other' ::1 6380 1",
    'requirepass "a secret"',
    'dir "/var/lib/redis"',
    'sentinel myid 142788f9de2da4760b246a4cfe6792033c04f82f',
    'sentinel config-epoch cache 4',
    'sentinel known-replica cache 10.0.0.2 6379',
    'sentinel known-slave cache redis-3 6379',
    'sentinel known-sentinel cache 10.0.0.9 26379 a323ef080811111323d53004f70e28ec999ac8c1',
  );
  expect(config).toMatchObject({ errors: [], warnings: [], password: 'a secret' });
  expect([...config.seeds.values()]).toEqual([
    {
      name: 'cache',
      primary: { host: '10.0.0.1', port: 6379 },
      settings: { quorum: 2, downAfterMs: 2000, authPass: 'p ä"ss#' },
      replicas: [
        { host: '10.0.0.2', port: 6379 },
        { host: 'redis-3', port: 6379 },
      ],
    },
    { name: 'Other', primary: { host: '::1', port: 6380 }, settings: { quorum: 1 }, replicas: [] },
  ]);
});

test.each([
  ['sentinel notification-script cache /hunter2', 'runs a script'],
  ['sentinel client-reconfig-script cache /hunter2', 'runs a script'],
  ['sentinel rename-command cache CONFIG hunter2', 'renames a command'],
  ['rename-command CONFIG hunter2', 'renames a command'],
  ['aclfile hunter2', 'configures users'],
  ['user admin on >hunter2', 'configures users'],
  ['user default off', 'configures users'],
  ['user default on >hunter2', 'read only from requirepass'],
  ['include hunter2', 'includes another file'],
  ['requirepass "hunter2', 'unbalanced quote'],
  ['requirepass=hunter2', 'does not begin with the name of an option'],
  ['requirepass\u00A0hunter2', 'does not begin with the name of an option'],
  ['requirepass my hunter2', 'must have the form "requirepass PASSWORD"'],
  ['sentinel auth-pass hunter2 cache', 'has no "sentinel monitor" line'],
  ['sentinel failover-timeout cache hunter2', 'failover-timeout must be a whole number'],
  ['sentinel monitor other 10.0.0.1 65536 2', 'a port from 1 to 65535'],
  ['sentinel monitor other 10.0.0.1 6379 2 # two', 'give a comment its own line'],
  ['sentinel announce-hostnames hunter2', 'yes|no'],
  ['sentinel master-reboot-down-after-period cache hunter2', 'whole number'],
  [monitor, 'repeats the name'],
  ['requirepas hunter2', 'unknown option'],
  ['require-pass hunter2', 'unknown option'],
  ['sentinel requirepass hunter2', 'unknown option'],
  ['sentinel down-after-miliseconds cache 1', 'unknown option'],
  ['tls-prot 26379', 'unknown option'],
  ['user default on nopass -@admin', 'configures users'],
  ['user default reset on nopass +ping', 'configures users'],
  ['bind 127.0.0.1 -::1', 'Use its addresses'],
  ['protected-mode yes', 'Add requirepass'],
  ['port 0', 'Take the redis URLs out'],
  ['tls-port 26379', 'Add a rediss URL'],
  ['tls-auth-clients yes', '--trusted-ca-file'],
  ['tls-replication yes', '--redis-tls'],
  ['tls-protocols "TLSv1.3"', '--tls-min-version'],
  ['tls-ciphersuites TLS_AES_256_GCM_SHA384', '--cipher-suites'],
])('%s is refused by its line, which is not quoted', (line, error) => {
  const { errors } = read(monitor, '', line);
  expect(errors).toEqual([expect.stringContaining(error)]);
  expect(errors[0]).toContain(`line 3 of --sentinel-config ${path} `);
  expect(errors[0]).not.toContain('hunter2');
});

test('announce-hostnames and master-reboot-down-after-period are read', () => {
  const config = read(monitor, 'sentinel announce-hostnames NO', 'SENTINEL master-reboot-down-after-period cache 700');
  expect([config.announcesIps, config.seeds.get('cache')?.settings]).toEqual([true, { quorum: 2, rebootDownAfterMs: 700 }]);
});

test('an invalid line is not blamed on the valid lines of its group', () => {
  const { errors } = read('sentinel monitor cache 10.0.0.1 6379 0', 'sentinel parallel-syncs cache 2');
  expect(errors).toEqual([expect.stringMatching(/^line 1 /u)]);
});

test('lines that ask for protection pass if the flags give it', () => {
  const lines = 'port 0|tls-port 26379|bind 10.0.0.5|protected-mode yes|requirepass a|tls-replication yes|tls-protocols TLSv1.3';
  writeFileSync(path, `${lines.replaceAll('|', '\n')}\ntls-ciphers a`);
  const clientTls = { minVersion: 'TLSv1.3', cipherSuites: ['a'] } as const;
  const secure = { ...flags, listenClientUrls: ['rediss://10.0.0.5:26379'], extra: new Map([['redis-tls', true]]) };
  expect(readSentinelConfig(path, { ...secure, clientTls: { ...clientTls, trustedCaFile: 'ca' } }).errors).toEqual([]);
  expect(readSentinelConfig(path, { ...secure, clientTls }).errors).toEqual([
    expect.stringMatching(/^line 2 .*--trusted-ca-file/u),
  ]);
});

test('the options of the file that Redis ships pass', () => {
  const lines = `protected-mode no|port 26379|daemonize yes|pidfile /run/sentinel.pid|loglevel notice|logfile /var/log/s.log|dir /tmp
    acllog-max-len 128|sentinel deny-scripts-reconfig yes|SENTINEL resolve-hostnames no|supervised systemd|syslog-enabled no`;
  expect(read(monitor, ...lines.split('|')).errors).toEqual([]);
});

test('a missing or empty file is refused', () => {
  for (const line of ['', '# requirepass hunter2', 'requirepass ""'])
    expect(read(line).errors).toEqual([expect.stringContaining('has neither')]);
  expect(readSentinelConfig(`${path}.old`, flags).errors).toEqual([`--sentinel-config ${path}.old does not exist.`]);
});

test.each([
  ['port 26379', 'port 26380', '--listen-client-urls'],
  ['bind * -::*', 'bind * ::1', '--listen-client-urls'],
  ['sentinel announce-ip a.example', 'sentinel announce-ip b.example', '--advertise-client-urls'],
  ['sentinel announce-port 6000', 'sentinel announce-port 26379', '--advertise-client-urls'],
  ['logfile ""', 'tls-key-file-pass hunter2', '--key-file'],
  ['user default on nopass +@all', 'tls-dh-params-file a', '--key-file'],
  ['daemonize no', 'maxclients 10', 'no such option'],
  ['tls-replication no', 'masterauth hunter2', 'no such option'],
  ['sentinel deny-scripts-reconfig yes', 'sentinel sentinel-pass hunter2', 'peer TLS'],
  ['sentinel announce-hostnames yes', 'sentinel resolve-hostnames no', 'always resolved'],
])('%s passes, and %s gets a warning', (agreeing, differing, warning) => {
  const config = read(agreeing, differing, monitor);
  expect(config).toMatchObject({ errors: [], warnings: [expect.stringMatching(`^line 2 .*${warning}`)] });
  expect(config.warnings[0]).not.toContain('hunter2');
});
