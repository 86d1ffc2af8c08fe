import { basename, join } from 'node:path';
import { inParallel } from '../../pack-check/child.mjs';
import { Problem } from '../../setup/problem.mjs';
import { packageOf, root, withDependents } from '../../setup/repository.mjs';
import { coveringTests, likeliestTests, passedTests } from './covering-tests.mjs';
import { withMutant, withProbes } from './mutants.mjs';

/**
 * `covering` tests reach the mutant, and `tried` of them were selected.
 *
 * @typedef {import('./mutants.mjs').Mutant & { fate: string, about: string, covering: number, tried: number }} Result
 * @typedef {{ texts: Map<string, string>, jobs: number, limitMs: number, isFull: boolean,
 *   run: typeof import('./run-plan.mjs').runPlan, say: (line: string) => void }} Setup
 */

/**
 * Tries each mutant against the tests of the mutated packages, and those that are left against the tests of their dependents.
 *
 * @param {readonly import('./mutants.mjs').Mutant[]} mutants
 * @param {Setup} setup
 * @returns {Promise<Result[]>}
 */
export async function judgeSample(mutants, setup) {
  const results = mutants.map((mutant) => ({ ...mutant, fate: 'uncovered', about: '', covering: 0, tried: 0 }));
  const ownersOf = (some) => [...new Set(some.map(({ file }) => packageOf(file)))];
  const owners = ownersOf(results);
  await judgeWith(owners, results, setup);
  const left = results.filter(({ fate }) => fate !== 'killed');
  const dependents = withDependents(ownersOf(left)).filter((folder) => !owners.includes(folder));
  if (dependents.length > 0) await judgeWith(dependents, left, setup);
  return results;
}

async function judgeWith(folders, results, setup) {
  const log = await findCoverage(folders, results, setup);
  let done = 0;
  await inParallel(results, setup.jobs, async (result) => {
    const covering = coveringTests(result, log);
    const tests = likeliestTests(covering, { source: result.file, limitMs: setup.limitMs });
    result.covering += covering.length;
    result.tried += tests.length;
    const outcome = tests.length === 0 ? undefined : await tryMutant(result, { folders, tests, coverage: log }, setup);
    if (result.fate !== 'undecided' || outcome?.fate === 'killed') Object.assign(result, outcome);
    setup.say(`[${++done}/${results.length}] ${result.fate.padEnd(9)} ${result.file}:${result.line} ${result.about}`.trimEnd());
  });
}

async function findCoverage(folders, mutants, { texts, jobs, isFull, run, say }) {
  say(`· finding the tests that reach ${mutants.length} mutants, in ${folders.join(', ')}`);
  const sources = {};
  for (const { file } of mutants)
    sources[join(root, file)] ??= withProbes(
      texts.get(file),
      mutants.filter((other) => other.file === file),
    );
  const { verdict, about, log } = await run({ sources, folders }, { workers: jobs, stallMs: 600_000, isFull });
  if (verdict === 'failed') say(`· tests that fail without a mutant are left out: ${about}`);
  else if (verdict !== 'passed' && about !== 'no test ran')
    throw new Problem(`The tests do not run without a mutant: ${about}`, 'make "pnpm test" pass first.');
  return log;
}

async function tryMutant(mutant, { folders, tests, coverage }, setup) {
  const { texts, isFull, run } = setup;
  const options = { workers: 1, stallMs: 20_000 + 5 * Math.ceil(Math.max(...tests.map(({ ms }) => ms))), isFull };
  const sources = { [join(root, mutant.file)]: withMutant(texts.get(mutant.file), mutant) };
  const { verdict, about, log } = await run({ sources, folders, tests: idsByFile(tests) }, options);
  if (verdict === 'passed') return { fate: 'survived', about: '' };
  // A test may also fail because the machine is busy, or because it depends on a test that was skipped.
  const suspects = tests.filter(({ file }) =>
    verdict === 'late' ? file === log.at(-1)?.file : about.startsWith(`${basename(file)}:`),
  );
  const control = await run({ sources: {}, folders, tests: idsByFile(suspects.length > 0 ? suspects : tests) }, options);
  if (control.verdict === 'passed') return { fate: 'killed', about: about.split('\n')[0] };
  const files = new Set(suspects.map(({ file }) => file));
  const whole = passedTests(coverage).filter(({ file }) => files.has(file));
  if (whole.length > suspects.length)
    return tryMutant(mutant, { folders, coverage, tests: [...whole, ...tests.filter(({ file }) => !files.has(file))] }, setup);
  return { fate: 'undecided', about: `also fails without the mutant: ${control.about}` };
}

function idsByFile(tests) {
  const ids = {};
  for (const { file, id } of tests) (ids[file] ??= []).push(id);
  return ids;
}
