import { mkdirSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runningMembers } from '../fixtures/running-members.ts';

const { start, freshDirectory, oneSlot } = runningMembers();

test('a service refuses a default directory in a build folder, but takes a chosen one, hides it from git, and shows its path as given', async () => {
  const output = join(realpathSync(freshDirectory()), '.output');
  mkdirSync(output);
  const { flags } = await oneSlot();
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(output);
  const others = flags.filter((flag) => !flag.startsWith('--data-dir'));
  const careless = start(others);
  expect(await careless.exited).toBe(78);
  expect(careless.stderr).toMatch(/E_DATA_DIR: .+n1\.quorate is inside .+\.output, which .+ Set --data-dir to/u);
  expect(readdirSync(output)).toEqual([]);
  const member = start([...others, '--data-dir=./n1.quorate']);
  expect(await member.ready()).toContain('data in ./n1.quorate');
  expect(readFileSync(join(output, 'n1.quorate/.gitignore'), 'utf8')).toBe('*\n');
});
