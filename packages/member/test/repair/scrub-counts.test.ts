import type { ScrubEvent } from '@quorate/interface';
import { memoryStorage } from '@quorate/storage-memory';
import { expect, test, vi } from 'vitest';
import { Cluster } from '../fixtures/cluster.ts';

test("a member counts what its storage's scrub reports, and logs only damage as an error", async () => {
  const cluster = new Cluster({}, ['a']);
  const scrub = (_intervalMs: number, report: (event: ScrubEvent) => void) => {
    for (const type of ['found', 'found', 'skipped', 'repaired'] as const) report({ type, text: type });
    report({ type: 'passed', bytes: 9 });
    return () => {};
  };
  const member = await cluster.open('a', { storage: Object.assign(memoryStorage({ host: cluster.world.host() }), { scrub }) });
  expect(member.status().counters).toMatchObject({ damageFound: 2, damageRepaired: 1, scrubPasses: 1, scrubBytes: 9 });
  expect(cluster.errors).toEqual(['found', 'found']);
});

test('an interval of 0 turns the scrub off', async () => {
  const cluster = new Cluster({ scrubIntervalMs: 0 }, ['a']);
  const scrub = vi.fn<() => void>();
  await cluster.open('a', { storage: Object.assign(memoryStorage({ host: cluster.world.host() }), { scrub }) });
  expect(scrub).not.toHaveBeenCalled();
});
