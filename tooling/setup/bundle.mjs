// Bundles the commands of the given package folders, or of all, after "tsc -b".
import { join } from 'node:path';
import process from 'node:process';
import { bundleCommand, hasCommand } from './bundle-command.mjs';
import { bundle } from './compile.mjs';
import { root, workspaceFolders } from './repository.mjs';

const given = process.argv.slice(2);
if (given.length === 0) await bundle(workspaceFolders().filter((folder) => hasCommand(join(root, folder))));
for (const folder of given) await bundleCommand(folder);
