import { exploreCore } from '@quorate/conformance/core';
import { describe, expect, test } from 'vitest';
import { exploredCores } from './explored-cores.ts';

describe.each(exploredCores)('$protocol', (kind) => {
  test('survives every placement of one fault', { tags: 'large' }, () => {
    expect(exploreCore(kind).placements).toBeGreaterThan(100);
  });

  test('survives every placement of two isolations', { tags: 'large' }, () => {
    expect(exploreCore(kind, { faults: ['isolate'], depth: 2 }).placements).toBeGreaterThan(1_000);
  });
});
