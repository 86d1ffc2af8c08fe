import type { LaunchedMember } from '@quorate/processes';
import { expect } from 'vitest';
import { eventually, row, small, started } from './cells.ts';

row(
  'a lower request limit refuses new requests, but nothing that is committed',
  ({ requestLimit }) => requestLimit,
  async (cell, { flag, flags = [], largeBytes, refusal }) => {
    const { subject } = cell;
    const [high, low] = [[`--${flag}=${2 * largeBytes}`], [`--${flag}=${0.6 * largeBytes}`]];
    const { cluster, first } = await started(cell, { size: 3, flags }, high);
    const last = cluster.members[2] ?? expect.unreachable();
    const writeLarge = (member: LaunchedMember, key: string) => subject.write(member, [{ key, bytes: largeBytes }]);
    const expectCount = (member: LaunchedMember, count: number, consistency?: 'local') =>
      eventually(async () => expect(await subject.count(member, consistency), member.process.lastWords()).toBe(count));

    // The limits are unequal.
    await last.end('SIGTERM');
    await last.serve({ flags: low });
    await expectCount(first, 0);
    await writeLarge(first, 'replicated');
    await expectCount(last, 1, 'local');

    // The limit is lowered everywhere while one member still lacks a large entry.
    await last.end('SIGTERM');
    await expectCount(first, 1);
    await writeLarge(first, 'missed');
    await Promise.all(cluster.members.map((member) => member.end('SIGKILL')));
    await cluster.serve({ flags: low });
    await expectCount(last, 2);
    await expect(writeLarge(last, 'refused')).rejects.toThrow(refusal);
    await subject.write(last, small('accepted'));
    for (const member of cluster.members) await expectCount(member, 3, 'local');
  },
);
