import { rmSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { preload, text } from './calls.ts';
import { eventually, row, small, started } from './cells.ts';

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
