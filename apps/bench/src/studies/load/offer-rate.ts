import { crc32 } from 'node:zlib';
import type { SimMember } from '@quorate/simulator';
import type { SystemDescription } from '../../config/describe-config.ts';
import { arrivalsOf } from '../../measure/load/arrivals.ts';
import { newHistogram, recordMs } from '../../measure/load/histogram.ts';
import { seededRandom } from '../../measure/statistics/random.ts';
import type { SimulatedCurve, SimulatedLoad } from '../../report/result/load-curve.ts';
import { delaysAmong, movedTo } from '../../systems/distance/placement.ts';
import type { Load } from '../faults/fault-run.ts';
import { defaultTimes } from '../simulated/variant-parts.ts';
import type { Times } from '../simulated/variants.ts';
import { rounded, runExperiment } from '../virtual/experiment.ts';
import type { Experiment, ExperimentSetup } from '../virtual/experiment.ts';
import { withLoad } from '../virtual/simulated-load.ts';
import type { LoadDescription } from '../virtual/simulated-load.ts';
import { simulatedParts } from '../virtual/simulated-parts.ts';

/** One rate for one system. It is measured for `seconds`, after half as long a warm-up. */
export interface RateOffer {
  readonly system: SystemDescription;
  readonly load: LoadDescription;
  readonly settings: SimulatedLoad['settings'];
  readonly times: Times;
  readonly seed: number;
  readonly ratePerSecond: number;
  readonly seconds: number;
}

type Point = SimulatedCurve['points'][number];

/** Smaller segments would add syncs that a real journal does not have, and larger ones take long to allocate. */
const segmentBytes = 4 * 1_048_576;
/** A system keeps up if it serves this share of what arrives, and refuses less than `refusedShare`. */
const servedShare = 0.97;
const refusedShare = 0.001;

/** Offers an open loop to the leader of a new cluster. It runs in a child process, and rejects with a `Fault`. */
export async function offerRate(offer: RateOffer): Promise<Point> {
  const { members: voters, distance, megabitsPerSecond, syncMs } = offer.settings;
  const { of, core, limits } = await simulatedParts(offer.system, voters, offer.times, segmentBytes);
  const electionTimeoutMs = core.electionTimeoutMs ?? offer.times.electionTimeoutMs;
  const distancesMs = distance && delaysAmong(distance, distance.placement);
  const network = { delayMs: distance ? 0 : defaultTimes.delayMs, distancesMs, queueBytes: 2 ** 30 };
  return withLoad(offer.load, offer.seed, (load) => {
    const parts: ExperimentSetup['parts'] = (member) => ({
      ...of(member),
      stateMachine: load.stateMachine(),
      stateHash: () => 0,
    });
    // The simulator draws the duration of a sync from one to two times its setting.
    const setup = {
      parts,
      voters,
      seed: offer.seed,
      ...offer.times,
      electionTimeoutMs,
      ...network,
      limits,
      crc32,
      syncMs: syncMs / 1.5,
    };
    return runExperiment(setup, (experiment) => {
      const leader = experiment.settle(electionTimeoutMs);
      if (distance)
        distancesMs?.splice(0, voters, ...delaysAmong(distance, movedTo(distance.placement, leader.id - 1, distance.leader)));
      const { world, cluster } = experiment.context;
      world.network.throttle('uplinks', { bytesPerMs: megabitsPerSecond * 125, shared: true });
      experiment.advance(electionTimeoutMs);
      return runLoop(experiment, offer, load, () => cluster.leader ?? leader);
    });
  });
}

function runLoop(
  experiment: Experiment,
  { ratePerSecond, seconds, seed }: RateOffer,
  load: Load,
  leader: () => SimMember,
): Point {
  const beganMs = experiment.nowMs;
  const [fromMs, toMs] = [beganMs + 500 * seconds, beganMs + 1500 * seconds];
  const arrivals = arrivalsOf({ ratePerSecond, arrivals: 'exponential' }, seededRandom(seed));
  const latency = newHistogram();
  const counts = { offered: 0, served: 0, refused: 0 };
  const arrive = (): void => {
    const [sentMs, operation] = [experiment.nowMs, load.operation(false)];
    if (sentMs >= fromMs) counts.offered++;
    experiment.send(leader(), [operation], (error, reply) => {
      load.answered?.(operation, error, reply);
      if (experiment.nowMs < fromMs) return;
      counts[error === undefined ? 'served' : 'refused']++;
      if (error === undefined) recordMs(latency, experiment.nowMs - sentMs);
    });
    experiment.context.world.time.at(beganMs + arrivals(), arrive);
  };
  experiment.context.world.time.at(beganMs + arrivals(), arrive);
  experiment.advance(toMs - beganMs);
  const { offered, served, refused } = counts;
  const [p50Ms = 0, p99Ms = 0] = [50, 99].map((percentile) => latency.getValueAtPercentile(percentile) / 1000);
  return {
    offeredPerSecond: ratePerSecond,
    // Chance makes the arrivals of a short run differ from their rate. The share that was served does not depend on that.
    servedPerSecond: rounded(ratePerSecond * Math.min(1, served / Math.max(1, offered))),
    p50Ms,
    p99Ms,
    isSustained: served > 0 && served >= servedShare * offered && refused <= refusedShare * offered,
  };
}
