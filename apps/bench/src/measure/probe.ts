import { median } from './statistics/median.ts';
import { syncTimes } from './calibrate/sync-times.ts';

const rounds = 7;
const syncs = 8;
const steps = 2_000_000;

/**
 * Times a small fixed amount of CPU work and syncs in `directory`, and returns the median in milliseconds. A change between two
 * calls indicates other load on the machine.
 */
export function probeMs(directory: string): number {
  const { p50Ms } = syncTimes(directory, { segment: 'recycled', bytes: 4096, durationMs: 30 });
  return median(Array.from({ length: rounds }, spinMs)) + syncs * p50Ms;
}

function spinMs(): number {
  const began = performance.now();
  let state = 1;
  for (let i = 0; i < steps; i++) state = (Math.imul(state, 1_103_515_245) + 12_345) | 0;
  // Using the result keeps the compiler from removing the loop. The lowest bit alternates, so it is 1 after an even number of
  // steps.
  if ((state & 1) !== 1) throw new Error('the CPU probe computed a wrong result');
  return performance.now() - began;
}
