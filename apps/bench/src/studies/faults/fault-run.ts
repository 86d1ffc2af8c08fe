import type { ConsensusError, StateMachine } from '@quorate/interface';
import type { Scenario } from '@quorate/playground';
import {
  checksumService,
  commandOf,
  defaultScenario,
  machines,
  Operator,
  scheduleProbes,
  scheduleRequests,
} from '@quorate/playground/internal';
import { createRandomSource } from '@quorate/simulator';
import { Fault } from '../../measure/faults.ts';
import type { Operation } from '../../measure/workload/workload.ts';
import { defaultRate } from '../../report/result/fault-study.ts';
import type { FaultFigures, Timeline } from '../../report/result/fault-study.ts';
import type { LeaderLoss } from '../simulated/failover-delay.ts';
import { rounded, runExperiment } from '../virtual/experiment.ts';
import type { Experiment, ExperimentSetup } from '../virtual/experiment.ts';
import { faultUnits, recoveryUnits } from './fault-cases.ts';
import type { Step } from './fault-cases.ts';
import { slownessFigures, slowsMember } from './slowness.ts';
import type { Takeover } from './slowness.ts';
import { slowestByTime, writeFigures } from './write-figures.ts';
import type { Sent } from './write-figures.ts';

/** What the client sends, and what the members replicate. */
export interface Load {
  readonly stateMachine: () => StateMachine;
  /** The writes that create the keys. */
  readonly prepare: () => readonly Operation[];
  /** Returns the next operation. A probe is a write, unless the workload has none. */
  readonly operation: (isProbe: boolean) => Operation;
  readonly answered?: (operation: Operation, error: ConsensusError | undefined, reply: Uint8Array | undefined) => void;
}

/** The load and the fault of a run. */
export interface FaultScript {
  /** Default: the small writes of the playground. */
  readonly load?: Load | undefined;
  readonly rate?: number | undefined;
  /** The steps, at milliseconds since the fault began. */
  readonly steps: readonly Step[];
  /** The position of the member that leads at first. Default: whichever member the system elects. */
  readonly leader?: number | undefined;
}

/** One run, and the scenario with which the playground repeats it. */
export interface FaultRun {
  readonly figures: FaultFigures;
  readonly timeline: Timeline;
  readonly scenario: Scenario;
  readonly fromMs: number;
}

interface Begun extends Pick<FaultRun, 'scenario' | 'fromMs'>, Pick<Timeline, 'events'> {
  readonly sent: readonly Sent[];
  readonly takeovers: readonly Takeover[];
}

/** Members compare a link with its own past, which they have had no time to measure if the election timeout is short. */
const healthyMs = 2000;

/** Watches a system during a fault of `faultUnits` times `unitMs`, and during its recovery. Throws a `Fault`. */
export function runFault(setup: ExperimentSetup, script: FaultScript, unitMs: number): FaultRun {
  return underFault(setup, script, (experiment, { scenario, fromMs, sent, events, takeovers }) => {
    const { counters } = experiment.context.world.network;
    const before = { bytes: counters.bytes, leaders: experiment.leaders.length };
    const seconds = Math.ceil((fromMs + (faultUnits + recoveryUnits) * unitMs) / 1000);
    experiment.advance(seconds * 1000 - experiment.nowMs);
    if (sent.every(({ endedMs }) => endedMs === null)) throw new Fault('hung', `no operation succeeded in ${seconds} s`);
    const times = { fromMs, toMs: fromMs + faultUnits * unitMs, endMs: experiment.nowMs };
    const counts = { elections: experiment.leaders.length - before.leaders, bytes: counters.bytes - before.bytes };
    const stepMs = unitMs / 4;
    return {
      figures: {
        seed: setup.seed,
        ...writeFigures(sent, times),
        ...counts,
        ...slownessFigures(script.steps, sent, takeovers, times),
      },
      timeline: { seed: setup.seed, events, stepMs, slowestMs: slowestByTime(sent, times, stepMs) },
      scenario: { ...scenario, seconds },
      fromMs,
    };
  });
}

