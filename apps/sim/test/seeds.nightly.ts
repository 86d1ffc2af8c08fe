import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { allOfThemMs, type SeedChoice, seedRunner } from './fixtures/seeds.ts';

const fixed = JSON.parse(readFileSync(new URL('seeds.json', import.meta.url), 'utf8')) as readonly (SeedChoice & {
  readonly why: string;
})[];
const run = seedRunner();

describe('seeds that failed once', () => {
  test.concurrent.each(fixed)(
    '$seed: $why',
    async (choice) => {
      expect((await run(choice)).failures).toEqual([]);
    },
    allOfThemMs,
  );
});
