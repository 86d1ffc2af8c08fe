import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, FaultKind, Plan, PlannedCall } from '@quorate/simulator';
import { drawPlanFor } from './protocols.ts';
import type { SimulatedProtocol } from './protocols.ts';

/** The settings that decide the plan of a run. */
export interface PlanSettings {
  readonly seed: number;
  readonly seconds: number;
  readonly skipFaults: readonly FaultKind[];
}

/** Draws a plan together with the calls of its clients. */
export function fuzzPlan(protocol: SimulatedProtocol, { seed, seconds, skipFaults }: PlanSettings): Plan {
  const random = createRandomSource(seed);
  const next = random.stream(drawKinds.workload);
  const plan = drawPlanFor(protocol, random, { seed, chaosMs: seconds * 1000 });
  const machines = plan.voters + plan.learners + (plan.spares ?? 0);
  // A ring of three always cuts the same link, whereas a bridge varies it.
  const effective = (action: Action): Action =>
    action.kind === 'ring' && machines <= 3 ? { ...action, kind: 'bridge' } : action;
  return {
    ...plan,
    // The simulator's time limits must follow a core that has a timeout of its own.
    electionTimeoutMs: protocol.core(plan).electionTimeoutMs ?? plan.electionTimeoutMs,
    wipesMajority: plan.wipesMajority && !skipFaults.includes('wipe'),
    actions: plan.actions.map(effective).filter(({ kind }) => !skipFaults.includes(kind)),
    calls: drawCalls(plan, next),
  };
}

function drawCalls({ chaosMs, workload, voters }: Plan, next: () => number): readonly PlannedCall[] {
  // The cost of a command grows with the cluster, so a large one gets fewer.
  const length = Math.ceil((chaosMs / 1000) * Math.min(workload.operationsPerSecond, 100 / voters));
  const times = Array.from({ length }, () => Math.floor(next() * chaosMs)).toSorted((a, b) => a - b);
  return times.map((atMs, id) => ({ id, atMs, client: Math.floor(next() * workload.clients) }));
}
