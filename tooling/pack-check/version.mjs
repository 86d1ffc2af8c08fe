// npm run release:version: turns the waiting changesets into versions and changelogs, also for the bundle "quorate". The lockfile stays as
// it is, because packages refer to each other by "workspace:".
import { existsSync } from 'node:fs';
import process from 'node:process';
import { prepare } from '../setup/prepare.mjs';
import { Problem, runMain } from '../setup/problem.mjs';
import { applyChangesets, changesetsProgram, raiseBundle, waitingChangesets } from './next-versions.mjs';

const root = process.cwd();

await runMain(async () => {
  if (process.argv.length > 2) throw new Problem('The command takes no arguments.', 'write "npm run release:version".');
  const isWaiting = waitingChangesets(root).length > 0;
  if (isWaiting && !existsSync(changesetsProgram(root))) await prepare();
  const changes = isWaiting ? await applyChangesets(root) : raiseBundle(root);
  for (const { name, to } of changes) process.stdout.write(`${name} ${to}\n`);
  if (changes.length === 0) process.stdout.write('No changeset is waiting, so all versions stay. "npx changeset" adds one.\n');
  return 0;
});
