import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { protocolNames, transportNames } from '../../src/bootstrap/load-parts.ts';
import { memberFlagTable } from '../../src/flags/member-flag-table.ts';
import { parseFlags } from '../../src/cli/parse-flags.ts';
import { resolveFlags } from '../../src/flags/resolve-flags.ts';
import { registerService } from '../fixtures/register-service.ts';

// Each test provokes E_TLS, follows the error's advice, and checks that the flags are then accepted.

const cwd = mkdtempSync(join(tmpdir(), 'quorate-advice-'));
afterAll(() => rmSync(cwd, { recursive: true }));
const selfSigned = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=n1 -keyout key -out cert';
execFileSync('openssl', selfSigned.split(' '), { cwd, stdio: 'pipe' });
const table = memberFlagTable(registerService.defaults, { protocols: protocolNames, transports: transportNames });

function problemsOf(flags: readonly string[]) {
  const given = parseFlags(table, { argv: flags.map((flag) => `--${flag}`), env: {} });
  return resolveFlags(given, { table, extra: [], clientSchemes: ['http', 'https'] }).problems;
}

const cert = `cert-file=${cwd}/cert`;
const key = `key-file=${cwd}/key`;
const ca = `trusted-ca-file=${cwd}/cert`;
const https = 'listen-client-urls=https://127.0.0.1:1';
const client = [https, cert, key];
const peer = [cert, key, ca].map((flag) => `peer-${flag}`);
const suite = 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256';
const rc4 = 'TLS_RSA_WITH_RC4_128_SHA';
const curve = ['peer-curve-key-file=own.key', 'peer-curve-trusted-keys-file=members.keys'];

test.each([
  ['Set --cert-file and --key-file.', [https], client],
  ['Use an https URL for clients', [cert, key], client],
  ['Add --key-file', [https, cert], client],
  ['Add --trusted-ca-file', [...client, 'client-cert-auth'], [...client, 'client-cert-auth', ca]],
  ['Add --peer-trusted-ca-file', peer.slice(0, 2), peer],
  ['Remove it, and set --cert-file and --key-file instead', [https, 'auto-tls'], client],
  ['Remove it, and set --peer-cert-file and --peer-key-file and --peer-trusted-ca-file instead', ['peer-auto-tls'], peer],
  ['Use --transport tcp', [...peer, 'transport=zeromq'], [...peer, 'transport=tcp']],
  ['--peer-crl-file cannot be honoured', [...curve, 'transport=zeromq', 'peer-crl-file=crl'], [...curve, 'transport=zeromq']],
  ['--peer-cert-allowed-cn is not enough for TLS', ['peer-cert-allowed-cn=n1'], [...peer, 'peer-cert-allowed-cn=n1,n2']],
  ['Add --trusted-ca-file', [...client, 'client-cert-allowed-hostname=app'], [...client, ca, 'client-cert-allowed-hostname=app']],
  ['without a port', [...peer, 'peer-cert-allowed-hostname=n1:2380'], [...peer, 'peer-cert-allowed-hostname=n1,::1']],
  [
    '--peer-cert-allowed-cn and --peer-cert-allowed-hostname cannot be used together',
    [...peer, 'peer-cert-allowed-cn=n1', 'peer-cert-allowed-hostname=n1'],
    [...peer, 'peer-cert-allowed-cn=n1'],
  ],
  [
    '--peer-client-cert-file and --peer-client-key-file must be set together',
    [...peer, `peer-client-${cert}`],
    [...peer, `peer-client-${cert}`, `peer-client-${key}`],
  ],
  [
    '--client-cert-file and --client-key-file must be set together',
    [...client, `client-${key}`],
    [...client, `client-${cert}`, `client-${key}`],
  ],
  ['not a complete revocation list', [...peer, `peer-crl-file=${cwd}/cert`], peer],
  [`its IANA name, ${suite}`, [...client, 'cipher-suites=ECDHE-ECDSA-AES128-GCM-SHA256'], [...client, `cipher-suites=${suite}`]],
  ['no usable suite', [`cipher-suites=${rc4}`], [...client, `cipher-suites=${rc4},${suite}`]],
  ['--cipher-suites cannot be honoured. Set --cert-file', [`cipher-suites=${suite}`], [...client, `cipher-suites=${suite}`]],
  ['--tls-min-version cannot be honoured', ['tls-min-version=TLS1.3'], []],
  [
    'but --tls-min-version rules out',
    [`cipher-suites=${suite}`, 'tls-min-version=TLS1.3'],
    [...client, 'tls-min-version=TLS1.3'],
  ],
  [
    '--tls-min-version must not be higher than --tls-max-version',
    ['tls-min-version=TLS1.3', 'tls-max-version=TLS1.2'],
    ['tls-max-version=TLS1.2'],
  ],
  [
    'must be one of TLS1.2, TLS1.3',
    ['tls-min-version=TLS1.1'],
    ['tls-min-version=TLS1.2', 'auto-tls=false', 'peer-auto-tls=false'],
  ],
  ['use --peer-curve-key-file', [...peer, 'transport=zeromq'], [...curve, 'transport=zeromq']],
])('%s', (advice, wrong, right) => {
  expect(JSON.stringify(problemsOf(wrong))).toContain(advice);
  expect(problemsOf(right)).toEqual([]);
});

test('a key of 1,024 bits is told to be longer, and then accepted', () => {
  const withBits = (bits: number): string[] => {
    const request = `req -x509 -newkey rsa:${bits} -nodes -subj /CN=n1 -keyout rsa-key -out rsa-cert`;
    execFileSync('openssl', request.split(' '), { cwd, stdio: 'pipe' });
    return problemsOf([https, `cert-file=${cwd}/rsa-cert`, `key-file=${cwd}/rsa-key`]).map(({ text }) => text);
  };
  expect(withBits(1024)).toEqual([expect.stringMatching(/too weak .+ RSA with at least 2,048 bits/u)]);
  expect(withBits(2048)).toEqual([]);
});
