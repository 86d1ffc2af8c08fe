import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { explainInstall, isInstalled } from '../prepare.mjs';

const tree = mkdtempSync(join(tmpdir(), 'quorate-tree-'));
const notes = join(tree, 'node_modules', '.modules.yaml');

afterEach(() => rmSync(tree, { recursive: true, force: true }));

test('installs again after npm has removed the tools, whatever the notes of pnpm say', () => {
  for (const folder of ['node_modules/turbo', '.cache']) mkdirSync(join(tree, folder), { recursive: true });
  writeFileSync(notes, '');
  writeFileSync(join(tree, '.cache', 'installed'), 'now');
  expect(isInstalled(tree, 'now')).toBe(true);
  expect(isInstalled(tree, 'later')).toBe(false);
  rmSync(join(tree, 'node_modules', 'turbo'), { recursive: true });
  expect(isInstalled(tree, 'now')).toBe(false);
  expect(existsSync(notes)).toBe(false);
});

test('installs again if zeromq has lost the package that loads its library', () => {
  const zeromq = 'packages/transport-zeromq/node_modules/zeromq';
  const loader = join(zeromq, '../cmake-ts');
  for (const folder of ['node_modules/turbo', '.cache', zeromq, loader]) mkdirSync(join(tree, folder), { recursive: true });
  writeFileSync(notes, '');
  writeFileSync(join(tree, '.cache', 'installed'), 'now');
  expect(isInstalled(tree, 'now')).toBe(true);
  rmSync(join(tree, loader), { recursive: true });
  expect(isInstalled(tree, 'now')).toBe(false);
});

test.each([
  ['ERR_PNPM_OUTDATED_LOCKFILE', /Run "npx pnpm@\d+\.\d+\.\d+ install"/u],
  ['ENOSPC', /the disk is full/u],
])('says what to do if the installation fails with %s', (output, remedy) => {
  expect(explainInstall(output)).toMatch(remedy);
});
