// npm test: sets everything up, builds once, then runs the tests of all packages in one run of vitest.
//   npm test                             all except those in *.full.test.ts
//   npm test -- --thorough               the same files as CI runs them: with all seeds and cases, and the tests tagged `large`
//   npm run test:full                    only *.full.test.ts: they use real processes, timeouts or browsers, or many seeds
//   npm run test:full -- --phase=long    of those, the library's and the simulator's; --phase=timed: those with clusters of processes
//   npm test -- --filter=@quorate/raft   one package (turbo's filters)
//   npm test -- -t "election"            the tests whose names match (vitest's arguments)
import process from 'node:process';
import { compile, prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';
import { readJson, workspaceFolders } from './repository.mjs';
import { runTests } from './testing/run-tests.mjs';
import { countReport, describeReport, totalLine } from './testing/test-reports.mjs';

await runMain(async () => {
  const started = Date.now();
  const env = await prepare();
  const built = workspaceFolders().filter((folder) => readJson(folder, 'package.json').scripts?.build !== undefined);
  await compile(env, built);
  const report = await runTests(env, process.argv.slice(2));
  const { passed, failed } = countReport(report);
  const seconds = ((Date.now() - started) / 1000).toFixed(1);
  process.stdout.write(`${describeReport(report)}\n\nin ${seconds} s\n${totalLine(passed, failed)}\n`);
  return failed > 0 ? 1 : 0;
});
