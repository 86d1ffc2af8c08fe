// Bundles the commands of the given package folders, or of all, after "tsc -b".
import { join } from 'node:path';
import process from 'node:process';
import { bundleCommand } from './bundle-command.mjs';
import { root, workspaceFolders } from './repository.mjs';

const given = process.argv.slice(2);
for (const folder of given.length > 0 ? given : workspaceFolders().map((name) => join(root, name))) await bundleCommand(folder);
