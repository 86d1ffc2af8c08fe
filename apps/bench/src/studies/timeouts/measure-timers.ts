import { createRandomSource } from '@quorate/simulator';
import { logarithm } from '@quorate/simulator/internal';
import { limitInTimeouts } from '../../report/studies/timeouts-result.ts';
import type { IdleFigures, TimeoutConditions, TimeoutPoint } from '../../report/studies/timeouts-result.ts';
import type { Times } from '../simulated/variants.ts';
import type { TrialPlan } from '../virtual/trials.ts';
import { runExperiment } from '../virtual/experiment.ts';
import type { Experiment } from '../virtual/experiment.ts';
import { partsForFailover } from './timed-parts.ts';
import type { Skipped } from './timed-parts.ts';

/** Some trials of one system with one pair of timers. They are few, so that a long study does not look like a hang. */
export interface TimersPlan extends TrialPlan {
  readonly timers: Times;
  readonly conditions: TimeoutConditions;
  /** The seeds of idle minutes, and of failures of the leader. */
  readonly seeds: { readonly idle: readonly number[]; readonly failover: readonly number[] };
}

/** One result for each seed of a plan. An idle minute is null if the cluster found no leader. */
export type TimersAnswer =
  | { readonly idle: readonly (IdleFigures | null)[]; readonly recoveriesMs: TimeoutPoint['recoveriesMs'] }
  | Skipped;

/** Runs each trial on a new cluster. It runs in a child process. Rejects with a `Fault`. */
export async function measureTimers(plan: TimersPlan): Promise<TimersAnswer> {
  const { system, timers, conditions, seeds } = plan;
  const { members, roundTripMs, jitterMs } = conditions;
  const parts = await partsForFailover(system, members, timers);
  if ('skipped' in parts) return parts;
  const setup = { parts: parts.of, voters: members, ...timers, delayMs: roundTripMs / 2, jitterMs };
  return {
    idle: seeds.idle.map((seed) => runExperiment({ ...setup, seed }, (experiment) => idleMinute(experiment, plan))),
    recoveriesMs: seeds.failover.map((seed) => runExperiment({ ...setup, seed }, (experiment) => recoveryMs(experiment, plan))),
  };
}

function idleMinute(experiment: Experiment, { timers, conditions }: TimersPlan): IdleFigures | null {
  const limitMs = limitInTimeouts * timers.electionTimeoutMs;
  if (experiment.leader(limitMs) === undefined) return null;
  // The messages of the first election are not idle traffic.
  experiment.advance(1000 + 10 * conditions.roundTripMs);
  const { counters } = experiment.context.world.network;
  const before = { ...counters, leaders: experiment.leaders.length };
  startPauses(experiment, conditions);
  experiment.advance(60_000);
  const traffic = { messages: counters.frames - before.frames, bytes: counters.bytes - before.bytes };
  // A cluster that has lost its leader for good must not pass for one without elections.
  if (experiment.leader(limitMs) === undefined) return null;
  return { elections: experiment.leaders.length - before.leaders, ...traffic };
}

/** The ids of the random streams that this file uses. */
const draws = { phase: 101, pause: 102 } as const;

function recoveryMs(experiment: Experiment, { timers, conditions }: TimersPlan): number | null {
  const limitMs = limitInTimeouts * timers.electionTimeoutMs;
  startPauses(experiment, conditions);
  experiment.leader(limitMs);
  // The failure happens at a random point between two heartbeats.
  const phase = createRandomSource(experiment.context.plan.seed).draw(draws.phase, 0);
  experiment.advance(timers.electionTimeoutMs + phase * timers.heartbeatMs);
  const leader = experiment.leader(limitMs);
  if (leader === undefined) return null;
  return experiment.pauseAfter(() => experiment.fail(leader, true), limitMs) ?? null;
}

/** Pauses each process at random. The pauses depend only on the seed, so all systems and timers meet the same ones. */
function startPauses({ context }: Experiment, { pauseMs, pauseEveryMs }: TimeoutConditions): void {
  if (pauseMs === 0) return;
  const { time } = context.world;
  for (const member of context.cluster.members) {
    const random = createRandomSource(context.plan.seed).stream(draws.pause, member.id);
    const schedule = (fromMs: number): void => {
      time.at(fromMs - logarithm(1 - random()) * pauseEveryMs, () => {
        const endMs = time.nowMs + random() * pauseMs;
        member.process?.hold(endMs);
        schedule(endMs);
      });
    };
    schedule(time.nowMs);
  }
}
