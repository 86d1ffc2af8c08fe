import { expect, test } from 'vitest';
import { explainFetch, pinnedVersion, registryVariables } from '../pnpm.mjs';

test('reads the exact version out of the packageManager field', () => {
  expect(pinnedVersion('pnpm@12.32.0')).toBe('12.32.0');
  expect(pinnedVersion('pnpm@12.32.0+sha512.abc')).toBe('12.32.0');
});

test.each(['npm@11.0.0', 'pnpm@10', 'pnpm@^10.0.0', undefined])('refuses %s, which pins nothing', (field) => {
  expect(() => pinnedVersion(field)).toThrow('not an exact pnpm version');
});

test.each([
  ['npm error code EAI_AGAIN', 'cannot be reached'],
  ['npm error code ECONNREFUSED', 'cannot be reached'],
  ['npm error code SELF_SIGNED_CERT_IN_CHAIN', 'not trusted'],
  ['error sending request: client error (Connect): tcp connect error: Connection refused', 'cannot be reached'],
  ['ERR_PNPM_RESOLVING_NPM_RESOLVER_NETWORK_ERROR: invalid peer certificate: UnknownIssuer', 'not trusted'],
  ['npm error code ENOSPC', 'disk is full'],
  ['something else', 'output above'],
])('turns "%s" into what to do', (output, words) => {
  expect(explainFetch(output)).toContain(words);
});

test("gives pnpm the registry and the proxy of npm's variables, unless it has its own", () => {
  const ofNpm = {
    NPM_CONFIG_REGISTRY: 'https://npm.example',
    npm_config_https_proxy: 'http://proxy.example',
    npm_config_noproxy: '',
  };
  const proxy = { pnpm_config_https_proxy: 'http://proxy.example' };
  expect(registryVariables(ofNpm)).toEqual({ ...proxy, pnpm_config_registry: 'https://npm.example' });
  expect(registryVariables({ ...ofNpm, PNPM_CONFIG_REGISTRY: 'https://other.example' })).toEqual(proxy);
});
