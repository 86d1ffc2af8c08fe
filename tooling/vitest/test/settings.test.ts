import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, workspaceFolders } from '../../setup/repository.mjs';
import { foldersToBuild } from '../build-first.ts';
import { removeUserSettings } from '../user-settings.ts';

test("keeps a user's settings of the services from the tests, but not those of the tests", () => {
  const kept = { PATH: '/bin', QUORATE_SEED: '7', QUORATE_TEST_PROTOCOLS: 'all' };
  const env = { ...kept, QUORATE_NAME: 'a', QUORATE_SEEDS: '7', ETCD_DATA_DIR: 'b', ETCDCTL_USER: 'c', AWS_ACCESS_KEY_ID: 'd' };
  removeUserSettings(env);
  expect(env).toEqual(kept);
});

test('builds nothing for the quick tests of the library, the dependencies for an app, and all for other tiers', () => {
  const built = (mode: string, folder: string) => foldersToBuild(mode, [join(root, folder, 'test/a.test.ts')]);
  expect(built('test', 'packages/raft')).toEqual([]);
  expect(built('test', 'apps/lock')).toEqual(expect.arrayContaining(['apps/lock', 'packages/quorum']));
  expect(built('test', 'apps/lock')).not.toContain('apps/kv');
  expect(built('test', 'tests/integration')).toContain('apps/kv');
  expect(built('full', 'packages/raft')).toEqual(workspaceFolders());
});
