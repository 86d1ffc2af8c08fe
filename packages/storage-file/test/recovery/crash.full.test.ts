import { describe } from 'vitest';
import { crashTests, seedsFrom } from '../fixtures/crashes.ts';
import { plainWorkload } from '../fixtures/workloads.ts';

describe('after a crash, the journal holds a prefix with everything acknowledged', () => {
  crashTests(plainWorkload, seedsFrom(1, 80));
});
