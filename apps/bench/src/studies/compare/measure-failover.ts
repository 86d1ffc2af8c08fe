import { setTimeout as sleep } from 'node:timers/promises';
import type { Leadership, FailoverCluster } from '../../systems/cluster/running-cluster.ts';
import type { WorkloadDescription } from '../../config/describe-config.ts';
import { underLoad, warmUp } from '../../measure/under-load.ts';
import type { LoadGenerator } from '../../measure/load/load-generator.ts';
import type { BenchRun } from '../../measure/bench-run.ts';
import { Interrupted } from '../../measure/child-processes.ts';
import { isDisqualified, recordFailure } from '../../measure/record-failure.ts';
import type { ExpectedSteps } from '../../measure/contest.ts';
import { cpuShares, readCpu } from '../../measure/cpu-shares.ts';
import type { RunSettings } from '../../report/result/bench-result.ts';
import type { Estimate, VerdictReason } from '../../report/result/cell.ts';
import type { FailoverCell, FailoverTrial } from '../../report/result/failover.ts';
import { medianInterval } from '../../measure/statistics/median-interval.ts';
import { minRounds } from '../../measure/statistics/paired-ratio.ts';
import type { WorkloadSizes } from '../../measure/workload/workload.ts';
import { failoverTimes } from './failover-times.ts';
import type { Contestant, Stage } from '../../measure/under-load.ts';
import { isDisturbed } from '../../measure/statistics/verdict.ts';
import { sharesProcess } from '../../report/systems.ts';

/** The system whose leader is killed repeatedly, and the load that it runs meanwhile. */
export interface FailoverOptions extends WorkloadDescription {
  readonly contestant: Contestant<FailoverCluster>;
  readonly sizes: WorkloadSizes;
  readonly ratePerSecond: number;
  /** Present to pause the leader with SIGSTOP instead. */
  readonly isPaused?: true;
  /** The timers of the contestant, if they are not those of the run. */
  readonly timers?: Pick<FailoverCell, 'electionTimeoutMs' | 'heartbeatMs'>;
}

/** Estimates the progress steps for one system's failovers: one for start and warm-up, then one per trial. */
export function failoverSteps({ warmUp, failoverTrials, electionTimeoutMs }: RunSettings): readonly ExpectedSteps[] {
  if (failoverTrials === 0) return [];
  const election = (2 * electionTimeoutMs) / 1000;
  return [
    { steps: 1, secondsEach: warmUp.windowSeconds * (warmUp.windows + 2) + 1.5 + election },
    { steps: failoverTrials, secondsEach: 3 + election },
  ];
}

/** How long the load runs before the kill, to establish a baseline, and again after service has resumed. */
const quietMs = 1000;
const pollMs = 50;
const leaderWithinMs = 30_000;

/** Kills a cluster's leader repeatedly under an open-loop load, and adds the results to the run. */
export async function measureFailover(run: BenchRun, options: FailoverOptions): Promise<void> {
  const { settings, progress, children } = run;
  const { contestant, ratePerSecond, isPaused } = options;
  const study = isPaused ? 'pause' : 'failover';
  const { system, key } = contestant;
  const trials: FailoverTrial[] = [];
  let left = settings.failoverTrials + 1;
  const done = (): void => {
    progress.done();
    left--;
  };
  const subject = { system, workload: options.workload };
  if (isDisqualified(run, subject)) return progress.skip(left);
  const leaveOut = (why: string): void => {
    progress.skip(left);
    run.notMeasured.push({ what: `${study} of ${system.label}`, why });
  };
  if (system.members < 3) return leaveOut('fewer than three members have no majority without their leader');
  if (sharesProcess(system)) return leaveOut('its members share a process, so none can be killed alone');
  if (system.durability === 'memory')
    return leaveOut('a member that is not durable loses its data when killed, and cannot rejoin');
  try {
    progress.begin(`${study}: ${system.label}, warming up`);
    await underLoad(children, contestant, async (stage) => {
      // Only the members' processes run a config's code, so only they know what its core declares.
      const why = await stage.cluster.whyNoFailover();
      if (why !== undefined) return leaveOut(why);
      const sizes = { ...options.sizes, keys: Math.min(options.sizes.keys, 1000) };
      const chosen = 'a third of the throughput, at most 2000';
      // Each trial begins with a second of load, which counts towards the warm-up.
      const brief = { ...settings, warmUp: { ...settings.warmUp, mostSeconds: settings.warmUp.mostSeconds - quietMs / 1000 } };
      await warmUp(brief, stage, { ...options, sizes, loop: { kind: 'open', ratePerSecond, arrivals: 'uniform', chosen } });
      done();
      while (trials.length < settings.failoverTrials) {
        progress.begin(`${study}: ${system.label}, trial ${trials.length + 1} of ${settings.failoverTrials}`);
        const dead = trials.at(-1)?.killed;
        if (dead !== undefined) await restartMember(stage, dead);
        trials.push(await oneTrial(run, stage, options));
        done();
      }
    });
  } catch (error) {
    progress.skip(left);
    if (error instanceof Interrupted) throw error;
    recordFailure(run, `${study} of ${system.label} after ${trials.length} trials`, error, subject);
  } finally {
    if (trials.length > 0) {
      const cell = cellOf(run, { id: `${key}-${study}`, system, ratePerSecond, trials });
      run.failovers.push({ ...cell, ...options.timers, ...(isPaused && { isPaused }) });
      for (const { kind, text } of cell.remarks)
        run.warnings.push({ code: kind === 'too-few-repeats' ? 'no-confidence' : kind, cell: cell.id, text });
    }
  }
}

