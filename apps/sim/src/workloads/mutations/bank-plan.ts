import { createRandomSource } from '@quorate/simulator';
import { drawKinds } from '@quorate/simulator/internal';
import type { Action, Plan } from '@quorate/simulator';
import { hasScenario } from '../../scrub/with-scrub.ts';
import { pick } from '../pick.ts';
import type { Release } from './bank-machine.ts';
import { withSlowCalls } from './program/slow-calls.ts';

const mutations = { version: 1, hasCommands: false };
const commands = { ...mutations, hasCommands: true };
const upgraded = { ...mutations, version: 2 };
const edited = (...edits: number[]) => ({ ...mutations, edits });

/** The releases that a run deploys in turn. Some sequences roll the move to mutations or an edit of `initial` back. */
const deploys: readonly (readonly Omit<NonNullable<Plan['program']>['releases'][number], 'fromMs'>[])[] = [
  [mutations],
  [mutations, upgraded],
  [mutations, { ...upgraded, edits: [1], initialVersion: 2 }],
  [edited(1), { ...upgraded, edits: [2], initialVersion: 2 }],
  [mutations, edited(1), edited(2)],
  [mutations, edited(1), mutations, edited(2)],
  [edited(0, 1, 2), edited(2, 0, 1)],
  [commands, mutations],
  [commands, mutations, upgraded],
  [edited(2), mutations, upgraded],
  [commands, mutations, commands, mutations],
];

/** Adds rolling deploys, a leader task, a memory limit and slow calls to a plan, each by chance. */
export function bankPlan(plan: Plan): Plan {
  const next = createRandomSource(plan.seed).stream(drawKinds.plan, 600);
  const sequence = pick(deploys, next());
  const stepMs = plan.chaosMs / sequence.length;
  const releases = sequence.map((release, i) => ({ ...release, fromMs: i * stepMs }));
  // A scenario's checks allow no further restarts, so only its own faults bring in the new code.
  const restarts = hasScenario(plan)
    ? []
    : releases.slice(1).flatMap(({ fromMs }) => rollingRestart(plan, fromMs, stepMs * next()));
  // A small limit lets few commands be in flight, and the checks of an overload assume the full capacity.
  const memoryLimitBytes = plan.enabled.includes('overload') ? 0 : pick([0, 0, 8192, 12_288], next());
  return withSlowCalls({
    ...plan,
    // A patch fills the smallest message that plans allow. At the full rate, a member that lags would fall ever further behind.
    workload: { ...plan.workload, operationsPerSecond: Math.max(plan.workload.operationsPerSecond / 4, 20) },
    program: { releases, hasLeaderTask: next() < 0.6, memoryLimitBytes },
    enabled: [...new Set([...plan.enabled, ...restarts.map(({ kind }) => kind)])],
    actions: [...plan.actions, ...restarts],
  });
}

/** Restarts each machine once within `spanMs`. */
export function rollingRestart({ voters, learners, spares = 0 }: Plan, fromMs: number, spanMs: number): Action[] {
  const length = voters + learners + spares;
  return Array.from({ length }, (_, i) => ({
    atMs: fromMs + (i * spanMs) / length,
    kind: 'stop',
    member: i + 1,
    peer: 1,
    forMs: 50,
    amount: 0,
  }));
}

/** Returns the release that a member's process runs if it starts at `nowMs`. */
export function releaseAt({ program }: Plan, nowMs: number, member: number): Release {
  const releases = program?.releases ?? [];
  const { edits = [], ...release } = releases.findLast(({ fromMs }) => fromMs <= nowMs) ?? edited();
  return {
    ...release,
    edit: edits[member % edits.length] ?? 0,
    isDeterministic: releases.some(({ hasCommands }) => hasCommands),
  };
}
