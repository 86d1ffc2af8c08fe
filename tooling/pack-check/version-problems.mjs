/**
 * The problems of the versions after changesets were applied.
 *
 * @param {readonly { folder: string, manifest: any }[]} before all packages of the workspace
 * @param {readonly { folder: string, manifest: any }[]} after
 * @param {(folder: string) => string} changelog
 */
export function versionProblems(before, after, changelog) {
  const problems = [];
  for (const { folder, manifest } of after) {
    const old = before.find((one) => one.folder === folder)?.manifest.version;
    const { version } = manifest;
    if (manifest.private === true) {
      if (version !== old) problems.push(`${folder} is private, and its version moved from ${old} to ${version}`);
      continue;
    }
    // A caret range of such a version accepts no other one, so every patch would release all dependents.
    if (version.startsWith('0.0.')) problems.push(`${folder} would be released as ${version}: add a "minor" changeset for it`);
    if (version !== old && !changelog(folder).includes(`\n## ${version}\n`))
      problems.push(`${folder}/CHANGELOG.md says nothing about ${version}`);
    for (const [name, range] of Object.entries({ ...manifest.dependencies, ...manifest.optionalDependencies }))
      if (after.some((one) => one.manifest.name === name) && !/^workspace:[*^]$/.test(range))
        problems.push(`${folder} now asks for ${name} ${range} instead of workspace:^`);
  }
  return problems;
}
