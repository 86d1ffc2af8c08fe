import { expect, test } from 'vitest';
import { DiskHealth } from '../../src/disk-health/disk-health.ts';
import { JournalWatch } from '../../src/disk-health/journal-watch.ts';
import { ScriptedMember } from '../fixtures/scripted-member.ts';

const optionsWith = (stats: object) => ({ storage: { journal: { stats: () => stats } } });
const idle = { writer: { isWriting: false }, tracker: { writing: false }, admission: { unsavedDisks: 0 } };

test.each([{ writer: { isWriting: true } }, { tracker: { writing: true } }, { admission: { unsavedDisks: 1 } }])(
  'a write that hangs in %j is checked at five deadlines',
  (busy) => {
    const checks: number[][] = [];
    let now = 0;
    const diskHealth = { checkMs: 100, journalWaited: (count: number) => checks.push([count, now]) };
    const parts = { member: { diskHealth, options: optionsWith({}) }, ...idle, ...busy };
    const watch = new JournalWatch(parts);
    for (; now < 1000; now = watch.nextDeadlineMs()) watch.checkWrites(now);
    expect(checks).toEqual([1, 2, 3, 4, 5].map((count) => [count, 100 * count]));
    Object.assign(parts, idle);
    watch.checkWrites(1000);
    expect(checks.at(-1)?.[0]).toBe(0);
  },
);

test('a write that waits for the thread pool is named once a minute, and only its time at the disk counts', () => {
  const logged: string[] = [];
  const stats = { waitsForPool: 1 };
  const member = { options: optionsWith(stats), protocols: { core: {} }, alive: true, request() {}, now: () => 0 };
  Object.assign(member, { leading: true, log: (_level: string, text: string) => logged.push(text) });
  const diskHealth = new DiskHealth(member, {});
  const behind = { apply: { open: 1, committed: 2 }, intake: { appendedUpTo: 2 } };
  const watch = new JournalWatch({
    member: Object.assign(member, { diskHealth }),
    ...idle,
    ...behind,
    writer: { isWriting: true },
  });
  let now = 0;
  for (; now < 70_000; now += 1000) {
    watch.checkWrites(now);
    watch.checkLag(now);
  }
  expect([diskHealth.isStalled, diskHealth.isSlow]).toEqual([false, false]);
  expect(logged).toEqual([expect.stringContaining('thread pool'), expect.stringContaining('thread pool')]);
  stats.waitsForPool = 0;
  for (; !diskHealth.isStalled; now += 1000) watch.checkWrites(now);
  expect(now).toBe(75_000);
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

test('frequent turns do not put off the check of a write that hangs', () => {
  const checks: number[] = [];
  const diskHealth = { checkMs: 100, journalWaited: (count: number) => checks.push(count) };
  const watch = new JournalWatch({ member: { diskHealth, options: optionsWith({}) }, ...idle, writer: { isWriting: true } });
  for (let now = 0; now <= 300; now += 10) watch.checkWrites(now);
  expect(checks).toEqual([1, 2, 3]);
});