async function oneTrial(
  { settings, hosts }: BenchRun,
  { cluster, generator }: Stage<FailoverCluster>,
  options: FailoverOptions,
): Promise<FailoverTrial> {
  const { distance } = options.contestant.system;
  // A distant client needs several round trips to find the new leader and commit there.
  const recoveryMs = quietMs + 8 * Math.max(0, ...(distance?.roundTripsMs.flat() ?? []));
  const { leader: killed } = await waitForLeader(cluster, undefined);
  await generator.ask('watch', undefined);
  await sleep(quietMs);
  const killedAtMs = await cluster.signal(killed, options.isPaused ? 'SIGSTOP' : 'SIGKILL');
  const cpuReading = async () => ({ ...readCpu([...cluster.pids(), generator.pid]), hosts: await hosts?.readCpu() });
  const before = await cpuReading();
  const leadership = await waitForLeader(cluster, killed);
  await untilServed(generator);
  await sleep(recoveryMs);
  const after = await cpuReading();
  const times = failoverTimes(await generator.ask('history', undefined), killedAtMs, leadership);
  if (times === undefined) throw new Error(`no operation succeeded after the new leader ${leadership.leader} was ready`);
  const disturbed = isDisturbed(cpuShares(before, after), settings.limits);
  return { killed, leader: leadership.leader, ...times, disturbed };
}

/**
 * Service can resume long after the election: a disk may stall, and a paused leader keeps its connections open until the client's
 * timeout. A study that lost such trials would hide its worst results.
 */
async function untilServed(generator: LoadGenerator): Promise<void> {
  const deadline = performance.now() + leaderWithinMs;
  const { succeeded } = await generator.ask('reading', undefined);
  while (performance.now() < deadline && (await generator.ask('reading', undefined)).succeeded === succeeded) await sleep(pollMs);
}

async function restartMember({ cluster, generator }: Stage<FailoverCluster>, member: string): Promise<void> {
  await cluster.restart(member);
  // Every trial kills a leader in the same site.
  const sites = await cluster.placeLeader?.();
  if (sites !== undefined) await generator.ask('place', sites);
  await sleep(quietMs);
}

/** Waits until a member other than the given one is leader and accepts proposals. */
async function waitForLeader(cluster: FailoverCluster, notThis: string | undefined): Promise<Leadership> {
  const deadline = performance.now() + leaderWithinMs;
  while (performance.now() < deadline) {
    const found = await cluster.leadership();
    if (found !== undefined && found.leader !== notThis) return found;
    await sleep(pollMs);
  }
  throw new Error(`no leader was elected within ${leaderWithinMs} ms`);
}

function cellOf({ settings }: BenchRun, found: Pick<FailoverCell, 'id' | 'system' | 'ratePerSecond' | 'trials'>): FailoverCell {
  const { trials } = found;
  const part = (field: (trial: FailoverTrial) => number | undefined): Estimate | undefined => {
    const values = trials.map(field).filter((value) => value !== undefined);
    if (values.length === 0) return undefined;
    return medianInterval(values);
  };
  const remarks: readonly VerdictReason[] =
    trials.length >= minRounds
      ? []
      : [{ kind: 'too-few-repeats', text: `${trials.length} trials; an interval needs at least ${minRounds}` }];
  return {
    ...found,
    electionTimeoutMs: settings.electionTimeoutMs,
    heartbeatMs: settings.heartbeatMs,
    gapMs: part(({ gapMs }) => gapMs),
    detectionMs: part(({ detectionMs }) => detectionMs),
    electionMs: part(({ electionMs }) => electionMs),
    readyMs: part(({ readyMs }) => readyMs),
    firstCommitMs: part(({ firstCommitMs }) => firstCommitMs),
    remarks,
  };
}
