import { expect, test } from 'vitest';
import { fuzz } from '../../src/index.ts';
import { queueWith } from './fixtures/queue.ts';

// A false alarm would send users looking for a bug that their state does not have.
test.each([1, 101, 201, 301])('a correct state passes a hundred seeds from %i', { timeout: 600_000 }, async (firstSeed) => {
  expect((await fuzz({ ...queueWith(), firstSeed, seeds: 100 })).seeds).toBe(100);
});
