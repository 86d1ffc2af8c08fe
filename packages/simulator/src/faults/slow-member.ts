import type { SimMember } from '../cluster/sim-member.ts';
import type { Action } from '../plan/action.ts';
import { setBaseline } from './disk-actions.ts';
import type { FaultContext } from './fault-context.ts';

/** Returns the period of a process that is throttled with pauses of `pauseMs`. It runs for the last fifth of each. */
export function throttlePeriodMs(pauseMs: number): number {
  return Math.max(1.25 * pauseMs, 1);
}

/** Keeps a member slow. The fault is renewed in each period, so that it outlasts restarts and can follow the role. */
export function slowMember(nemesis: FaultContext, action: Action, first: SimMember): boolean {
  const { world, cluster } = nemesis;
  const untilMs = world.time.nowMs + action.forMs;
  const renew = (target: SimMember): void => {
    const undo = slowDown(nemesis, action, target);
    nemesis.later(throttlePeriodMs(action.amount), () => {
      undo?.();
      if (world.time.nowMs < untilMs) renew((action.slows === 'role' ? cluster.leader : undefined) ?? target);
    });
  };
  renew(first);
  return true;
}

function slowDown({ world, plan }: FaultContext, { kind, amount }: Action, target: SimMember): (() => void) | undefined {
  if (kind === 'delay') {
    world.network.delayFrom(target.id, amount);
    return () => world.network.delayFrom(target.id, 0);
  }
  if (kind === 'disk-slow') {
    target.medium.faults.sync.ms = amount;
    return () => setBaseline(target, plan.disk);
  }
  target.process?.hold(world.time.nowMs + amount);
  return undefined;
}
