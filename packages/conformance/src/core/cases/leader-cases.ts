import { expectEqual, expectPresent, expectThat } from '../../expectation.ts';
import type { CoreCase } from './core-case.ts';
import { learnersFor, type CoreSubject } from '../core-subject.ts';
import { Group } from '../group/group.ts';

/**
 * Cases about leadership. Every case also checks that an epoch has at most one ready leader, that a leader is ready before it is
 * settled, and that every role change is reported.
 */
export const leaderCases: readonly CoreCase[] = [
  { name: 'elects one leader, whom everybody follows, in groups of one to five', needs: [], check: elects },
  {
    name: 'elects another leader when the leader is gone, and keeps what was acknowledged',
    needs: ['failover'],
    check: replacesLeader,
  },
  { name: 'follows the newer leader when the older one comes back', needs: ['failover'], check: deposes },
  { name: 'elects nobody and decides nothing without a quorum', needs: [], check: needsQuorum },
  { name: 'elects through one member that reaches the others', needs: ['partialLinks'], check: electsThroughBridge },
  { name: 'hands leadership over when it is asked to', needs: ['failover'], check: transfers },
  { name: 'bears suspicion, campaigns and transfers that make no sense', needs: [], check: toleratesInvalidHints },
  { name: 'lets learners learn, and does not count them', needs: ['reconfigure'], check: learners },
  { name: 'sleeps between heartbeats: an idle group wakes up a bounded number of times', needs: [], check: idles },
];

function elects<M>(subject: CoreSubject<M>): void {
  for (const voters of [1, 2, 3, 5]) {
    const group = new Group(subject, { voters });
    const leader = group.elect();
    expectEqual(
      group.up.filter(({ status }) => status.role.ready).length,
      1,
      `exactly one of ${voters} voters is a ready leader`,
    );
    group.commit(3);
    expectEqual(group.leader?.id, leader.id, 'a healthy leader keeps its leadership');
    group.verify();
  }
}

function replacesLeader<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const first = group.elect();
  group.commit(5);
  const before = group.record.commands.length;
  group.crash(first.id);
  const second = group.elect();
  expectThat(second.id !== first.id, 'another member becomes the leader after the leader crashed');
  expectThat(second.appliedIndex >= before, 'the new leader has applied all acknowledged entries');
  group.commit(5);
  group.restart(first.id);
  group.calm();
}

function deposes<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const old = group.elect();
  group.commit();
  group.isolate(old.id);
  // The isolated leader appends more entries than the majority will, so its uncommitted entries conflict with theirs when it
  // returns.
  group.propose(old, 12);
  group.settle();
  group.elect(group.others(old.id));
  const newLeader = expectPresent(group.leader, 'there is a leader');
  expectThat(newLeader.id !== old.id, 'the majority elects a new leader while the old one is isolated');
  const before = newLeader.status.last;
  group.propose(newLeader, 3);
  group.until(() => newLeader.appliedIndex >= before + 3, 'the new leader commits entries');
  group.heal();
  const follows = (): boolean => old.appliedIndex >= before + 3 && old.status.role.leader === group.leader?.id;
  group.until(follows, 'the old leader follows the new one and applies the entries that it missed');
  group.crash(old.id);
  group.restart(old.id);
  group.calm();
}

function needsQuorum<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  const leader = group.elect();
  group.commit();
  for (const { id } of group.others(leader.id)) group.crash(id);
  const { acknowledged } = group.record;
  group.propose(leader, 3);
  group.advance(6 * subject.settleMs);
  expectEqual(group.record.acknowledged, acknowledged, 'one voter out of three cannot raise the highest applied index alone');
  group.crash(leader.id);
  group.restart(leader.id);
  group.advance(6 * subject.settleMs);
  expectThat(!leader.status.role.ready, 'one voter out of three cannot elect itself');
  expectEqual(
    group.record.acknowledged,
    acknowledged,
    'one voter out of three cannot raise the highest applied index alone after a restart',
  );
  group.calm();
}

function electsThroughBridge<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  group.cut(1, 2);
  group.until(() => group.leader !== undefined, 'a leader is settled although two members do not reach each other');
  const { acknowledged } = group.record;
  group.until(() => {
    const { leader } = group;
    if (leader !== undefined) group.propose(leader);
    return group.record.acknowledged > acknowledged + 3;
  }, 'the group commits a new command');
  group.calm();
}

function transfers<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  for (let round = 0; round < 3; round++) {
    const from = group.elect();
    const to = expectPresent(group.others(from.id)[round % 2], 'there is another member');
    group.commit(2);
    from.input({ type: 'transfer', to: to.id });
    group.until(
      () => group.leader?.id === to.id,
      `member ${to.id} becomes the leader after a leadership transfer from ${from.id}`,
    );
    group.elect();
  }
  group.calm();
}

function toleratesInvalidHints<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3, learners: learnersFor(subject, 1) });
  const leader = group.elect();
  for (const member of group.members) {
    for (const peer of [1, 2, 3, 4, 99]) member.input({ type: 'suspect', peer });
    for (const to of [1, 2, 3, 4, 99]) member.input({ type: 'transfer', to });
    member.input({ type: 'wake' });
    member.input({ type: 'campaign' });
    group.settle();
  }
  group.propose(leader);
  group.calm();
}

function learners<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3, learners: 2 });
  const leader = group.elect();
  group.commit(4);
  for (const learner of [4, 5])
    expectEqual(group.member(learner).status.role.role, 'learner', 'a non-voting member reports the role "learner"');
  for (const voter of [1, 2, 3]) if (voter !== leader.id) group.crash(voter);
  const { acknowledged } = group.record;
  group.propose(leader);
  group.advance(4 * subject.settleMs);
  expectEqual(
    group.record.acknowledged,
    acknowledged,
    'learners do not count towards the quorum, so the highest applied index stays the same',
  );
  for (const learner of [4, 5])
    expectThat(group.member(learner).status.role.role === 'learner', 'a learner never becomes a candidate');
  group.calm();
}

function idles<M>(subject: CoreSubject<M>): void {
  const group = new Group(subject, { voters: 3 });
  group.elect();
  group.commit();
  group.advance(subject.settleMs);
  for (const member of group.members) member.wakes = 0;
  group.advance(20 * subject.settleMs);
  for (const { id, wakes } of group.members)
    expectThat(
      wakes <= 20 * 400,
      `an idle member wakes at most 400 times per settleMs (member ${id}: ${wakes} times in 20 × settleMs)`,
    );
  const alone = new Group(subject, { voters: 3 });
  for (const id of [1, 2, 3]) alone.isolate(id);
  alone.advance(20 * subject.settleMs);
  for (const { id, wakes } of alone.members)
    expectThat(
      wakes <= 20 * 400,
      `an isolated member wakes at most 400 times per settleMs (member ${id}: ${wakes} times in 20 × settleMs)`,
    );
}
