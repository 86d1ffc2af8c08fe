// The script "prepack" of each public package, which "pnpm pack", "pnpm publish" and "changeset publish" run.
import process from 'node:process';
import { compile } from '../setup/compile.mjs';
import { Problem, runMain } from '../setup/problem.mjs';
import { packageOf, readJson, root } from '../setup/repository.mjs';
import { writePublishedPackage } from './published-form.mjs';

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
  await compile([folder]);
  writePublishedPackage(root, folder);
  return 0;
});
