import { Group } from '@quorate/conformance/core';

/** A group of cores with the steps that several stories share. It begins with a leader and one committed command. */
export class Scene extends Group {
  constructor(kind, setup = {}) {
    super({ kind, settleMs: 500 }, { voters: 3, audit: false, ...setup });
    // Two leaders of one epoch are only a cause. A story goes on until a client could see the harm.
    this.record.noteReady = () => {};
    this.first = this.elect();
    this.commit();
    this.advance(50);
    this.followers = this.others(this.first.id);
  }

  /** Runs up to the very message that makes `isOver` true. Gives up after ten election timeouts, as a correct core may never get there. */
  runUntil(isOver, allow = (_flight) => true) {
    const goesOn = (flight) => !isOver() && allow(flight);
    for (let ms = 0; ms < 1_000 && !isOver(); ms++) this.advance(1, goesOn);
  }

  /** Cuts every link that leaves `members`, and restores all others. */
  partition(...members) {
    this.heal();
    for (const one of members) for (const other of this.members) if (!members.includes(other)) this.cut(one.id, other.id);
  }

  /** Returns the settled leader that `members` elect, or the first of them if there is none. */
  leaderAmong(members, allow) {
    const find = () => members.find(({ isUp, status }) => isUp && status.role.settled);
    this.runUntil(() => find() !== undefined, allow);
    return find() ?? members[0];
  }

  /** Lets the leader of `members` acknowledge commands, and stops before another member hears that they are committed. */
  acknowledge(members, count = 1, allow) {
    const leader = this.leaderAmong(members, allow);
    const last = leader.status.last + count;
    this.propose(leader, count);
    this.runUntil(() => leader.appliedIndex >= last, allow);
    return leader;
  }

  /** Restarts a member without its unsynced writes. */
  powerCycle(member) {
    this.crash(member.id);
    member.syncs = true;
    this.restart(member.id);
  }

  /** Lets only `members` go on. If they have lost an acknowledged entry, they put another in its place. */
  goOnWith(...members) {
    for (const { id } of this.up) if (!members.some((member) => member.id === id)) this.crash(id);
    this.heal();
    this.acknowledge(members, 20);
  }
}

export const between =
  (...members) =>
  ({ from, to }) =>
    [from, to].every((id) => members.some((member) => member.id === id));
