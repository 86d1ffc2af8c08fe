import { appendFileSync } from 'node:fs';
import process from 'node:process';
import { aroundEach, expect } from 'vitest';
import { plan } from './plan.ts';

// Skips the tests that the plan does not name, and logs the duration of the others and the probes that they reach.
const reached = ((globalThis as { reachedMutants?: Set<string> }).reachedMutants ??= new Set());
const file = expect.getState().testPath ?? '';
const planned = plan.tests?.[file];
// Tests may replace the clocks.
const uptime = process.uptime.bind(process);

function log(test?: { id: string; ms: number; hasPassed: boolean }): void {
  appendFileSync(plan.log, `${JSON.stringify({ file, test, reached: [...reached] })}\n`);
  reached.clear();
}

reached.clear();
log();
aroundEach(async (runTest, { task, skip }) => {
  if (planned?.includes(task.id) === false) skip();
  if (reached.size > 0) log();
  const began = uptime();
  await runTest();
  // Any of the concurrent tests may have reached a probe, so the probe counts for the whole file.
  if (task.concurrent === true) log();
  if (task.result?.state !== 'skip')
    log({ id: task.id, ms: (uptime() - began) * 1000, hasPassed: task.result?.state !== 'fail' });
});
