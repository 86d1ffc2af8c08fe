// npm run test:nightly: everything for which a change cannot wait, and nothing that CI runs. A failure does not stop the later parts.
//   --list              the names of the parts
//   --part redis,nodes  those parts
//   --from nodes        that part and all later ones
// Other arguments select among the *.nightly.ts files as they do for npm test, and then only those run.
import process from 'node:process';
import { runMain } from './problem.mjs';
import { chooseParts, nightlyParts } from './testing/nightly-parts.mjs';
import { runSteps } from './testing/run-steps.mjs';

await runMain(() => {
  const args = process.argv.slice(2);
  if (!args.includes('--list')) return runSteps(chooseParts(args));
  process.stdout.write([...new Set(nightlyParts.map(({ name }) => `${name}\n`))].join(''));
  return 0;
});
