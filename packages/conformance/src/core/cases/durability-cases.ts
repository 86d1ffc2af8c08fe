import type { MemberId } from '@quorate/interface';
import { expectEqual, expectPresent, expectThat } from '../../expectation.ts';
import type { CoreCase } from './core-case.ts';
import type { PlannedCrash } from '../group/core-member.ts';
import type { CoreSubject } from '../core-subject.ts';
import { Group } from '../group/group.ts';

/**
 * Cases about durability. Every case also checks that a message waits only for a write that the core has emitted, and that a
 * member applies only entries that are on its own disk.
 */
export const durabilityCases: readonly CoreCase[] = [
  { name: 'decides nothing that the disks of a quorum do not hold', needs: [], check: waitsForQuorum },
  { name: 'decides without the slowest disk', needs: [], check: outlivesSlowDisk },
  { name: 'applies nothing that its own disk does not hold, also where a quorum does', needs: [], check: waitsForOwnDisk },
  { name: 'applies what its disk holds while the mark of its snapshot waits for the disk', needs: [], check: waitsForNoMark },
  {
    name: 'comes back from a crash in the turn of any write, lost or kept, sent or not',
    needs: [],
    check: survivesCrashAtAnyWrite,
  },
  { name: 'comes back with any number of its last writes', needs: [], check: survivesLostTail },
  { name: 'keeps everything through restarts of all members at once', needs: [], check: survivesFullRestart },
];

function waitsForQuorum<M>(subject: CoreSubject<M>): void {
  for (const voters of [1, 3, 5]) {
    const group = new Group(subject, { voters });
    const leader = group.elect();
    group.commit();
    const { acknowledged } = group.record;
    // These members could elect a leader among themselves, so no commit is safe without one of their disks.
    const hanging = [...group.others(leader.id), leader].slice(0, subject.kind.votersNeeded?.(voters) ?? (voters + 1) / 2);
    for (const member of hanging) member.syncs = false;
    group.propose(leader, 3);
    group.settle();
    group.advance(subject.settleMs / 50);
    expectEqual(
      group.record.acknowledged,
      acknowledged,
      `the highest applied index stays the same while ${hanging.length} of ${voters} disks do not sync`,
    );
    for (const member of hanging) {
      member.syncs = true;
      member.sync();
    }
    group.until(() => group.record.acknowledged >= acknowledged + 3, 'the proposals are committed once the disks sync again');
    group.calm();
  }
}

function outlivesSlowDisk<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const leader = group.elect();
  group.commit();
  const slow = expectPresent(group.others(leader.id)[0], 'there is another member');
  slow.syncs = false;
  const { acknowledged } = group.record;
  const { appliedIndex } = slow;
  group.propose(leader, 3);
  group.until(() => group.record.acknowledged >= acknowledged + 3, 'entries are committed when two of three disks sync');
  expectEqual(slow.appliedIndex, appliedIndex, "a member's applied index stays the same while its own disk does not sync");
  group.calm();
}

function waitsForOwnDisk<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const leader = group.elect();
  group.commit();
  leader.syncs = false;
  const { appliedIndex } = leader;
  group.propose(leader, 3);
  group.settle();
  group.advance(subject.settleMs / 50);
  expectEqual(leader.appliedIndex, appliedIndex, "a leader's applied index stays the same while its own disk does not sync");
  group.calm();
}

/**
 * With a slow disk, many writes are queued. Entries that were written before a snapshot mark must be applied as soon as they are
 * durable, without waiting for the write of the mark.
 */
function waitsForNoMark<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const leader = group.elect();
  group.commit();
  leader.syncs = false;
  const { appliedIndex } = leader;
  group.propose(leader, 3);
  // The other members answer only after the mark was written.
  const toOthers = ({ to }: { readonly to: MemberId }): boolean => to !== leader.id;
  group.settle(toOthers);
  const { unsynced } = leader.disk;
  expectThat(unsynced > 0, 'the proposals are written but not yet synced');
  leader.takeSnapshot();
  group.settle(toOthers);
  group.settle();
  expectThat(leader.disk.unsynced > unsynced, 'the snapshot mark is written but not yet synced');
  leader.sync(unsynced);
  group.settle();
  expectThat(
    leader.appliedIndex >= appliedIndex + 3,
    'committed entries are applied once they are durable, even if a later snapshot mark is not',
  );
  group.calm();
}

/** Elects a leader and commits commands, while one member crashes at a planned write; then all members restart. */
function survivesCrashAtAnyWrite<M>(subject: CoreSubject<M>): void {
  let crashes = 0;
  for (const id of [1, 2, 3])
    for (let write = 1; write <= 10; write++)
      for (const kept of [false, true])
        for (const sent of [false, true]) if (crashAt(subject, id, { write, kept, sent })) crashes++;
  expectThat(crashes >= 60, `at least 60 of the 120 scheduled crashes happen (${crashes})`);
}

function crashAt<M>(subject: CoreSubject<M>, id: number, planned: PlannedCrash): boolean {
  const group = new Group(subject, { voters: 3, audit: false });
  const member = group.member(id);
  member.plannedCrash = planned;
  for (let i = 0; i < 6; i++) {
    group.advance(subject.settleMs / 4);
    for (const leader of group.up.filter(({ status }) => status.role.ready)) group.propose(leader, 1 + (i % 3));
    if (i === 4) group.leader?.takeSnapshot();
  }
  const crashed = !member.isUp;
  group.calm();
  return crashed;
}

function survivesLostTail<M>(subject: CoreSubject<M>): void {
  for (const role of ['leader', 'follower'] as const)
    for (let kept = 0; kept <= 4; kept++) {
      const group = new Group(subject, { voters: 3 });
      const leader = group.elect();
      group.commit();
      const victim = role === 'leader' ? leader : expectPresent(group.others(leader.id)[0], 'there is a follower');
      victim.syncs = false;
      for (let i = 0; i < 4; i++) {
        group.propose(leader, 1);
        group.settle();
      }
      expectThat(victim.disk.unsynced >= 2, 'at least two writes are not yet synced');
      group.crash(victim.id, kept);
      group.advance(subject.settleMs / 10);
      group.restart(victim.id);
      group.calm();
    }
}

function survivesFullRestart<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  group.elect();
  for (let round = 0; round < 3; round++) {
    group.commit(4);
    const before = group.record.commands.length;
    if (round === 1) for (const member of group.members) member.takeSnapshot();
    group.settle();
    for (const { id } of group.members) group.crash(id);
    for (const { id } of group.members) group.restart(id);
    for (const { id, disk, status } of group.members) {
      expectThat(
        status.commit >= disk.recover().commit,
        `after a restart, member ${id} has at least the commit index that its journal holds`,
      );
      expectThat(!status.role.ready, 'no member is a ready leader immediately after a restart');
    }
    group.calm();
    expectThat(group.record.commands.length > before, 'the group commits new commands after all members restarted');
  }
}
