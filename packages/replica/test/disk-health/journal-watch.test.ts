import { expect, test } from 'vitest';
import { JournalWatch } from '../../src/disk-health/journal-watch.ts';

test('a write that hangs is checked at five deadlines', () => {
  const checks: number[][] = [];
  let now = 0;
  const diskHealth = { checkMs: 100, journalWaited: (count: number) => checks.push([count, now]) };
  const watch = new JournalWatch({ member: { diskHealth }, writer: { isWriting: true } });
  for (; now < 1000; now = watch.nextDeadlineMs()) watch.checkWrites(now);
  expect(checks).toEqual([1, 2, 3, 4, 5].map((count) => [count, 100 * count]));
});
