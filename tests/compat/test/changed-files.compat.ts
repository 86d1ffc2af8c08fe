import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { changedFiles } from '../harness/changed-files.mjs';

/** Creates a repository with one committed fixture. */
function repository() {
  const cwd = mkdtempSync(join(tmpdir(), 'changed-files-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const folder = join(cwd, 'fixtures');
  const file = join(folder, 'old');
  const git = (...words: string[]) => execFileSync('git', words, { cwd, stdio: 'pipe' });
  const commit = () => {
    git('add', '.');
    git('-c', 'user.name=Ann', '-c', 'user.email=ann@example.com', 'commit', '--no-gpg-sign', '--message=Change');
  };
  git('init');
  mkdirSync(folder);
  writeFileSync(file, 'first\n');
  commit();
  return { cwd, folder, file, git, commit };
}

test.each([
  ['an edit', (file: string) => writeFileSync(file, 'second\n')],
  ['a removal', (file: string) => rmSync(file)],
  ['a rename', (file: string) => renameSync(file, `${file}er`)],
])('%s of a fixture is found before and after its commit, until it is undone', (_what, change) => {
  const { folder, file, commit } = repository();
  writeFileSync(join(folder, 'new'), 'more\n');
  change(file);
  expect(changedFiles(folder)).toEqual(['old']);
  commit();
  expect(changedFiles(folder)).toEqual(['old']);
  writeFileSync(file, 'first\n');
  expect(changedFiles(folder)).toEqual([]);
});

test('a fixture that is removed and added again with other line ends is found', () => {
  const { folder, file, commit } = repository();
  rmSync(file);
  commit();
  writeFileSync(file, 'first\r\n');
  commit();
  expect(changedFiles(folder)).toEqual(['old']);
});

test('a shallow clone is refused, because it would hide an edit', () => {
  const { cwd, file, git, commit } = repository();
  writeFileSync(file, 'second\n');
  commit();
  git('clone', '--depth=1', pathToFileURL(cwd).href, 'clone');
  expect(() => changedFiles(join(cwd, 'clone/fixtures'))).toThrow('--unshallow');
});
