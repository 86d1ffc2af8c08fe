import { drawKinds } from '../random-source.ts';
import type { RandomSource } from '../random-source.ts';
import { readsMs } from '../load/large-reads.ts';
import { loadMs } from '../load/overload.ts';
import type { Action } from './action.ts';
import type { Plan } from './plan.ts';

/** The fault-free time before a load that is tested in isolation. */
const calmMs = 4000;

/**
 * Adds an overload or large reads to one plan in four. In half of these plans no other fault overlaps the load and the members
 * have ordinary limits, so that the cluster's capacity is known.
 */
export function withLoad(chance: RandomSource, plan: Plan): Plan {
  const next = chance.stream(drawKinds.schedule, 1);
  const isLoaded = next() < 1 / 4;
  const isAlone = next() < 0.5;
  const load = drawLoad(next);
  const lastsMs = load.kind === 'overload' ? loadMs(load.forMs) : readsMs(load.forMs);
  const room = plan.chaosMs - lastsMs - calmMs;
  if (!isLoaded || room <= 0) return plan;
  const atMs = calmMs + next() * room;
  const { actions, enabled } = plan;
  // The commands of a load are large, so the links need queues that match the members' limits.
  const loaded = { ...plan, enabled: [...enabled, load.kind], queueBytes: ordinary.queueBytes };
  if (!isAlone) return { ...loaded, actions: inOrder([...actions, { ...load, atMs }]) };
  const calm = withRoomForLoad(loaded, atMs, lastsMs);
  return { ...calm, actions: inOrder([...calm.actions, { ...load, atMs }]) };
}

/** Removes the faults around a period, and gives the members ordinary limits. */
export function withRoomForLoad(plan: Plan, atMs: number, lastsMs: number): Plan {
  const actions = plan.actions.filter((other) => other.atMs > atMs + lastsMs || other.atMs + other.forMs < atMs - calmMs);
  return { ...plan, ...ordinary, actions };
}

function drawLoad(next: () => number): Omit<Action, 'atMs'> {
  const about = { member: 0, peer: 1 + Math.floor(next() * 2) };
  if (next() < 0.5) return { ...about, kind: 'overload', forMs: 3000 + next() * 2000, amount: 2 + next() * 3 };
  return { ...about, kind: 'large-reads', forMs: 1000 + next() * 3000, amount: 0 };
}

const ordinary = {
  delivery: 'fifo',
  electionTimeoutMs: 1000,
  heartbeatMs: 100,
  // With this variant no protocol uses a rare option, such as ZAB's low counter limit, which forces frequent elections.
  variant: 0.555,
  limits: { snapshotGrowthBytes: 0, retryMs: 20, longReads: 8 },
  queueBytes: 33_554_432,
  loop: { inputsPerTurn: 64, turnMs: 0.1, lookMs: 0 },
} as const;

function inOrder(actions: readonly Action[]): readonly Action[] {
  return actions.toSorted((a, b) => a.atMs - b.atMs);
}
