/**
 * The flags of `npm publish` that decide on provenance. npm can sign it only in GitHub Actions and GitLab CI with an identity token.
 * It is off for other registries than npm's, because signing writes the package's name into a public log. npm's own variable
 * `NPM_CONFIG_PROVENANCE` overrides the decision.
 *
 * @param {string} registry
 * @param {Readonly<Record<string, string | undefined>>} env
 */
export function provenanceFlags(registry, env) {
  const has = (name) => (env[name] ?? '') !== '';
  if (has('NPM_CONFIG_PROVENANCE') || has('npm_config_provenance')) return [];
  const canSign =
    (has('GITHUB_ACTIONS') && has('ACTIONS_ID_TOKEN_REQUEST_URL')) || (has('GITLAB_CI') && has('SIGSTORE_ID_TOKEN'));
  return [`--provenance=${canSign && new URL(registry).hostname === 'registry.npmjs.org'}`];
}
