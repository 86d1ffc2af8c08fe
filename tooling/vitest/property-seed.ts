import process from 'node:process';
import { configureGlobal } from 'fast-check';

// Property tests draw the same values on every run, so that a failure comes from the change under test. For other values and more runs:
// QUORATE_SEED=7 QUORATE_PROPERTY_RUNS=10000 npm test.
configureGlobal({
  seed: Number(process.env['QUORATE_SEED'] ?? 1),
  numRuns: Number(process.env['QUORATE_PROPERTY_RUNS'] ?? 100),
});
