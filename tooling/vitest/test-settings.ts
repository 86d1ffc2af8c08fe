import { fileURLToPath } from 'node:url';
import type { ViteUserConfig } from 'vitest/config';
import { sourceLoading } from './source-loading.ts';

/** The files that each `--mode` runs. A file's tier follows from what it touches: see tests/README.md. */
const suffixes: Readonly<Record<string, string>> = {
  test: 'test.ts',
  all: 'test.ts',
  full: 'full.test.ts',
  nightly: 'nightly.ts',
  engine: 'full.test.ts',
  oracle: 'oracle.ts',
  interop: 'interop.ts',
};

const setupFiles = [
  'native-sources.ts',
  'package-folder.ts',
  'last-stat.ts',
  'first-removal.ts',
  'property-seed.ts',
  'wait-timeout.ts',
];

/** How long a test waits for a condition by default. A busy machine exceeds Vitest's own default of one second. */
export const waitTimeoutMs = 120_000;

/**
 * The settings of every test run, for the tests in `folders`. Tests run against the sources: the `@quorate/source` condition replaces
 * dist, so that a stale build never hides a change.
 */
export function testSettings(mode: string, folders: readonly string[]): ViteUserConfig {
  const suffix = suffixes[mode];
  if (suffix === undefined) throw new Error(`--mode ${mode} is unknown: use one of ${Object.keys(suffixes).join(', ')}`);
  const conditions = ['@quorate/source'];
  // A timeout only ends a hang. That of the quick tests allows for a machine that is twenty times slower than usual.
  const timeoutMs = ['test', 'all'].includes(mode) ? 600_000 : 180_000;
  return {
    plugins: [sourceLoading()],
    resolve: { conditions },
    ssr: { resolve: { conditions, externalConditions: conditions } },
    test: {
      include: folders.map((folder) => `${folder}/test/**/*.${suffix}`),
      exclude: mode === 'test' ? ['**/*.full.test.ts'] : [],
      setupFiles: [...setupFiles, 'cpu-time.ts', ...(mode === 'test' ? ['no-warnings.ts'] : [])].map((name) =>
        fileURLToPath(new URL(name, import.meta.url)),
      ),
      tags: [
        {
          name: 'large',
          description: 'needs a large input or a long wait, so that `npm test` runs it only with --rest or --thorough',
        },
      ],
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      expect: { poll: { timeout: waitTimeoutMs, interval: mode === 'interop' ? 100 : 50 } },
      // All files of a worker share the loaded modules, because loading takes most of the time of small tests.
      isolate: false,
      retry: 0,
    },
  };
}
