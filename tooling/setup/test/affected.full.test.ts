import { expect, test } from 'vitest';
import { workspaceFolders } from '../repository.mjs';
import { affectedFolders, stepsFor } from '../testing/affected.mjs';
import { checks } from '../testing/run-checks.mjs';

const commands = (...folders: string[]): string[] => stepsFor(folders).map(({ script, args }) => [script, ...args].join(' '));

test('a change affects its package and what depends on that, however indirectly', () => {
  const folders = affectedFolders(['packages/quorum/src/index.ts']);
  expect(folders).toEqual(expect.arrayContaining(['packages/quorum', 'packages/raft', 'apps/kv', 'tests/integration']));
  expect(folders).not.toContain('packages/interface');
});

test.each(['kv', 'lock', 'health', 'table'])('a change of %s affects the tests that start it, and no library', (service) => {
  const folders = affectedFolders([`apps/${service}/src/main.ts`]);
  expect(folders).toEqual(expect.arrayContaining(['tests/integration', 'tests/interop']));
  expect(folders).not.toContain('packages/raft');
});

test('a page affects the tests that read it, and a shared setting affects all', () => {
  const folders = affectedFolders(['docs/start.md']);
  expect(folders).toContain('tests/integration');
  expect(folders).not.toContain('packages/raft');
  expect(affectedFolders(['tsconfig.base.json'])).toEqual(workspaceFolders());
});

test('a service gets its clients and all checks, and a test folder neither clients nor packing', () => {
  const ofService = commands('apps/lock').join(' ').split(' ');
  expect(ofService).toEqual(expect.arrayContaining(['--mode=all', '--service=lock', ...checks.map(({ name }) => name)]));
  expect(commands('tests/runtimes').join(' ')).not.toMatch(/interop|pack-check/u);
});
