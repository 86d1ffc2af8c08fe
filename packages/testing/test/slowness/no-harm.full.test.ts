import { describe, expect, test } from 'vitest';
import { cores } from '../busy/shop.ts';
import { drawScenario, runScenario } from './scenario.ts';

const firstSeed = Number(process.env['QUORATE_SEED'] ?? 1);
const runs = Number(process.env['QUORATE_PROPERTY_RUNS'] ?? 2);

describe.each(cores.map(([name, core], i) => [name, core, firstSeed + i * runs] as const))('with %s', (_, core, first) => {
  test.each(Array.from({ length: runs }, (_run, i) => first + i))('healing is no worse than none, at seed %i', async (seed) => {
    const scenario = drawScenario(seed);
    const kept = await runScenario(core, scenario, true);
    const healed = await runScenario(core, scenario, false);
    const story = JSON.stringify({ scenario, kept, healed });
    expect(kept.moves, story).toBe(0);
    expect(healed.moves, story).toBeLessThanOrEqual(3);
    // Within one site, no move is undone for the hop from a caller's own member to the leader.
    expect(healed.latencyMs, story).toBeLessThanOrEqual(1.2 * kept.latencyMs + 1);
    // It takes two moves to learn that a job is the cause. Each aborts a job, and a return delays one.
    expect(healed.finishedJobs, story).toBeGreaterThanOrEqual(kept.finishedJobs - 2);
  });
});
