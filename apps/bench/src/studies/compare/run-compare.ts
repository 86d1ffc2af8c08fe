import type { WorkloadDescription } from '../../config/describe-config.ts';
import type { FailoverCluster } from '../../systems/cluster/running-cluster.ts';
import { startSystem } from '../../systems/member/system-cluster.ts';
import { detectorSteps, measureDetectors } from '../detectors/measure-detectors.ts';
import { predictCells } from '../distance/predict-cells.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { contestSteps, runContest } from '../../measure/contest.ts';
import type { ExpectedSteps } from '../../measure/contest.ts';
import { isDisqualified, withdrawFaulty } from '../../measure/record-failure.ts';
import type { RunSettings } from '../../report/result/bench-result.ts';
import type { Cell } from '../../report/result/cell.ts';
import { serviceOf } from '../../measure/workload/workload.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import { rateFrom } from './compare-plan.ts';
import type { ComparePlan, PlannedContest, PlannedSystem } from './compare-plan.ts';
import { failoverSteps, measureFailover } from './measure-failover.ts';
import { loadCurveSteps, measureLoadCurves } from './measure-load-curves.ts';
import type { Contestant } from '../../measure/under-load.ts';
import { Fault } from '../../measure/faults.ts';
import { startConfigProcess } from '../configured/simulate-config.ts';
import type { Times } from '../simulated/variants.ts';

/** A comparison to run: its plan, and the settings of the load. */
export interface CompareOptions {
  readonly plan: ComparePlan;
  readonly sizes: WorkloadSizes;
  /** Operations in flight in the load that runs while heartbeats are recorded. */
  readonly inFlight: number;
  /** How long a process may make no progress before it counts as hung. */
  readonly hangMs: number;
}

/** Runs all measurements of a plan and adds their results to `run`. Rejects with `Interrupted` if the user interrupts it. */
export async function runCompare(run: BenchRun, options: CompareOptions): Promise<void> {
  for (const { steps, secondsEach } of expectedSteps(options.plan, run.settings)) run.progress.expect(steps, secondsEach);
  try {
    await runContests(run, options);
    await runStudies(run, options);
  } finally {
    withdrawFaulty(run);
  }
}

async function runContests(run: BenchRun, options: CompareOptions): Promise<void> {
  let before: readonly Cell[] = [];
  for (const planned of options.plan.contests) {
    const { systems, loop, laterPoint, ...contest } = planned;
    // The rate of an open loop comes from the closed loop before it, whose failure has been reported.
    if (loop === undefined && before.length === 0) {
      run.progress.skip(contestSteps(run.settings, systems).steps);
      continue;
    }
    const chosen = loop ?? rateFrom(before);
    const contestants = systems.map((system) => contestantOf(run, options, system, contest));
    const text = chosen.kind === 'open' ? `${contest.text} at ${chosen.ratePerSecond} per second` : contest.text;
    const sizes = { ...options.sizes, ...(laterPoint && { valueBytes: laterPoint.valueBytes }) };
    const measured = { ...contest, text, sizes, loop: chosen, contestants };
    before = await runContest(run, measured);
    await predictCells(run, { contest: measured, systems, cells: before, hangMs: options.hangMs });
    if (hasCurves(planned)) await measureLoadCurves(run, measured, before);
  }
}

