import { expect, test } from 'vitest';
import type { ServiceDefaults } from '../../src/service/index.ts';
import { firstStartFlags } from '../../src/flags/first-start-flags.ts';

const defaults: ServiceDefaults = {
  listenClientUrls: 'http://127.0.0.1:8500',
  listenPeerUrls: 'tcp://127.0.0.1:8300',
  clientSchemes: ['http', 'dns', 'redis', 'rediss'],
  readOnlySchemes: ['dns'],
  nativeClients: false,
};
const resolve = (flag: string) => firstStartFlags({ defaults }, { argv: [flag], env: {} });

test('beyond loopback a read-only scheme gives a warning, and others need --insecure', () => {
  expect(resolve('--listen-client-urls=dns://127.0.0.1:8600')).toMatchObject({ problems: [], warnings: [] });
  expect(resolve('--listen-client-urls=dns://10.0.0.1:8600,redis://10.0.0.1:26379')).toMatchObject({
    problems: [{ code: 'E_INSECURE', text: expect.stringMatching(/^redis:/u) }],
    warnings: [expect.stringMatching(/^dns:.* answers everyone/u)],
  });
});

test('with a flag for signing keys, client URLs beyond loopback need keys or --insecure, and peer URLs still need TLS', () => {
  const service = {
    defaults: { ...defaults, signingKeysFlag: 'keys' },
    extraFlags: [{ name: 'keys', kind: 'text', default: '', help: '' } as const],
  };
  const withFlags = (...more: string[]) =>
    firstStartFlags(service, { argv: ['--listen-client-urls=http://10.0.0.1:8500', ...more], env: {} });
  expect(withFlags().problems).toMatchObject([{ code: 'E_INSECURE', text: expect.stringContaining('Set --keys') }]);
  expect(withFlags('--insecure')).toMatchObject({ problems: [], warnings: [expect.stringContaining('open to everyone')] });
  expect(withFlags('--keys=file')).toMatchObject({ problems: [], warnings: [expect.stringContaining('has no TLS')] });
  expect(withFlags('--keys=file', '--listen-peer-urls=tcp://10.0.0.1:8300').problems).toMatchObject([
    { code: 'E_INSECURE', text: expect.stringMatching(/^tcp:/u) },
  ]);
});

test('rediss needs a certificate', () => {
  expect(resolve('--listen-client-urls=rediss://127.0.0.1:26379').problems).toMatchObject([{ code: 'E_TLS' }]);
});

test('a service without native clients has no flag for them', () => {
  const { flags, problems } = resolve('--listen-native-urls=tcp://127.0.0.1:2378');
  expect([flags.listenNativeUrls, problems]).toMatchObject([[], [{ exit: 64 }]]);
});
