import { describe } from 'vitest';
import { crashTests, seedsFrom } from '../fixtures/crashes.ts';
import { sharedWorkload } from '../fixtures/workloads.ts';

describe.each(seedsFrom(1, 5))(
  'after a crash, the shared journal holds a prefix with everything acknowledged (part %i)',
  (part) => {
    crashTests(sharedWorkload, seedsFrom(100 * part, 100));
  },
);
