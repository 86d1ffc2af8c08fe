// npm test: sets everything up, then runs the tests of all packages in one run of vitest.
//   npm test                             all except those in *.full.test.ts
//   npm test -- --thorough               the same files with all seeds and cases, and with the tests tagged `large`
//   npm test -- --rest                   only what --thorough adds; CI runs this after npm test
//   npm run test:full                    only *.full.test.ts: they use real processes, timeouts, other programs or many seeds
//   npm run test:full -- --phase=long    of those, the library's and the simulator's; --phase=timed: those with clusters of processes
//   npm test -- --filter=@quorate/raft   one package (turbo's filters)
//   npm test -- -t "election"            the tests whose names match (vitest's arguments)
import process from 'node:process';
import { prepare } from './prepare.mjs';
import { runMain } from './problem.mjs';
import { runTests } from './testing/run-tests.mjs';
import { countReport, describeReport, totalLine } from './testing/test-reports.mjs';

await runMain(async () => {
  const started = Date.now();
  const env = await prepare();
  const { report, notes } = await runTests(env, process.argv.slice(2));
  const { passed, failed } = countReport(report);
  const seconds = ((Date.now() - started) / 1000).toFixed(1);
  const parts = [describeReport(report), notes, `in ${seconds} s\n${totalLine(passed, failed)}`];
  process.stdout.write(`${parts.filter((part) => part !== '').join('\n\n')}\n`);
  return failed > 0 ? 1 : 0;
});
