import { expect, test } from 'vitest';
import { JournalWatch } from '../../src/disk-health/journal-watch.ts';
import { ScriptedMember } from '../fixtures/scripted-member.ts';

const idle = { writer: { isWriting: false }, tracker: { writing: false }, admission: { unsavedDisks: 0 } };

test.each([{ writer: { isWriting: true } }, { tracker: { writing: true } }, { admission: { unsavedDisks: 1 } }])(
  'a write that hangs in %j is checked at five deadlines',
  (busy) => {
    const checks: number[][] = [];
    let now = 0;
    const diskHealth = { checkMs: 100, journalWaited: (count: number) => checks.push([count, now]) };
    const parts = { member: { diskHealth }, ...idle, ...busy };
    const watch = new JournalWatch(parts);
    for (; now < 1000; now = watch.nextDeadlineMs()) watch.checkWrites(now);
    expect(checks).toEqual([1, 2, 3, 4, 5].map((count) => [count, 100 * count]));
    Object.assign(parts, idle);
    watch.checkWrites(1000);
    expect(checks.at(-1)?.[0]).toBe(0);
  },
);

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
