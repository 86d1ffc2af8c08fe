import type { Core } from '@quorate/interface';
import type { Action } from '@quorate/simulator';
import { baselinePlan } from './baseline-plan.ts';
import { decorateCore } from './decorate.ts';
import type { KnownBug } from './injected-bug.ts';

function withStoppedClock<M>(core: Core<M>): Partial<Core<M>> {
  let hiddenMs = 0;
  let stoppedAtMs: number | undefined;
  // Whole milliseconds are hidden, and a deadline is reported a little late, so that rounding cannot upset the core.
  const read = (now: number): number => {
    if (stoppedAtMs !== undefined) hiddenMs += Math.max(Math.floor(now - stoppedAtMs) - 1, 0);
    stoppedAtMs = undefined;
    return now - hiddenMs;
  };
  return {
    step: (input, now) => core.step(input, read(now)),
    drain(now) {
      const effects = core.drain(read(now));
      if (effects.quiescent === true && core.status().role.settled) stoppedAtMs = now;
      return { ...effects, nextDeadline: effects.nextDeadline + hiddenMs + 0.001 };
    },
  };
}

const clients = 12;

/**
 * The group quiesces, and its leader is cut off by links that stay open. The clients of the other members return first, and elect
 * a new leader and write. Then those of the old leader return, and read. All this happens before a key's lease can
 * expire, which would wake the old leader early.
 */
const actions: readonly Action[] = [
  { atMs: 450, kind: 'transfer', member: 0, peer: 1, forMs: 0, amount: 0 },
  ...Array.from({ length: clients }, (_, peer): Action => {
    return { atMs: 650, kind: 'client-pause', member: 1, peer, forMs: peer % 3 === 0 ? 600 : 160, amount: 0 };
  }),
  { atMs: 800, kind: 'split', member: 0, peer: 1, forMs: 900, amount: 0 },
];

/** A deposed leader wakes with a lease that seems valid, and serves stale reads. */
export const stoppedLeaderClock: KnownBug = {
  name: 'stopped-leader-clock',
  text: "a quiescent leader's clock stops",
  plants: () => ({ core: (kind) => decorateCore(kind, withStoppedClock) }),
  seconds: 2,
  change: (plan) =>
    baselinePlan(plan, {
      quiesce: { afterMs: 40, lease: { durationMs: 150, maxDrift: 0.01 } },
      idleMs: 10_000,
      workload: { clients, operationsPerSecond: 40, keys: 1 },
      actions,
    }),
};
