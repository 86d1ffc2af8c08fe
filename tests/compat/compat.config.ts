import { join } from 'node:path';
import process from 'node:process';
import { mergeConfig } from 'vitest/config';
import { root } from '../../tooling/setup/repository.mjs';
import { testSettings } from '../../tooling/vitest/test-settings.ts';
import { removeUserSettings } from '../../tooling/vitest/user-settings.ts';

removeUserSettings(process.env);

export default mergeConfig(testSettings('test', []), {
  root,
  test: {
    include: ['tests/compat/test/*.compat.ts'],
    globalSetup: process.env['TEST_IS_PREPARED'] === undefined ? [join(root, 'tooling/vitest/build-first.ts')] : [],
    silent: 'passed-only',
    // The fixtures have fixed ports, because the ids of members are derived from their URLs.
    fileParallelism: false,
    // This is above the limit of a program, so that one which hangs has ended before the next one starts.
    testTimeout: 660_000,
  },
});
