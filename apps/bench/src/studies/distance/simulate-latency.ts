import { at } from '@quorate/interface';
import { kvStateMachine } from '@quorate/kv/state-machine';
import type { AssemblyContext } from '@quorate/simulator';
import { fileStorage } from '@quorate/storage-file';
import type { WorkloadDescription } from '../../config/describe-config.ts';
import { arrivalsOf } from '../../measure/load/arrivals.ts';
import { median } from '../../measure/statistics/median.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import { ownWorkload } from '../../measure/workload/own-workload.ts';
import { storeWorkload } from '../../measure/workload/store-workload.ts';
import type { Operation, WorkloadSizes } from '../../measure/workload/workload.ts';
import type { Distance, LoopSettings, ProtocolOptions } from '../../report/result/cell.ts';
import { delaysAmong, longestRoundTripMs, movedTo, roundTripMs } from '../../systems/distance/placement.ts';
import type { Times } from '../simulated/variants.ts';
import { rounded, runExperiment } from '../virtual/experiment.ts';
import type { Experiment } from '../virtual/experiment.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';
import type { TrialPlan } from '../virtual/trials.ts';

/** A system under a load at a distance. It holds nothing that was measured on a cluster. */
export interface LatencyPlan extends TrialPlan, WorkloadDescription {
  readonly distance: Distance;
  readonly protocolOptions?: ProtocolOptions | undefined;
  readonly loop: LoopSettings;
  readonly sizes: WorkloadSizes;
  readonly times: Times;
  /** The mean duration of a sync. */
  readonly syncMs: number;
  readonly seed: number;
}

/** Returns the median latency of each site's clients in virtual time. It runs in a child process. */
export async function simulateLatency(plan: LatencyPlan): Promise<readonly number[]> {
  const { distance, own, seed } = plan;
  const voters = distance.placement.length;
  // An acquire and its release are two small commands in a row.
  const isLock = own === undefined && plan.workload === 'lock';
  const sizes = { ...plan.sizes, ...(isLock && { valueBytes: 1 }) };
  const workload =
    own === undefined
      ? { ...storeWorkload(isLock ? 'put' : plan.workload, sizes), stateMachine: () => kvStateMachine() }
      : await ownWorkload(plan.workload, own);
  // A built-in core takes its options together with its timers.
  const parts = await simulatedParts(plan.system, voters, { ...plan.protocolOptions, ...plan.times });
  const electionTimeoutMs = parts.core.electionTimeoutMs ?? plan.times.electionTimeoutMs;
  const random = seededRandom(seed);
  const draw = (): Operation => ({ ...workload.operation(random), ...(isLock && { next: workload.operation(random) }) });
  const partsOf = (member: AssemblyContext) => ({
    ...parts.of(member),
    // Small segments would add syncs that a real journal does not have.
    storage: fileStorage({ directory: 'data', disk: member.disk, host: member.host, reserve: false, segmentBytes: maxBytes }),
    stateMachine: workload.stateMachine(),
    stateHash: () => 0,
    limits: { ...parts.limits, waitMs: 600_000 },
  });
  const network = { delayMs: 0, distancesMs: delaysAmong(distance, distance.placement), queueBytes: 4 * maxBytes };
  // The simulator draws the duration of a sync from one to two times its setting.
  const setup = { parts: partsOf, voters, seed, ...plan.times, electionTimeoutMs, ...network, syncMs: plan.syncMs / 1.5 };
  return runExperiment(setup, (experiment) => {
    const leader = experiment.settle(2 * electionTimeoutMs).id - 1;
    const placement = movedTo(distance.placement, leader, distance.leader);
    // The simulator reads the delays anew for each message.
    network.distancesMs.splice(0, voters, ...delaysAmong(distance, placement));
    experiment.advance(longestRoundTripMs(distance));
    return runLoad(experiment, { ...plan, sizes, distance: { ...distance, placement } }, { leader, draw });
  });
}

/** These bound the time and the memory of a simulation. A heavier load is simulated with fewer operations in flight. */
const maxOperations = 1200;
const maxBytes = 32 * 1_048_576;
/** The operations that follow each other in a trial. The first quarter is a warm-up. */
const waves = 8;

/** The sites take equal turns whatever their shares, so that each has a median. Throws unless every operation succeeds. */
function runLoad(
  experiment: Experiment,
  plan: LatencyPlan,
  { leader, draw }: { leader: number; draw: () => Operation },
): number[] {
  const { distance, loop, sizes, syncMs, seed } = plan;
  const { cluster, world } = experiment.context;
  const operationMs = 2 * (2 * Math.max(...distance.roundTripsMs.flat()) + 2 * syncMs + 1);
  const inFlight = loop.kind === 'closed' ? loop.inFlight : Math.ceil((loop.ratePerSecond * operationMs) / 1000);
  const affordable = Math.min(maxOperations, Math.ceil(maxBytes / sizes.valueBytes));
  const operations = Math.max(waves * distance.clients.length, Math.min(affordable, waves * inFlight));
  const latenciesMs = distance.clients.map((): number[] => []);
  let [sent, answered, cause] = [0, 0, ''];
  const after = (ms: number, run: () => void): void => void world.time.at(experiment.nowMs + ms, run);
  const send = (site: string, { next, ...request }: Operation, done: () => void): void => {
    const oneWayMs = distance.placement.map((to) => roundTripMs(distance, site, to) / 2);
    const isLocal = request.isRead && distance.localReads === true;
    const member = isLocal ? oneWayMs.indexOf(Math.min(...oneWayMs)) : leader;
    const replied = (error: Error | undefined): void => {
      if (error === undefined) after(at(oneWayMs, member), next === undefined ? done : () => send(site, next, done));
      else cause = ` (${error.message})`;
    };
    after(at(oneWayMs, member), () => experiment.send(cluster.member(member + 1), [{ ...request, isLocal }], replied));
  };
  const operate = (): void => {
    const [number, sentMs] = [sent++, experiment.nowMs];
    if (number >= operations) return;
    const site = number % distance.clients.length;
    send(at(distance.clients, site), draw(), () => {
      answered++;
      if (number >= operations / 4) at(latenciesMs, site).push(experiment.nowMs - sentMs);
      if (loop.kind === 'closed') operate();
    });
  };
  const arrivals = loop.kind === 'open' ? arrivalsOf(loop, seededRandom(seed)) : () => 0;
  const count = loop.kind === 'open' ? operations : Math.min(inFlight, Math.ceil(operations / waves));
  for (let i = 0; i < count; i++) after(arrivals(), operate);
  // A core without pipelining serves one operation at a time.
  experiment.until(arrivals() + operations * operationMs + 20_000, () => answered === operations || cause !== '');
  if (answered < operations) throw new Error(`only ${answered} of ${operations} operations succeeded${cause}`);
  return latenciesMs.map((ofSite) => rounded(median(ofSite)));
}
