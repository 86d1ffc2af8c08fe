import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { runChild } from './child.mjs';

/** Asks npm for its public registry, which is the one that it uses without any settings. */
export async function publicRegistry() {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_config_/iu.test(name)));
  const noFiles = ['user', 'global'].map((kind) => `--${kind}config=${join(tmpdir(), `quorate-no-${kind}-settings`)}`);
  // With --global, npm reads no project's settings.
  const args = ['config', 'get', 'registry', '--global', ...noFiles];
  const { output, problem } = await runChild('npm', args, { cwd: tmpdir(), env, limitMs: 60_000 });
  return problem === undefined ? output.trim() : undefined;
}

/**
 * The flags of `npm publish` that decide on provenance. npm can sign it only in GitHub Actions and GitLab CI with an identity token.
 * It is off for other registries than npm's, because signing writes the package's name into a public log. npm's own variable
 * `NPM_CONFIG_PROVENANCE` overrides the decision.
 *
 * @param {string} registry
 * @param {string | undefined} npmRegistry The result of {@link publicRegistry}.
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function provenanceFlags(registry, npmRegistry, env) {
  const has = (name) => (env[name] ?? '') !== '';
  if (has('NPM_CONFIG_PROVENANCE') || has('npm_config_provenance')) return [];
  const canSign =
    (has('GITHUB_ACTIONS') && has('ACTIONS_ID_TOKEN_REQUEST_URL')) || (has('GITLAB_CI') && has('SIGSTORE_ID_TOKEN'));
  const isPublic = npmRegistry !== undefined && new URL(registry).host === new URL(npmRegistry).host;
  return [`--provenance=${canSign && isPublic}`];
}
