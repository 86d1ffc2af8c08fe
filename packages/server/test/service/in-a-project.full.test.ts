import { mkdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runningMembers } from '../fixtures/running-members.ts';

const { start, freshDirectory, oneSlot } = runningMembers();

test('a service warns of a default directory in a build folder, hides it from git, and shows its path as given', async () => {
  const output = join(realpathSync(freshDirectory()), '.output');
  mkdirSync(output);
  const { flags } = await oneSlot();
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(output);
  const member = start(flags.filter((flag) => !flag.startsWith('--data-dir')));
  expect(await member.ready()).toContain('data in ./n1.quorate');
  await expect.poll(() => member.stderr).toMatch(/n1\.quorate is inside .+\.output, which .+ set --data-dir to/u);
  expect(readFileSync(join(output, 'n1.quorate/.gitignore'), 'utf8')).toBe('*\n');
});
