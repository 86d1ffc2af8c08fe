// npm test: sets everything up, then runs the tests of all packages.
//   npm test                             all except those in *.full.test.ts
//   npm run test:full                    only those: they start many processes, measure time or run many seeds
//   npm run test:full -- --phase=long    of those, the ones that measure no time; --phase=timed: the others
//   npm test -- --filter=@quorate/raft   one package (turbo's filters)
//   npm test -- -t "election"            the tests whose names match (vitest's arguments)
import process from 'node:process';
import { prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';
import { runTests } from './run-tests.mjs';
import { totalLine } from './test-reports.mjs';

await runMain(async () => {
  const started = Date.now();
  const env = await prepare();
  const [first, ...others] = process.argv.slice(2);
  const full = first === '--full';
  const only = full && others[0]?.startsWith('--phase=') ? others.shift().slice('--phase='.length) : '';
  const { passed, failed, code } = await runTests(env, full ? others : process.argv.slice(2), { full, only });
  process.stdout.write(`\nin ${((Date.now() - started) / 1000).toFixed(1)} s\n${totalLine(passed, failed)}\n`);
  return failed > 0 ? 1 : code;
});
