import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

/** Tests that start many processes, measure time or run many seeds. */
const full = 'test/**/*.full.test.ts';
/** Campaigns for which a change cannot wait. Only `--mode nightly` runs them. */
const nightly = 'test/**/*.nightly.ts';

// Runs all tests except the full ones; with `--mode full` only those, with `--mode all` both. Tests run against the sources: the
// `@quorate/source` condition replaces dist, so that a stale build never hides a change.
export default defineConfig(({ mode }) => ({
  resolve: { conditions: ['@quorate/source'] },
  ssr: { resolve: { conditions: ['@quorate/source'], externalConditions: ['@quorate/source'] } },
  test: {
    include: [mode === 'nightly' ? nightly : mode === 'full' ? full : 'test/**/*.test.ts'],
    exclude: mode === 'test' ? [full] : [],
    setupFiles: [fileURLToPath(new URL('property-seed.ts', import.meta.url))],
    testTimeout: mode === 'full' ? 60_000 : 20_000,
    hookTimeout: 20_000,
    // All files of a worker share the loaded modules, because loading takes most of the time of small tests.
    isolate: false,
    retry: 0,
    passWithNoTests: mode === 'full',
  },
}));
