import { createRandomSource } from '@quorate/simulator';
import {
  chargeCalls,
  checkLeadership,
  drawKinds,
  isUndisturbed,
  leadershipOf,
  withRoomForLoad,
} from '@quorate/simulator/internal';
import type { Plan, SimMember, SimulationContext } from '@quorate/simulator';
import type { MutationMark } from '../../../coverage.ts';
import { hasScenario } from '../../../scrub/with-scrub.ts';
import { pick } from '../../pick.ts';

const share = 0.6;
/** A leader that has been blocked is replaced within this time. */
const aftereffectMs = 3000;
const burstCalls = 40;

/**
 * Makes the program's functions slow for a while. In some of these plans no other fault is near. In the others a single call may outlast an
 * election timeout.
 */
export function withSlowCalls(plan: Plan): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.plan, 601);
  if (plan.program === undefined || hasScenario(plan) || next() >= share) return plan;
  const forMs = 2000 + next() * 1000;
  // The restarts of a deploy must stay in the plan, so a period without other faults has to end before the first.
  const hasRoom = aftereffectMs + forMs + aftereffectMs < (plan.program.releases[1]?.fromMs ?? plan.chaosMs);
  const isAlone = hasRoom && next() < 0.7;
  const atMs = isAlone ? aftereffectMs : (0.2 + 0.5 * next()) * plan.chaosMs;
  const callMs = isAlone ? pick([3, 40, 300], next()) : pick([0.01, 0.1, 0.5, 3], next()) * plan.electionTimeoutMs;
  const base = isAlone ? withRoomForLoad(plan, atMs, forMs + aftereffectMs) : plan;
  return { ...base, program: { ...plan.program, slowCalls: { atMs, forMs, callMs } } };
}

/** Charges a new process for each mutation, command and listener that it runs during the plan's slow calls. */
export function chargeSlowCalls({ plan, world }: SimulationContext, { process }: SimMember): void {
  const slow = plan.program?.slowCalls;
  if (slow === undefined || process === undefined) return;
  chargeCalls(process, () => (world.time.nowMs >= slow.atMs && world.time.nowMs < slow.atMs + slow.forMs ? slow.callMs : 0));
}

/** Begins the slow calls with a burst of payments. If no other fault is near, a leader with a quorum must keep its role. */
export function scheduleSlowCalls(scene: SimulationContext, pay: () => void, count: (mark: MutationMark) => void): void {
  const { plan, world, cluster, nemesis } = scene;
  const slow = plan.program?.slowCalls;
  if (slow === undefined || slow.atMs >= plan.chaosMs) return;
  world.time.at(slow.atMs, () => {
    const forMs = slow.forMs + aftereffectMs;
    const isChecked = slow.callMs < plan.electionTimeoutMs / 3 && isUndisturbed(nemesis, undefined, forMs);
    const leader = isChecked ? leadershipOf(cluster) : undefined;
    for (let i = 0; i < burstCalls; i++) pay();
    if (leader === undefined) return;
    world.time.at(slow.atMs + forMs, () => {
      checkLeadership(world.ledger, leader, cluster);
      count('slow calls with nothing else wrong');
    });
  });
}
