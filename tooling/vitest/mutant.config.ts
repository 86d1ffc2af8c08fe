import { defineConfig, mergeConfig } from 'vitest/config';
import { testSettings } from './test-settings.ts';

// Runs the tests of the package in the working directory. source-hooks.mjs loads the mutant.
export default defineConfig(({ mode }) =>
  mergeConfig(testSettings(mode, ['.']), { test: { testTimeout: 20_000, reporters: [['json', { stdout: true }]] } }),
);
