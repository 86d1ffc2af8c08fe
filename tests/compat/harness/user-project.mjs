import { cpSync, mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { readJson, root, workspaceFolders } from '../../../tooling/setup/repository.mjs';
import { dataFolder, fixturesFolder } from './fixtures.mjs';
import { killAll } from './processes.mjs';

/** The released programs import these modules from their parent folder. */
const importedModules = ['certificate.mjs', 'known.mjs', 'members.mjs', 'offers.mjs'];

/** The folders of the packages that a user can install. */
export const productFolders = workspaceFolders().filter((folder) => /^(?:packages|apps)\//u.test(folder));

/**
 * Creates a user's project, which has the released programs and has installed this checkout's build. This process then works in an empty
 * folder within it, with the project's commands on its path. Resolves with a function that undoes all that, and kills what still runs.
 */
export async function enterProject() {
  const project = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-compat-')));
  cpSync(fixturesFolder, project, { recursive: true, filter: (path) => path !== dataFolder });
  for (const name of importedModules) link(fileURLToPath(new URL(name, import.meta.url)), join(project, name));
  install(join(project, 'node_modules'));
  mkdirSync(join(project, 'here'));

  const before = process.cwd();
  process.chdir(join(project, 'here'));
  const replaced = setVariables({
    COMPAT: project,
    COMPAT_DATA: dataFolder,
    PATH: `${join(project, 'node_modules/.bin')}${delimiter}${process.env['PATH']}`,
    // Nothing here leaves loopback, and with this variable every start of Node first parses all certificate authorities.
    NODE_EXTRA_CA_CERTS: undefined,
  });
  return async () => {
    await killAll();
    setVariables(replaced);
    process.chdir(before);
    // A shell program does not wait for the members that it stops, so they may still be writing.
    rmSync(project, { recursive: true, force: true, maxRetries: 5 });
  };
}

/** Runs a function in a project of its own. */
export async function inProject(work) {
  const leave = await enterProject();
  try {
    return await work();
  } finally {
    await leave();
  }
}

/** Links what `npm install` would provide. The package `quorate` is only assembled when it is installed, so it has just its manifest. */
function install(modules) {
  for (const folder of productFolders) {
    const { name, bin = {} } = readJson(folder, 'package.json');
    link(join(root, folder), join(modules, name));
    for (const [command, file] of Object.entries(bin)) link(join(root, folder, file), join(modules, '.bin', command));
  }
  link(process.execPath, join(modules, '.bin/node'));
  link(join(root, 'package.json'), join(modules, 'quorate/package.json'));
  for (const tool of ['typescript', '@types/node']) link(join(root, 'node_modules', tool), join(modules, tool));
}

function link(target, path) {
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path);
}

/** Sets or removes environment variables, and returns their previous values. */
function setVariables(values) {
  const previous = Object.fromEntries(Object.keys(values).map((name) => [name, process.env[name]]));
  for (const [name, value] of Object.entries(values)) {
    if (value === undefined) delete process.env[name];
    else process.env[name] = value;
  }
  return previous;
}
