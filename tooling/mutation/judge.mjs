import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { folderOf } from './matches.mjs';
import { applyMutant } from './apply-mutant.mjs';
import { runTests } from './run-tests.mjs';

/**
 * Returns a function that applies one mutant and runs the tests that should kill it: first the named file, then the whole
 * package. The result's `fate` is one of:
 *
 * - `killed`: a test that passes on the original code fails, or the run times out;
 * - `survived`: every test passes;
 * - `stale`: the original code is missing, or occurs more than once;
 * - `broken`: the mutated source does not load, which says nothing about the tests;
 * - `undecided`: the same tests also fail on the original code.
 */
export function createJudge(root, { limitMs, run = runTests }) {
  const sources = new Map();
  const clean = new Map();
  // One worker needs over a minute for all tests of a large package, and machines differ twofold.
  const limitOf = (tests) => (tests === undefined ? 3 * limitMs : limitMs);
  const passesWithout = async (folder, tests) => {
    const key = `${folder} ${tests}`;
    if (!clean.has(key)) clean.set(key, run(folder, { tests, limitMs: limitOf(tests) }));
    return (await clean.get(key)).verdict === 'passed';
  };
  return async (mutant) => {
    const { problem, ...mutated } = applyMutant(root, mutant, sources);
    if (problem !== undefined) return { fate: 'stale', about: problem };
    const folder = folderOf(root, mutant.area);
    // If the named test file has been renamed, the package's other tests still run.
    const likeliest = mutant.tests !== undefined && existsSync(join(folder, mutant.tests)) ? [mutant.tests] : [];
    for (const tests of [...likeliest, undefined]) {
      const { verdict, about } = await run(folder, { tests, mutated, limitMs: limitOf(tests) });
      if (verdict === 'passed') continue;
      if (!(await passesWithout(folder, tests)))
        return { fate: 'undecided', about: `${tests ?? 'a test'} also fails without the mutant` };
      return { fate: verdict === 'broken' ? 'broken' : 'killed', about };
    }
    return { fate: 'survived', about: 'no test sees it' };
  };
}

/** True if the result is the expected one: the tests kill a bug, and accept a harmless change. */
export function isGood({ harmless }, fate) {
  return fate === (harmless ? 'survived' : 'killed');
}
