// Bundles the commands of the given package folders, after "tsc -b".
import process from 'node:process';
import { bundleCommand } from './bundle-command.mjs';

for (const folder of process.argv.slice(2)) await bundleCommand(folder);
