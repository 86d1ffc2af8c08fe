import type { ArrivalTrace, TraceRecorder } from '@quorate/failure-detector';
import { traceRecorder } from '@quorate/failure-detector';
import { at } from '@quorate/interface';
import type { MemberId, Transport, TransportHandlers } from '@quorate/interface';
import { createRandomSource } from '@quorate/simulator';
import type { RandomSource, SimulationContext } from '@quorate/simulator';
import { heartbeatIntervalsMs } from '../detectors/detector-study.ts';
import { decodeHeartbeat, encodeHeartbeat, HeartbeatSchedule } from '../detectors/heartbeat.ts';
import { fiveRegions } from './regions.ts';
import { plainVariants } from './variants.ts';
import { runExperiment } from '../virtual/experiment.ts';
import type { ExperimentSetup } from '../virtual/experiment.ts';
import { setupOf } from './variant-parts.ts';

/** A network scenario for heartbeats, including pauses of the senders. */
export interface HeartbeatNetwork {
  readonly name: string;
  readonly trial: Pick<ExperimentSetup, 'delayMs' | 'jitterMs' | 'loss'>;
  /** The round-trip times between regions. The watcher is in the first region, and each other region has a sender. */
  readonly roundTripsMs?: readonly (readonly number[])[];
  /** Makes each sender pause on average every `everyMs`, for a random time between the two bounds. */
  readonly pauses?: { readonly everyMs: number; readonly leastMs: number; readonly mostMs: number };
}

const site = { delayMs: 0.5, jitterMs: 0.2 } as const;

/** The scenarios, from the easiest for a detector to the hardest. */
export const heartbeatNetworks: readonly HeartbeatNetwork[] = [
  { name: 'one site', trial: site },
  { name: 'jitter of 20 ms', trial: { delayMs: 5, jitterMs: 20 } },
  { name: 'datagrams, 1 % lost', trial: { ...site, loss: 0.01 } },
  { name: 'senders that pause', trial: site, pauses: { everyMs: 20_000, leastMs: 50, mostMs: 1000 } },
  { name: 'five regions', trial: { delayMs: 0, jitterMs: 2 }, roundTripsMs: fiveRegions.roundTripsMs },
];

/** The number of processes that send heartbeats. */
export const heartbeatSenders = 4;

/** The watcher's machine. Machine 1 runs a single-member cluster, only because a simulation requires one. */
const watcher = 2;
const firstSender = watcher + 1;
/** The start of the recording, long after all links are up. */
const fromMs = 5000;

/** Records heartbeats over a simulated network at all intervals at once, and returns one trace per interval. */
export function recordHeartbeats(network: HeartbeatNetwork, seconds: number, seed: number): readonly ArrivalTrace[] {
  const untilMs = fromMs + seconds * 1000;
  const distancesMs = network.roundTripsMs && distancesOf(network.roundTripsMs);
  return runExperiment({ ...setupOf(at(plainVariants, 0), 1, seed), ...network.trial, distancesMs }, (experiment) => {
    const recorders = heartbeatIntervalsMs.map((intervalMs) => traceRecorder({ intervalMs, fromMs }));
    startWatcher(experiment.context, recorders);
    for (let sender = 0; sender < heartbeatSenders; sender++) startSender(experiment.context, firstSender + sender, network);
    experiment.advance(untilMs);
    return recorders.map((recorder) => recorder.trace(untilMs));
  });
}

/** Converts round-trip times into one-way delays between machines. Machine 1, the member, gets a delay of 0 to all others. */
function distancesOf(roundTripsMs: readonly (readonly number[])[]): readonly (readonly number[])[] {
  return [[0, ...roundTripsMs.map(() => 0)], ...roundTripsMs.map((row) => [0, ...row.map((ms) => ms / 2)])];
}

const watcherUrl = 'sim://watcher';

function startWatcher({ world }: SimulationContext, recorders: readonly TraceRecorder[]): void {
  const { process } = world.client();
  const transport = world.network.transport(process, watcher, watcherUrl);
  const peers = new Map<number, MemberId>();
  start(transport, watcher, {
    linkUp: (peer, link) => void peers.set(link, peer),
    frame: (link, frame) => {
      const { intervalId, sequence, sentMs } = decodeHeartbeat(frame);
      const arrivedMs = world.time.nowMs;
      if (arrivedMs >= fromMs) at(recorders, intervalId).heartbeat(`sender ${peers.get(link)}`, { sequence, sentMs, arrivedMs });
    },
  });
}

function startSender({ world, plan }: SimulationContext, machine: number, { pauses }: HeartbeatNetwork): void {
  const { process } = world.client();
  const { time } = world;
  const random: RandomSource = createRandomSource(plan.seed);
  const transport = world.network.transport(process, machine, undefined);
  let link = 0;
  start(transport, machine, { linkUp: (_peer, opened) => (link = opened) });
  transport.setPeers([{ id: watcher, urls: [watcherUrl] }]);
  for (const [intervalId, intervalMs] of heartbeatIntervalsMs.entries()) {
    const schedule = new HeartbeatSchedule(random.draw(draws.phase, machine, intervalId) * intervalMs, intervalMs);
    const beat = (): void => {
      const sentMs = time.nowMs;
      transport.send(link, 'control', [encodeHeartbeat({ intervalId, sequence: schedule.take(sentMs), sentMs })]);
      transport.flush();
      next();
    };
    const next = (): void => void time.at(schedule.dueMs, () => process.input(beat));
    next();
  }
  if (pauses === undefined) return;
  const pauseRandom = random.stream(draws.pause, machine);
  const pause = (): void => {
    const endMs = time.nowMs + pauses.leastMs + pauseRandom() * (pauses.mostMs - pauses.leastMs);
    process.hold(endMs);
    time.at(endMs + pauseRandom() * 2 * pauses.everyMs, pause);
  };
  time.at(fromMs + pauseRandom() * 2 * pauses.everyMs, pause);
}

/** The ids of the random streams that this file uses. */
const draws = { phase: 1, pause: 2 } as const;

/** Starts a transport that admits every peer, and takes the peer's id from the first byte of its hello. */
function start(transport: Transport, self: number, handlers: Partial<TransportHandlers>): void {
  const nothing = (): void => undefined;
  transport.start(
    {
      hello: Uint8Array.of(self),
      self,
      admit: ([peer = 0]) => ({ peer, kind: 'member', incarnation: 1 }),
      linkUp: nothing,
      linkDown: nothing,
      frame: nothing,
      drained: nothing,
      trouble: nothing,
      ...handlers,
    },
    (failure) => {
      if (failure !== undefined) throw new Error(`${failure.code}: ${failure.text}`);
    },
  );
}
