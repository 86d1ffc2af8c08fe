import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../../tooling/setup/child.mjs';
import { releases } from '../../integration/test/upgrades/releases.ts';
import { dataFolder, fixturesFolder } from '../harness/fixtures.mjs';
import { enterProject } from '../harness/user-project.mjs';

/** `timeout` ends a program that hangs together with the members that it has started, and then exits with 124. */
async function expectSuccess(...words: string[]): Promise<void> {
  onTestFinished(await enterProject());
  const { code, output } = await run('timeout', ['--kill-after=10', '600', ...words], { capture: true });
  expect(code, output).toBe(0);
}

// names.mjs checks the types of all programs in TypeScript at once.
test.each(readdirSync(join(fixturesFolder, 'programs')))('the released program %s still works', (name) =>
  expectSuccess(name.endsWith('.sh') ? 'bash' : 'node', join('../programs', name)),
);

test.each(releases)('the results, plans and links of %s keep their meaning', (release) =>
  expectSuccess('node', '../open-files.mjs', join(dataFolder, release, 'files')),
);
