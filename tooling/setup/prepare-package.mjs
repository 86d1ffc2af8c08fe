// npm's "prepare": builds all packages and combines them into the package "quorate", so that npm can install it from a git URL.
import process from 'node:process';
import { compile, generate } from './compile.mjs';
import { assemble } from './one-package.mjs';
import { isOwnCommand, linkCommands } from './own-commands.mjs';
import { build, prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';
import { readJson, root, workspaceFolders } from './repository.mjs';

await runMain(async () => {
  // pnpm calls this script after each install of the workspace, and every build begins with an install.
  if (process.env.npm_config_user_agent?.startsWith('pnpm/') === true) {
    await generate();
    return 0;
  }
  if (isOwnCommand(root, process.env)) {
    if (!linkCommands(root, readJson('package.json').bin)) await build(await prepare());
    return 0;
  }
  const folders = workspaceFolders().filter((folder) => readJson(folder, 'package.json').private !== true);
  await prepare();
  // Whoever installs a commit needs only the output, which is the same without the type check. Releases are built with the check.
  await compile(folders, ['--noCheck']);
  linkCommands(root, readJson('package.json').bin);
  await assemble(root, folders);
  return 0;
});
