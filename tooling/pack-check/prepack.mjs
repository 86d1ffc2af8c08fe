// The script "prepack" of each public package, which "pnpm pack", "pnpm publish" and "changeset publish" run.
import process from 'node:process';
import { compile } from '../setup/compile.mjs';
import { settingIn } from '../setup/pnpm.mjs';
import { Problem, runMain } from '../setup/problem.mjs';
import { packageOf, readJson, root } from '../setup/repository.mjs';
import { runChild } from './child.mjs';
import { writePublishedPackage } from './published-form.mjs';
import { isSameRegistry } from './same-registry.mjs';

await runMain(async () => {
  const folder = packageOf(process.cwd());
  const { name, version } = readJson(folder, 'package.json');
  if (process.env.npm_execpath?.endsWith('npm-cli.js') === true)
    throw new Problem(
      `npm would pack ${name} with "workspace:" ranges, which nobody can install.`,
      'use pnpm, or "npm run pack:folder -- FOLDER" in the root.',
    );
  if (process.env.npm_command === 'publish' && version === '0.0.0')
    throw new Problem(`${name} has no version yet.`, 'run "pnpm changeset version", and commit the result.');
  if (process.env.npm_command === 'publish') await checkRegistry(name);
  await compile([folder]);
  writePublishedPackage(root, folder);
  return 0;
});

/**
 * pnpm ignores npm's variable for the registry, and would publish a private package to the default one, which cannot be undone.
 *
 * @param {string} name
 */
async function checkRegistry(name) {
  const named = settingIn(process.env, 'npm', 'registry');
  if (named === undefined || settingIn(process.env, 'pnpm', 'registry') !== undefined) return;
  const { output } = await runChild('pnpm', ['config', 'get', 'registry'], { cwd: root, limitMs: 60_000 });
  if (isSameRegistry(output.trim(), named)) return;
  throw new Problem(
    `pnpm ignores npm_config_registry, so ${name} might not go to ${named}.`,
    'set pnpm_config_registry to the registry that you mean, and run the command again.',
  );
}
