// npm run pack:folder -- FOLDER: builds and packs all packages into a folder, from which any of them installs without a registry.
import { join, resolve } from 'node:path';
import process from 'node:process';
import { prepare } from '../setup/prepare.mjs';
import { Problem, runMain } from '../setup/problem.mjs';
import { during } from '../setup/progress.mjs';
import { root } from '../setup/repository.mjs';
import { writeLocalTarballs } from './local-tarballs.mjs';
import { publicPackages } from './public-packages.mjs';
import { scratchFolder } from './scratch-folder.mjs';
import { stageRelease } from './stage.mjs';
import { packAll } from './tarballs.mjs';

await runMain(async () => {
  const [given, ...more] = process.argv.slice(2);
  if (given === undefined || given.startsWith('-') || more.length > 0)
    throw new Problem('The command takes one folder.', 'write "npm run pack:folder -- FOLDER".');
  // npm runs scripts in the root, and passes the caller's directory in this variable.
  const folder = resolve(process.env.INIT_CWD ?? '.', given);
  Object.assign(process.env, await prepare());
  const scratch = scratchFolder();
  const [stage, tarballs] = [join(scratch, 'stage'), join(scratch, 'tarballs')];
  const packages = publicPackages(root);
  const problem =
    (await during('building', () => stageRelease(root, stage))) ?? (await during('packing', () => packAll(stage, tarballs)));
  if (problem !== undefined) throw new Problem(problem, 'fix that and run the command again.');
  writeLocalTarballs({ tarballs, packages }, folder);
  process.stdout.write(
    `Packed ${packages.length} packages. In your project, run for example: npm install ${join(folder, 'server.tgz')}\n`,
  );
  process.stdout.write(`With pnpm or Yarn, first run there: node ${join(folder, 'add-resolutions.mjs')}\n`);
  return 0;
});
