import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../../tooling/setup/child.mjs';
import { fixturesFolder } from '../harness/fixtures.mjs';
import { enterProject } from '../harness/user-project.mjs';

const compilerFlags =
  '--strict --skipLibCheck --target es2022 --module nodenext --types node --rootDir ../programs --outDir .'.split(' ');

/** `timeout` ends a program that hangs together with the members that it has started, and then exits with 124. */
async function expectSuccess(...words: string[]): Promise<void> {
  const { code, output } = await run('timeout', ['--kill-after=10', '600', ...words], { capture: true });
  expect(code, output).toBe(0);
}

test.each(readdirSync(join(fixturesFolder, 'programs')))('the released program %s still works', async (name) => {
  onTestFinished(await enterProject());
  const program = resolve('../programs', name);
  if (name.endsWith('.mts')) {
    await expectSuccess('node', '../node_modules/typescript/bin/tsc', ...compilerFlags, program);
    await expectSuccess('node', name.replace(/mts$/u, 'mjs'));
  } else {
    await expectSuccess(name.endsWith('.sh') ? 'bash' : 'node', program);
  }
});
