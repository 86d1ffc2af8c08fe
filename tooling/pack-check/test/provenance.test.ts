import { expect, onTestFinished, test, vi } from 'vitest';
import { provenanceFlags, publicRegistry } from '../provenance.mjs';

const npm = 'https://public.example/';
const github = { GITHUB_ACTIONS: 'true', ACTIONS_ID_TOKEN_REQUEST_URL: 'set' };

test.each([
  ['GitHub Actions', npm, github, ['--provenance=true']],
  ['GitLab CI', npm, { GITLAB_CI: 'true', SIGSTORE_ID_TOKEN: 'set' }, ['--provenance=true']],
  ['a job without an identity token', npm, { GITHUB_ACTIONS: 'true' }, ['--provenance=false']],
  ['a workstation', npm, {}, ['--provenance=false']],
  ['a private registry', 'https://npm.example/', github, ['--provenance=false']],
  ["npm's own setting", npm, { ...github, NPM_CONFIG_PROVENANCE: 'false' }, []],
])('provenance with %s', (_, registry, env, flags) => {
  expect(provenanceFlags(registry, npm, env)).toEqual(flags);
});

test('a private registry in the settings is not taken for the public one', async () => {
  vi.stubEnv('npm_config_registry', 'https://npm.example/');
  onTestFinished(() => void vi.unstubAllEnvs());
  const registry = await publicRegistry();
  expect(registry).toMatch(/^https:\/\/\S+$/u);
  expect(provenanceFlags('https://npm.example/', registry, github)).toEqual(['--provenance=false']);
});
