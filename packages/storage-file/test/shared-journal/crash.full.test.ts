import { describe, it } from 'vitest';
import { checkBitFlips } from '../fixtures/bit-flips.ts';
import { crashTests, seedsFrom } from '../fixtures/crashes.ts';
import { sharedWorkload } from '../fixtures/workloads.ts';

// crash.nightly.ts runs more seeds.
describe('after a crash, the shared journal holds a prefix with everything acknowledged', () => {
  crashTests(sharedWorkload, seedsFrom(1, 20));
});

describe('a flipped bit in a segment of the shared journal', () => {
  it.each(['crash', 'close'] as const)('is reported with file and offset, unless it hit unused bytes (after a %s)', (end) =>
    checkBitFlips(sharedWorkload, end),
  );
});
