import { expect, it, vi } from 'vitest';
import { sampleEntries } from '@quorate/conformance/internal';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { openNow, simJournal } from '../fixtures/subject.ts';

/** A journal whose log grows and is compacted in cycles. Two entries fill a segment. */
function cycling() {
  const disk = new SimDisk({ random: seeded(1), deferred: true });
  const journal = simJournal(disk);
  openNow(disk, journal);
  let last = 0;
  const append = (text: string, compacts: boolean): void => {
    last++;
    journal.append({ entries: [sampleEntries(last, [text])], commit: last, ...(compacts && { compactBelow: last }) });
    journal.flush();
    disk.run();
  };
  const cycle = (segments: number): void => {
    for (let i = 0; i < 2 * segments; i++) append('x'.repeat(30_000), false);
    append('mark', true);
    append('next', false);
  };
  return { disk, cycle, last: () => last };
}

it('a steady journal creates and removes at most two files per 20 that it fills', () => {
  const { disk, cycle } = cycling();
  cycle(20);
  const [open, remove] = [vi.spyOn(disk, 'open'), vi.spyOn(disk, 'remove')];
  for (let i = 0; i < 3; i++) cycle(20);
  expect(open.mock.calls.filter(([, mode]) => mode === 'create').length).toBeLessThanOrEqual(6);
  expect(remove.mock.calls.filter(([path]) => !path.endsWith('.tmp')).length).toBeLessThanOrEqual(6);
});

it('a segment for which the journal waits is filled with one write', () => {
  const disk = new SimDisk({ random: seeded(1), deferred: true });
  const write = vi.spyOn(disk, 'write');
  openNow(disk, simJournal(disk, { segmentBytes: 8 << 20 }));
  const sizes = write.mock.calls.map(([, , chunks]) => chunks.reduce((sum, { length }) => sum + length, 0));
  expect(sizes.filter((bytes) => bytes >= 1 << 20)).toEqual([8 << 20]);
});

it('a journal that needs fewer segments removes the others', () => {
  const { disk, cycle } = cycling();
  cycle(20);
  expect(disk.paths().length).toBeGreaterThan(18);
  cycle(2);
  cycle(2);
  expect(disk.paths().length).toBeLessThanOrEqual(4);
});

it('recovery opens no segment that waits for its reuse, and removes them', () => {
  const { disk, cycle, last } = cycling();
  cycle(20);
  const open = vi.spyOn(disk, 'open');
  expect(openNow(disk, simJournal(disk, { incarnation: 2 }))).toMatchObject({ commit: last() });
  expect(open.mock.calls.length).toBeLessThan(8);
  expect(disk.paths().length).toBeLessThanOrEqual(4);
});
