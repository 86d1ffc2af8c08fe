import type { MemberId } from '@quorate/interface';
import { expectEqual, expectThat } from '../../expectation.ts';
import type { CoreCase } from './core-case.ts';
import type { CoreMember } from '../group/core-member.ts';
import { learnersFor, type CoreSubject } from '../core-subject.ts';
import { configOf, Group } from '../group/group.ts';
import type { Flight } from '../group/group.ts';

/**
 * Cases about a leader that loses its quorum. It must stop reporting `settled`, because the replica then stops the state
 * machine's leader tasks. Safety does not depend on that, so a core may leave it out altogether, as the Raft paper does.
 */
export const lostQuorumCases: readonly CoreCase[] = [
  {
    name: 'tells a leader without a quorum so within two election timeouts',
    needs: ['failover'],
    skipReason: neverNotices,
    check: noticesLostQuorum,
  },
  {
    name: 'tells a leader so that loses its quorum during a change of members',
    needs: ['failover', 'reconfigure'],
    skipReason: neverNotices,
    check: noticesDuringChange,
  },
];

/**
 * A network partition: returns true for the messages that still arrive. `lost` lists the members from which the leader is cut
 * off.
 */
type Partition = (flight: Flight<unknown>, leader: MemberId, lost: readonly MemberId[]) => boolean;

const partitions: Readonly<Record<string, Partition>> = {
  'cannot receive': ({ from, to }, leader, lost) => to !== leader || !lost.includes(from),
  'cannot send': ({ from, to }, leader, lost) => from !== leader || !lost.includes(to),
  'can neither send nor receive': ({ from, to }, _leader, lost) => !lost.includes(from) && !lost.includes(to),
};

/** The number of steps in which the test advances through one election timeout. */
const steps = 10;

function timeoutOf<M>({ electionTimeoutMs, kind, settleMs }: CoreSubject<M>): number {
  return electionTimeoutMs ?? kind.electionTimeoutMs ?? settleMs;
}

function neverNotices<M>(subject: CoreSubject<M>): string | undefined {
  if (subject.kind.abilities.failover === false) return undefined;
  try {
    const group = new Group(subject, { voters: 3, audit: false });
    const leader = group.elect();
    for (const { id } of group.others(leader.id)) group.crash(id);
    group.advance(20 * timeoutOf(subject));
    if (!leader.status.role.settled) return undefined;
    return `without checkQuorum: ${subject.kind.protocol} keeps a leader that has lost its quorum, whose leader tasks then go on`;
  } catch {
    // The case itself meets the same failure, and reports it.
    return undefined;
  }
}

function noticesLostQuorum<M>(subject: CoreSubject<M>): void {
  // A core that checks its quorum periodically must notice in time, at whatever point of the period the quorum is lost.
  for (const phase of [0, 0.15, 0.5, 0.85]) {
    for (const [what, partition] of Object.entries(partitions)) {
      const group = new Group(subject, { voters: 3, learners: learnersFor(subject, 1) });
      const leader = group.elect();
      group.commit();
      const [dead = 0, lost = 0] = [1, 2, 3].filter((id) => id !== leader.id);
      // With the third voter down, no new leader can depose this one. It must notice the loss by itself, without counting the
      // learner.
      group.crash(dead);
      group.advance((3 + phase) * timeoutOf(subject));
      expectEqual(group.leader?.id, leader.id, 'a leader keeps its leadership while it has a quorum');
      expectUnsettled(group, leader, {
        what,
        allow: (flight) => partition(flight, leader.id, [lost]),
        timeoutMs: timeoutOf(subject),
      });
      group.calm();
    }
  }
}

function noticesDuringChange<M>(subject: CoreSubject<M>): void {
  for (const side of ['old', 'new']) {
    const group = new Group(subject, { voters: 3, learners: 2 });
    const leader = group.elect();
    group.commit();
    const old = [1, 2, 3].filter((id) => id !== leader.id);
    for (const id of side === 'old' ? old : [4, 5]) group.isolate(id);
    leader.input({ type: 'reconfigure', change: configOf([leader.id, 4, 5], old), expectedId: leader.status.config.id });
    expectUnsettled(group, leader, { what: `lost the ${side} voters`, allow: () => true, timeoutMs: timeoutOf(subject) });
    group.calm();
  }
}

function expectUnsettled<M>(
  group: Group<M>,
  leader: CoreMember<M>,
  {
    what,
    allow,
    timeoutMs,
  }: { readonly what: string; readonly allow: (flight: Flight<M>) => boolean; readonly timeoutMs: number },
): void {
  for (let step = 1; step <= 6 * steps; step++) {
    // Reads keep arriving at the leader. It must not take them as proof that its own messages get through.
    for (const member of group.up) member.read();
    group.advance(timeoutMs / steps, allow);
    if (step >= 2 * steps)
      expectThat(!leader.status.role.settled, `a leader that ${what} is not settled ${step / steps} election timeouts later`);
  }
}
