// npm run verify: the checks and tests of CI that a change affects.
//   npm run verify                       what differs from main, committed or not
//   npm run verify -- --since HEAD~3     what differs from that commit
//   npm run verify -- --thorough         also the full tests of dependents, stock clients, upgrades and packing
import process from 'node:process';
import { Problem, runMain } from './problem.mjs';
import { say } from './progress.mjs';
import { changedFiles, stepsFor } from './testing/affected.mjs';
import { runSteps } from './testing/run-steps.mjs';

await runMain(() => {
  const given = process.argv.slice(2);
  const isThorough = given.includes('--thorough');
  const words = given.filter((word) => word !== '--thorough').join(' ');
  const base = words === '' ? 'main' : /^--since[ =](\S+)$/u.exec(words)?.[1];
  if (base === undefined) throw new Problem(`"${words}" is not understood.`, 'give --since COMMIT, --thorough, or nothing.');
  const files = changedFiles(base);
  if (files.length === 0) throw new Problem(`Nothing differs from ${base}.`, 'name an earlier commit with --since.');
  const steps = stepsFor(files, { isThorough });
  for (const { name, args } of steps) say(`selected ${name}: ${args.join(' ') || 'all'}`);
  return runSteps(steps);
});
