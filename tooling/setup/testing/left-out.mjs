// What `npm test` leaves out: how to say so, and how to select just that.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../repository.mjs';

/** The files below the `test` folders of these packages, relative to the root. */
export function filesOfTests(folders) {
  return folders
    .map((folder) => `${folder}/test`)
    .filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`),
    )
    .map((file) => file.replaceAll('\\', '/'));
}

/**
 * Returns the files of `npm test` that it does not run in full: those that draw fewer cases, and the others with tests tagged `large`.
 * The text decides, because Vitest would have to load every file to learn its tags.
 */
export function shortenedFiles(files, read = (file) => readFileSync(join(root, file), 'utf8')) {
  const quick = files.filter((file) => file.endsWith('.test.ts') && !file.endsWith('.full.test.ts'));
  const scaled = quick.filter((file) => /^import .*\/test-size\.ts';$/mu.test(read(file)));
  return {
    scaled,
    large: quick.filter((file) => !scaled.includes(file) && /\btags: .*'large'|^\/\/ @module-tag large$/mu.test(read(file))),
  };
}

/** The files of a report with tests tagged `large` that {@link shortenedFiles} does not find, so that CI would never run them. */
export function lostFiles({ testResults }, { scaled, large }) {
  return testResults
    .filter(({ assertionResults }) => assertionResults.some(isLarge))
    .map(({ name }) => name)
    .filter((name) => !scaled.includes(name) && !large.includes(name));
}

const isLarge = ({ tags }) => tags.includes('large');

/** Says what a quick run has left out, why, and which command runs it. */
export function describeLeftOut({ testResults }, files, { scaled }) {
  const skipped = testResults.flatMap(({ assertionResults }) => assertionResults).filter(({ status }) => status === 'skipped');
  const large = skipped.filter(isLarge).length;
  const filesWith = (suffix) => files.filter((file) => file.endsWith(suffix)).length;
  const rows = [
    [large, 'tests with large inputs or long waits', 'npm test -- --rest'],
    [scaled.length, 'files ran a fifth of their random cases', 'npm test -- --rest'],
    [filesWith('.full.test.ts'), 'files that take long or need programs such as OpenSSL', 'npm run test:full'],
    [filesWith('.interop.ts') + filesWith('.oracle.ts'), 'files that need stock clients or servers', 'npm run test:interop'],
    [filesWith('.nightly.ts'), 'files with more seeds, fuzzers and benchmarks', 'npm run test:nightly'],
    [skipped.length - large, 'tests that do not apply to their part or to this system', 'nothing to run'],
  ];
  const lines = rows
    .filter(([count]) => count > 0)
    .map(([count, why, command]) => `${String(count).padStart(6)} ${why}: ${command}`);
  return lines.length === 0 ? 'No test was left out.' : ['Left out:', ...lines].join('\n');
}
