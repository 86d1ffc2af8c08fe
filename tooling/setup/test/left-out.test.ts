import { expect, test } from 'vitest';
import { describeLeftOut, filesOfTests, lostFiles, shortenedFiles } from '../testing/left-out.mjs';

const tag = 'large';
const texts: Record<string, string> = {
  'plain.test.ts': '',
  'tagged.test.ts': `test('a', { tags: ['${tag}'] }, run);`,
  'scaled.test.ts': `import { scaled } from '../test-size.ts';\ntest('a', { tags: '${tag}' }, run);`,
  'whole.test.ts': `// @module-tag ${tag}\n`,
  'slow.full.test.ts': `test('a', { tags: '${tag}' }, run);`,
};
const files = Object.keys(texts);
const shortened = shortenedFiles(files, (file) => texts[file] ?? '');
const result = (name: string, status: string, ...tags: string[]) => ({ name, assertionResults: [{ status, tags }] });

test('finds the files of the tests of a package', () => {
  expect(filesOfTests(['tooling/setup', 'tooling/toolbox'])).toContain('tooling/setup/test/left-out.test.ts');
});

test('selects each file that a quick run shortens once', () => {
  expect(shortened).toEqual({ scaled: ['scaled.test.ts'], large: ['tagged.test.ts', 'whole.test.ts'] });
});

test('names a file whose large tests the selection would miss', () => {
  const testResults = files.slice(0, 3).map((name) => result(name, 'skipped', tag));
  expect(lostFiles({ testResults }, shortened)).toEqual(['plain.test.ts']);
});

test('says how much was left out, why, and what runs it', () => {
  const testResults = [result('a', 'passed'), result('b', 'skipped'), result('c', 'skipped', tag), result('d', 'skipped', tag)];
  expect(describeLeftOut({ testResults }, files, shortened).split(/\n +/u)).toEqual([
    'Left out:',
    '2 tests with large inputs or long waits: npm test -- --rest',
    '1 files ran a fifth of their random cases: npm test -- --rest',
    '1 files that take long or need programs such as OpenSSL: npm run test:full',
    '1 tests that do not apply to their part or to this system: nothing to run',
  ]);
  expect(describeLeftOut({ testResults: [] }, [], { scaled: [] })).toBe('No test was left out.');
});