/** Runs failovers and the study of failure detectors. One workload is enough, because neither depends on the state machine. */
async function runStudies(run: BenchRun, options: CompareOptions): Promise<void> {
  const { plan, sizes, inFlight } = options;
  const isSound = ({ system }: PlannedSystem, { workload }: WorkloadDescription): boolean =>
    !isDisqualified(run, { system, workload });
  const first = plan.contests.find((contest) => contest.systems.some((system) => isSound(system, contest)));
  if (first === undefined) return;
  const { own } = first;
  const load =
    own === undefined ? { workload: serviceOf(first.workload) === 'lock' ? 'lock' : 'put' } : { workload: first.workload, own };
  const systems = plan.systems.filter(({ system }) => system.service === first.systems[0]?.system.service);
  if (run.settings.failoverTrials === 0) run.notMeasured.push({ what: 'failover', why: 'disabled by --failover-trials 0' });
  else
    for (const planned of systems) {
      const contestant = contestantOf(run, options, planned, load);
      const failover = { ...load, contestant, sizes, ratePerSecond: failoverRate(run.cells, planned) };
      await measureFailover(run, failover);
      if (run.hosts === undefined) continue;
      for (const { steps, secondsEach } of failoverSteps(run.settings)) run.progress.expect(steps, secondsEach);
      const timers = await timersOnEqualTerms(run, planned, options.hangMs);
      const timed = contestantOf({ ...run, settings: { ...run.settings, ...timers } }, options, planned, load);
      await measureFailover(run, { ...failover, contestant: timed, timers, isPaused: true });
    }
  const sound = systems.find((system) => isSound(system, load));
  if (sound !== undefined)
    await measureDetectors(run, { ...load, contestant: contestantOf(run, options, sound, load), sizes, inFlight });
}

/** The pause after a silent leader is mostly a timeout, so the systems get the timers that `faults` would give them. */
async function timersOnEqualTerms(run: BenchRun, { description, system }: PlannedSystem, hangMs: number): Promise<Times> {
  const given = { electionTimeoutMs: run.settings.electionTimeoutMs, heartbeatMs: run.settings.heartbeatMs };
  try {
    const { timers } = await run.children.using(
      () => startConfigProcess('the simulation', hangMs),
      (child) => child.askWithin(hangMs, 'terms', [description, system.members, given]),
    );
    return timers;
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    run.notMeasured.push({ what: `the tolerance of ${system.label} for a silent leader`, why: error.message });
    return given;
  }
}

function hasCurves({ loop, systems, laterPoint }: PlannedContest): boolean {
  return laterPoint === undefined && loop?.kind === 'closed' && systems[0]?.system.door === 'native';
}

/** Estimates the progress steps of a plan. */
export function expectedSteps({ contests, systems }: ComparePlan, settings: RunSettings): readonly ExpectedSteps[] {
  const count = (some: readonly PlannedContest[]): number => some.reduce((sum, contest) => sum + contest.systems.length, 0);
  const failovers = systems.filter(({ system }) => system.service === systems[0]?.system.service);
  return [
    ...contests.map((contest) => contestSteps(settings, contest.systems)),
    loadCurveSteps(settings, count(contests.filter(hasCurves))),
    ...failovers.flatMap(() => failoverSteps(settings)),
    ...detectorSteps(settings),
  ];
}

/** Says how to start a system with the state of a workload, and how to reach it. */
export function contestantOf(
  { directory, settings: timing, hosts }: BenchRun,
  { hangMs }: CompareOptions,
  { key, system, description }: PlannedSystem,
  { workload, own }: WorkloadDescription,
): Contestant<FailoverCluster> {
  return {
    key,
    system,
    start: () =>
      startSystem({ description, system, workload: { workload, ...(own && { own }) }, directory, timing, hangMs, hosts }),
    loadGuard: own && { of: 'workload', hangMs },
    connection: async (cluster) => ({
      kind: system.door === 'http' ? 'http' : 'native',
      sites: await cluster.placeLeader?.(),
      endpoints: await cluster.leaderFirst(),
    }),
  };
}

const lowestFailoverRate = 200;
const highestFailoverRate = 2000;

/**
 * Chooses the load for failover trials: a third of the system's throughput, within bounds. That resolves a pause to about a
 * millisecond, without a backlog that would hide its end.
 */
function failoverRate(cells: readonly Cell[], { system }: PlannedSystem): number {
  const reached = cells.filter((cell) => cell.system === system && cell.loop.kind === 'closed');
  const least = Math.min(highestFailoverRate * 3, ...reached.map(({ operationsPerSecond }) => operationsPerSecond.median));
  return Math.max(lowestFailoverRate, Math.round(least / 3));
}
