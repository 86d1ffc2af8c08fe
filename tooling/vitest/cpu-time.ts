import { appendFileSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { afterAll, expect } from 'vitest';
import { root } from '../setup/repository.mjs';

// Appends the CPU time of each test file to the list that .ci/run names.
const list = process.env['TEST_CPU_LIST'];
const file = expect.getState().testPath;
if (list !== undefined) {
  const before = cpuSeconds();
  afterAll(() => appendFileSync(list, `${(cpuSeconds() - before).toFixed(1)}\t${file?.slice(root.length + 1)}\n`));
}

/** The CPU time of this process. On Linux, the time of its children that have ended is included. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  const own = (user + system) / 1e6;
  if (process.platform !== 'linux') return own;
  // See proc_pid_stat(5): cutime and cstime are fields 16 and 17, in hundredths of a second, and the name in parentheses is field 2.
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return own + (Number(fields[13]) + Number(fields[14])) / 100;
}