/** Returns the pause of the fault `leader-killed` or `leader-silent`, from the same run, which ends as soon as writes resume. */
export function failoverPauseMs(setup: ExperimentSetup, loss: LeaderLoss, load?: Load): number {
  const steps: Step[] = [[0, loss === 'killed' ? 'kill' : 'freeze', 'first-leader']];
  return underFault(setup, { load, steps }, (experiment, { fromMs, sent }) => {
    const hasResumed = (): boolean => sent.some(({ isProbe, endedMs }) => isProbe && endedMs !== null);
    experiment.expect('no operation succeeded after the leader failed', hasResumed);
    return rounded(experiment.nowMs - fromMs);
  });
}

/** Starts the load, and calls `watch` just before the fault strikes. The network and the disks are those of the playground. */
function underFault<Result>(
  setup: ExperimentSetup,
  script: FaultScript,
  watch: (experiment: Experiment, begun: Begun) => Result,
): Result {
  const { voters: members, seed, electionTimeoutMs: timeout, heartbeatMs: heartbeat, delayMs: delay } = setup;
  const { load, rate: requests = defaultRate, steps, leader } = script;
  const parts: ExperimentSetup['parts'] = (context) => ({
    ...setup.parts(context),
    stateMachine: (load ?? checksumService).stateMachine(),
  });
  return runExperiment(
    { ...setup, parts, jitterMs: delay / 10, syncMs: 2, spares: Math.max(0, machines - members) },
    (experiment) => {
      const { context, client } = experiment;
      const { world, cluster } = context;
      const scenario = { ...defaultScenario, members, heartbeat, timeout, delay, distance: 0, requests, seed, bench: true };
      const sent: Sent[] = [];
      const send = sender(experiment, load, sent);
      scheduleRequests(world, scenario, () => send(false));
      const first = experiment.settle(0);
      if (load !== undefined) experiment.send(first, load.prepare());
      const isPlaced = leader === undefined || experiment.lead(cluster.member(leader + 1));
      // A fault that found no leader would spare the system.
      const earliestMs = Math.max(3 * timeout + 10 * delay, steps.some(slowsMember) ? healthyMs : 0);
      const settled = experiment.settle(Math.max(0, earliestMs - experiment.nowMs));
      // The fault strikes at a random point between two heartbeats, and between two requests.
      const fromMs = Math.round(experiment.nowMs + 200 + createRandomSource(seed).draw(0, 1) * Math.max(100, heartbeat));
      const faults = steps.map(([atMs, name, ...targets]) => ({ atMs: fromMs + Math.round(atMs), name, targets }));
      const events = isPlaced ? [] : [{ atMs: 0, text: 'Nothing done: the leader could not be moved to its site' }];
      const report = (text: string): void => void events.push({ atMs: Math.round(experiment.nowMs - fromMs), text });
      const operator = new Operator(context, report);
      for (const fault of faults) world.time.at(fault.atMs, () => operator.apply(fault));
      scheduleProbes(context, client, faults, () => send(true));
      experiment.advance(fromMs - 1 - experiment.nowMs);
      const takeovers = [{ atMs: 0, member: (cluster.leader ?? settled).id }];
      experiment.onLeader = ({ id }) => {
        takeovers.push({ atMs: experiment.nowMs, member: id });
        report(`n${id} is ready to lead`);
      };
      return watch(experiment, { scenario: { ...scenario, faults }, fromMs, sent, events, takeovers });
    },
  );
}

/** Returns the function with which the ideal client begins an operation. */
function sender(experiment: Experiment, load: Load | undefined, sent: Sent[]): (isProbe: boolean) => void {
  let commands = 0;
  return (isProbe) => {
    const operation = load?.operation(isProbe);
    const request = experiment.client.send((member, done) =>
      experiment.send(member, [operation ?? { body: commandOf(++commands), isRead: false }], (error, reply) => {
        if (operation !== undefined) load?.answered?.(operation, error, reply);
        done(error);
      }),
    );
    sent.push(Object.assign(request, { isProbe, isRead: (operation?.next ?? operation)?.isRead === true }));
  };
}
