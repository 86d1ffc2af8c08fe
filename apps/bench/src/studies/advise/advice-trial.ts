import { createRandomSource } from '@quorate/simulator';
import { KeyTemplate } from '../../measure/workload/key-template.ts';
import type { Loss } from '../../report/studies/advice-result.ts';
import { coreTimers } from '../distance/protocol-options.ts';
import type { LeaseTimes } from '../distance/protocol-options.ts';
import { runExperiment } from '../virtual/experiment.ts';
import type { Experiment } from '../virtual/experiment.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import type { TrialPlan } from '../virtual/trials.ts';
import type { MemberTimes } from './predict.ts';

/** One simulated cluster whose first member leads, stalls once, and then suffers a loss. */
export interface AdviceTrial extends TrialPlan {
  readonly seed: number;
  readonly times: LeaseTimes;
  /** The options of a built-in protocol. */
  readonly options: Readonly<Record<string, number>> | undefined;
  /** The one-way delays between the members. */
  readonly distancesMs: readonly (readonly number[])[];
  readonly stallMs: number;
  readonly loss: Loss;
  readonly hasReads?: boolean;
}

/** The times of the members before the loss, and those of the survivors after it. */
export interface TrialFigures {
  readonly before: MemberTimes;
  readonly after: MemberTimes;
  readonly pauseMs: number;
}

/** The figures of a trial, or why the setup does not work. */
export type TrialAnswer = TrialFigures | { readonly failure: string };

const get = { body: new KeyTemplate('get', { keyBytes: 8, valueBytes: 0, keys: 1 }).copy(0), isRead: true };

/** Runs a trial in a child process. Rejects with a `Fault` if the system throws or violates an invariant. */
export async function runAdviceTrial(trial: AdviceTrial): Promise<TrialAnswer> {
  const { system, seed, times, options, distancesMs, stallMs, loss } = trial;
  const voters = distancesMs.length;
  const parts = await simulatedParts(system, voters, { ...options, ...coreTimers(times) });
  return runExperiment({ parts: parts.of, voters, seed, ...times, delayMs: 0, distancesMs }, (experiment): TrialAnswer => {
    const { cluster } = experiment.context;
    const random = createRandomSource(seed);
    const before = timesUnder(experiment, 0, trial);
    if (before === undefined) return { failure: 'the advised member did not become the leader' };
    // The stall and the loss begin at random points between two heartbeats.
    experiment.advance(random.draw(0, 1) * times.heartbeatMs);
    const elections = experiment.leaders.length;
    cluster.leader?.process?.hold(experiment.nowMs + stallMs);
    experiment.advance(stallMs + 2 * times.electionTimeoutMs + random.draw(0, 2) * times.heartbeatMs);
    if (experiment.leader(0)?.id !== 1 || experiment.leaders.length > elections)
      return { failure: `a stall of ${stallMs} ms caused an election` };
    const pauseMs = experiment.pauseAfter(() => {
      for (const member of loss.members) experiment.fail(cluster.member(member + 1), true);
    });
    if (pauseMs === undefined) return { failure: 'no write succeeded after the loss' };
    const after = timesUnder(experiment, loss.leader, trial);
    return after ? { before, after, pauseMs } : { failure: 'after the loss, the advised member did not become the leader' };
  });
}

/** Makes a member the leader, reads at each member, and writes. Returns undefined if the member does not stay the leader. */
function timesUnder(experiment: Experiment, position: number, { hasReads = false }: AdviceTrial): MemberTimes | undefined {
  const { cluster } = experiment.context;
  const leader = cluster.member(position + 1);
  if (!experiment.lead(leader)) return undefined;
  const readers = cluster.members.filter(({ isUp }) => hasReads && isUp);
  const read = (isLocal: boolean): number[] => readers.map((one) => experiment.call(one, { ...get, isLocal }) ?? Number.NaN);
  const times = { readMs: read(false), localMs: read(true), writeMs: experiment.call(leader) ?? Number.NaN };
  return cluster.leader === leader && !Object.values(times).flat().includes(Number.NaN) ? times : undefined;
}
