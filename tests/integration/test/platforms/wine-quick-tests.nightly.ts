import { existsSync, readFileSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { expect, test } from 'vitest';
import type { JsonTestResults } from 'vitest/node';
import { root } from '../../../../tooling/setup/repository.mjs';
import { checkoutEnvironment } from '../../../support/wine/checkout.mjs';
import { knownFailures } from '../../../support/wine/known-failures.ts';
import { windowsPath } from '../../../support/wine/open-wine.mjs';
import { skipsWine, useWine } from '../../../support/wine/use-wine.ts';
import { systemTests } from './system-tests.ts';

/** The failed tests of a report, and the files that failed outside their tests. */
function failuresOf({ testResults }: JsonTestResults) {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = win32.relative(windowsPath(root), name).replaceAll('\\', '/');
    const failed = assertionResults.filter((result) => result.status === 'failed');
    if (status === 'failed' && failed.length === 0) return [{ file, title: '', message }];
    return failed.map(({ title, failureMessages }) => ({ file, title, message: failureMessages?.join('\n') ?? '' }));
  });
}

test.skipIf(skipsWine /* needs Wine */)(
  'under Wine, the quick tests of files and processes pass',
  { timeout: 2_400_000 },
  async () => {
    const wine = await useWine();
    const files = systemTests();
    const reportFile = join(wine.folder, 'report.json');
    const flags = [
      '--tagsFilter=!large',
      '--config=tests/support/wine/vitest.config.ts',
      '--reporter=dot',
      '--reporter=json',
      `--outputFile=${windowsPath(reportFile)}`,
    ];
    const env = { ...(await checkoutEnvironment()), TEST_SIZE: 'quick', NO_COLOR: '1' };
    const { output } = await wine.runNode(['node_modules/vitest/vitest.mjs', 'run', ...flags, ...files], { cwd: root, env });
    expect(existsSync(reportFile), output).toBe(true);
    const report = JSON.parse(readFileSync(reportFile, 'utf8')) as JsonTestResults;

    const unexplained = failuresOf(report).filter(
      ({ file, title }) => !knownFailures.some((known) => known.file === file && known.title === title),
    );
    expect(unexplained).toEqual([]);
    // The report has no field for errors outside all tests, such as the crash of a worker.
    expect(output).not.toContain('Unhandled Errors');
    expect(report.testResults).toHaveLength(files.length);
    expect(report.numPassedTests).toBeGreaterThan(files.length);
  },
);
