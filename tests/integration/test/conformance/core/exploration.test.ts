import { exploreCore } from '@quorate/conformance/core';
import { describe, expect, test } from 'vitest';
import { exploredCores } from './explored-cores.ts';

describe.each(exploredCores)('$protocol', (kind) => {
  test('survives every placement of one fault', { tags: 'large', timeout: 180_000 }, () => {
    expect(exploreCore(kind).placements).toBeGreaterThan(100);
  });

  test('survives every placement of two isolations', { tags: 'large', timeout: 180_000 }, () => {
    expect(exploreCore(kind, { faults: ['isolate'], depth: 2 }).placements).toBeGreaterThan(1_000);
  });
});
