import { expect, test } from 'vitest';
import { JournalWatch } from '../../src/disk-health/journal-watch.ts';
import { ScriptedMember } from '../fixtures/scripted-member.ts';

test('a write that hangs is checked at five deadlines', () => {
  const checks: number[][] = [];
  let now = 0;
  const diskHealth = { checkMs: 100, journalWaited: (count: number) => checks.push([count, now]) };
  const watch = new JournalWatch({ member: { diskHealth }, writer: { isWriting: true } });
  for (; now < 1000; now = watch.nextDeadlineMs()) watch.checkWrites(now);
  expect(checks).toEqual([1, 2, 3, 4, 5].map((count) => [count, 100 * count]));
});

test('a replica that has stopped no longer keeps its node withdrawn', () => {
  const { node, cluster } = new ScriptedMember();
  const reports: boolean[] = [];
  const { diskStall } = node.replica.hooks;
  diskStall.delegate({ report: (_witness, isStalled) => reports.push(isStalled) }, true);
  diskStall.note({}, 'the engine hangs');
  node.replica.stop({ handOver: false, deadlineMs: 0 }, () => {});
  cluster.world.until(() => node.replica.status().state === 'stopped', 'the stop');
  expect(reports).toEqual([true, false]);
});
