import type { SimMember } from '../cluster/sim-member.ts';
import type { Action, FaultKind } from '../plan/action.ts';
import type { Plan } from '../plan/plan.ts';
import type { FaultContext } from './fault-context.ts';
import { oneWay } from './partitions.ts';

/** An allowance for frames that were in flight or queued when the leader was cut off. */
const inFlightMs = 50;

/** Faults that delay the leader or its clock, or that let a response reach it long after it was sent. */
const delayingKinds: ReadonlySet<FaultKind> = new Set([
  'pause',
  'stall',
  'clock-jump',
  'clock-rate',
  'delay',
  'loss',
  'duplicate',
  'reorder',
  'replay',
  'bandwidth',
  'disk-slow',
  'disk-stuck',
  'overload',
  'large-reads',
]);

/** Returns the time within which a leader must notice that it is cut off. A quiescent one counts from the end of its links. */
export function cutOffBoundMs({ electionTimeoutMs, quiesce, idleMs }: Plan): number {
  return (quiesce === undefined ? 0 : idleMs) + 2 * electionTimeoutMs + inFlightMs;
}

/** True if `other` may make the leader miss that deadline. A fault's effects, such as a backlog, can outlast the fault itself. */
export function disturbsCutOff(other: Action, cut: Action, plan: Plan): boolean {
  const isNear = other.atMs <= cut.atMs + cutOffBoundMs(plan) && other.atMs + 2 * other.forMs + 1000 >= cut.atMs;
  return isNear && delayingKinds.has(other.kind);
}

/**
 * Cuts a settled leader off from the other members, in one or both directions, while clients can still reach it. Checks that it
 * notices in time and stops its leader tasks.
 */
export function cutOffLeader(nemesis: FaultContext, action: Action, leader: SimMember): boolean {
  const { cluster, plan, world } = nemesis;
  const { process, replica, record } = leader;
  const config = cluster.configs.newest;
  if (replica?.status().settled !== true || config.voters.length < 3) return false;
  const hadDuties = record.hasDuties === true;
  const deaf = oneWay(leader.id, true, cluster.members.length);
  const mute = oneWay(leader.id, false, cluster.members.length);
  const name = `${action.kind} ${action.atMs}`;
  world.network.block(name, (from, to) => (action.amount < 2 / 3 && deaf(from, to)) || (action.amount > 1 / 3 && mute(from, to)));
  nemesis.later(action.forMs, () => world.network.block(name, undefined));
  const boundMs = cutOffBoundMs(plan);
  if (action.forMs <= boundMs || plan.actions.some((other) => disturbsCutOff(other, action, plan))) return true;
  nemesis.later(boundMs, () => {
    // After a membership change, the leader may form a quorum on its own.
    if (leader.process !== process || cluster.configs.newest !== config) return;
    const left = replica.status().settled
      ? 'still acts as the leader'
      : record.hasDuties === true
        ? 'still runs its leader tasks'
        : undefined;
    if (left !== undefined)
      world.ledger.violate('leader-told', `member ${leader.id} ${left}, ${boundMs} ms after it was cut off`);
    else if (hadDuties) world.ledger.borne(action);
  });
  return true;
}
