import process from 'node:process';
import { exploreCore, type FaultKind } from '@quorate/conformance/core';
import { describe, expect, test } from 'vitest';
import { exploredCores } from './explored-cores.ts';

// All 66 pairs of kinds would take too long, so the random placements stand in for the others.
const sets: readonly { faults: readonly FaultKind[] }[] = [
  { faults: ['isolate', 'read'] },
  { faults: ['crash', 'stall'] },
  { faults: ['lose', 'snapshot'] },
  { faults: ['delay', 'transfer'] },
];
const seed = Number(process.env['QUORATE_SEED'] ?? 1);

describe.each(exploredCores)('$protocol', { timeout: 600_000 }, (kind) => {
  test.each(sets)('survives every placement of two faults of $faults', ({ faults }) => {
    expect(exploreCore(kind, { faults, depth: 2 }).placements).toBeGreaterThan(100);
  });

  test(`survives random placements of six faults of any kind (seed ${seed})`, () => {
    expect(exploreCore(kind, { depth: 6, samples: 300, seed }).placements).toBe(1_800);
  });
});
