import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { preload, text } from './calls.ts';
import { eventually, row, small, started } from './cells.ts';
import { kv } from './subjects/kv.ts';

// half-failed-clusters.full.test.ts has whole clusters with cut links and hanging disks, in virtual time.

row(
  'with a hanging disk, says so, refuses writes and returns',
  (subject) => subject,
  async (cell, subject) => {
    const { first: member } = await started(cell, { nodeFlags: [preload('hanging-disk', {})] }, ['--election-timeout=400']);
    const marker = `${member.plan.directory}.hangs`;
    const hasProbes = typeof subject.postPaths !== 'string';
    const writes: Promise<unknown>[] = [];
    const errors: unknown[] = [];
    writeFileSync(marker, '');
    await eventually(async () => {
      // The first writes may still be synced in the event loop. Those that hang end at their deadline, or once the disk returns.
      writes.push(subject.write(member, small(`during-${writes.length}`)).catch((error: unknown) => errors.push(error)));
      const told = hasProbes ? await text(member, 'GET /metrics') : errors.join();
      expect(told).toMatch(hasProbes ? /quorate_(?:node_)?disk_stalled 1/u : /does not complete writes/u);
    });
    await expect(subject.write(member, small('refused'))).rejects.toThrow(/^5\d\d |leader|unavailable|closed the connection/iu);
    if (hasProbes) {
      for (const path of ['/health', '/readyz']) await expect(text(member, `GET ${path}`)).rejects.toThrow(/^503 /u);
      await expect(text(member, 'GET /health')).rejects.toThrow('DISK STALLED');
      await text(member, 'GET /livez');
    }
    rmSync(marker);
    await Promise.all(writes);
    await eventually(() => subject.write(member, small('after')));
    await eventually(() => text(member, 'GET /health'));
  },
);

test('the others replace a leader that hangs in a sync on its event loop, and it syncs on another thread afterwards', async () => {
  const options = { size: 3, nodeFlags: [preload('hanging-disk', {})] };
  const { cluster } = await started({ subject: kv, protocol: 'raft' }, options, ['--election-timeout=400']);
  const position = await cluster.leader();
  const [leader, other] = [cluster.members[position], cluster.members[(position + 1) % 3]];
  const marker = (name: string) => `${leader.plan.directory}.${name}`;
  writeFileSync(marker('blocks'), '');
  // A slow disk may have moved the syncs to the journal's thread, from which they return after some writes.
  const writing = (async () => {
    while (existsSync(marker('blocks'))) await kv.write(leader, small('during')).catch(() => undefined);
  })();
  await eventually(async () => expect(existsSync(marker('blocked'))).toBe(true));
  await eventually(() => kv.write(other, small('elsewhere')));
  rmSync(marker('blocks'));
  await writing;
  expect(await text(leader, 'GET /metrics')).toMatch(/^quorate_journal_sync_mode\{value="pool"\} 1$/mu);
  await eventually(() => kv.write(leader, small('after')));
});
