import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

const module = new URL('../../dist/offline/interruption.js', import.meta.url).href;

/** Runs a program that has a clean-up, and then gets SIGTERM. */
function run(before: string) {
  const program = `
    import { writeSync } from 'node:fs';
    import { deferSignals, onInterruption } from '${module}';
    const say = (word) => writeSync(1, word + ' ');
    const work = setInterval(() => {}, 1000);
    ${before};
    const cancel = onInterruption(() => say('cleaned'));
    process.kill(process.pid, 'SIGTERM');`;
  const { stdout, status, signal } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
    encoding: 'utf8',
    timeout: 60_000,
    killSignal: 'SIGKILL',
  });
  return `${stdout}${signal ?? status}`;
}

test.each([
  [
    'finishes its work',
    `process.once('SIGTERM', () => setImmediate(() => (say('done'), cancel(), clearInterval(work))))`,
    'done 0',
  ],
  ['exits', `process.on('SIGTERM', () => process.exit(3))`, 'cleaned 3'],
  [
    'defers it and gets another',
    `deferSignals('it'); process.on('SIGTERM', () => process.kill(process.pid, 'SIGINT'))`,
    'cleaned SIGINT',
  ],
])('a signal is left to a program that handles it and %s', (_, handler, outcome) => {
  expect(run(handler)).toBe(outcome);
});
