import { expect, test } from 'vitest';
import { provenanceFlags } from '../provenance.mjs';

const npm = 'https://registry.npmjs.org/';
const github = { GITHUB_ACTIONS: 'true', ACTIONS_ID_TOKEN_REQUEST_URL: 'set' };

test.each([
  ['GitHub Actions', npm, github, ['--provenance=true']],
  ['GitLab CI', npm, { GITLAB_CI: 'true', SIGSTORE_ID_TOKEN: 'set' }, ['--provenance=true']],
  ['a job without an identity token', npm, { GITHUB_ACTIONS: 'true' }, ['--provenance=false']],
  ['a workstation', npm, {}, ['--provenance=false']],
  ['a private registry', 'https://npm.example/', github, ['--provenance=false']],
  ["npm's own setting", npm, { ...github, NPM_CONFIG_PROVENANCE: 'false' }, []],
])('provenance with %s', (_, registry, env, flags) => {
  expect(provenanceFlags(registry, env)).toEqual(flags);
});
