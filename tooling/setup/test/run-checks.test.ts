import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { checks, runChecks } from '../testing/run-checks.mjs';

test('a script of ours has its output printed even if it passes, because that has the sizes', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'checks-'));
  const script = join(folder, 'sample.mjs');
  writeFileSync(script, "console.log('the bundle has 3 kB');");
  checks.push({ name: 'sample', script, next: '' });
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
    checks.pop();
    rmSync(folder, { recursive: true });
  });
  expect(await runChecks(process.env, ['sample'])).toEqual({ passed: 1, failed: 0 });
  expect(write).toHaveBeenCalledWith('the bundle has 3 kB\n\n');
});
