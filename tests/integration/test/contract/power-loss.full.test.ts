import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { json } from './calls.ts';
import { eventually, row, small, started } from './cells.ts';

// SIGKILL keeps what is written but not synced. power-loss.test.ts loses that too, on simulated disks.

const idlePolls = 15;

/** Waits until a member has answered many polls without writing. Counting answers gives a slow member more time. */
async function untilIdle(member: LaunchedMember): Promise<void> {
  const { directory } = member.plan;
  let [lastWriteMs, polls] = [0, 0];
  await eventually(async () => {
    await json(member, 'GET /status.json');
    const journal = readdirSync(directory, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('journal'));
    expect(journal).not.toEqual([]);
    const writeMs = Math.max(...journal.map((name) => statSync(join(directory, name)).mtimeMs));
    [lastWriteMs, polls] = [writeMs, writeMs === lastWriteMs ? polls + 1 : 0];
    expect(polls).toBeGreaterThanOrEqual(idlePolls);
  });
}

row(
  'the only survivor of an idle cluster has every write and the last membership change',
  (subject) => subject,
  async (cell, subject) => {
    const { cluster, first } = await started(cell, { size: 3 });
    const expectAll = () =>
      eventually(async () => {
        expect(await subject.count(first, 'local')).toBe(3);
        const { nodes, members = nodes } = await json(first, 'GET /status.json');
        expect(members).toHaveLength(4);
      });
    const { name, peerUrl } = await cluster.add();
    await subject.addMember(first, { name, peerUrls: [peerUrl] });
    for (const key of ['a', 'b', 'c']) await subject.write(first, small(key));
    await expectAll();
    await untilIdle(first);
    await Promise.all(cluster.members.map((member) => member.end('SIGKILL')));
    first.start();
    await expectAll();
  },
);
