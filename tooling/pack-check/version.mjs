// npm run release:version: turns the waiting changesets into versions and changelogs, also for the bundle "quorate".
import process from 'node:process';
import { applyChangesets } from './next-versions.mjs';

const problem = await applyChangesets(process.cwd());
if (problem !== undefined) {
  process.stderr.write(`✗ ${problem}\n`);
  process.exitCode = 1;
}
