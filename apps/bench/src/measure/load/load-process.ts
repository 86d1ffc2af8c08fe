import type { ConsensusError } from '@quorate/interface';
import type { OwnWorkload } from '../../config/describe-config.ts';
import { reportFatal, serveRequests } from '../child/serve-requests.ts';
import type { Random } from '../statistics/random.ts';
import { leaseLoad } from '../slices/lease-load.ts';
import { requestWorkers } from '../slices/request-workers.ts';
import { runWorkers } from '../slices/run-workers.ts';
import { sessionWorkers } from '../slices/session-workers.ts';
import type { SlicedLoad, SlicePlan } from '../slices/slice-plan.ts';
import { watchLoad } from '../slices/watch-load.ts';
import { handOverWaiters } from '../workload/lock-workload.ts';
import { workloadNamed } from '../workload/workload-named.ts';
import { serviceOf } from '../workload/workload.ts';
import type { Operation, Workload } from '../workload/workload.ts';
import { grpcTarget } from './grpc-target.ts';
import { LoadDriver } from './load-driver.ts';
import type { ClientRoundTrips, LoadPlan, LoadRequests } from './load-plan.ts';
import { handOverTarget } from './lock-handover-target.ts';
import { lockTarget } from './lock-target.ts';
import { nativeTarget } from './native-target.ts';
import type { RoundTripTo } from './native-target.ts';
import { inTurn, weightedTurns, withFollowUps } from './target.ts';
import type { Target } from './target.ts';

let driver: LoadDriver | undefined;
let sites: ClientRoundTrips | undefined;
let sliced: SlicedLoad | undefined;

function started(): LoadDriver {
  if (driver === undefined) throw new Error('the load has not been started');
  return driver;
}

serveRequests<LoadRequests>({
  warmUp: async (plan) => {
    const { workload: name, own, sizes } = plan;
    const workload = own === undefined ? workloadNamed(name, sizes) : await ownWorkload(name, own);
    driver = new LoadDriver(plan, workload, await targetOf(plan, workload));
    return driver.warmUp();
  },
  place: (roundTrips) => void (sites = roundTrips),
  reading: () => started().reading(),
  offer: ({ ratePerSecond, settleSeconds }) => started().offer(ratePerSecond, settleSeconds),
  measure: ({ seconds }) => started().measure(seconds),
  turn: ({ seconds }) => started().turn(seconds),
  pause: () => started().pause(),
  resume: () => started().resume(),
  watch: () => started().watch(),
  history: () => started().history(),
  open: async (plan) => void (sliced = await openLoad(plan)),
  slice: async ({ durationMs }) => {
    if (sliced === undefined) throw new Error('the load has not been started');
    const before = process.cpuUsage();
    const counts = await sliced(durationMs);
    const { user, system } = process.cpuUsage(before);
    return { ...counts, loadCpuSeconds: (user + system) / 1e6 };
  },
});

/** Loads a user's workload. Its faults end the process, because they arise in the client's callbacks, which swallow exceptions. */
async function ownWorkload(name: string, own: OwnWorkload): Promise<Workload> {
  const workload = await (await import('../workload/own-workload.ts')).ownWorkload(name, own);
  const fatal =
    <A extends unknown[], R>(run: (...given: A) => R) =>
    (...given: A): R => {
      try {
        return run(...given);
      } catch (error) {
        reportFatal(error);
        throw error;
      }
    };
  return {
    ...workload,
    rejected: fatal((error: ConsensusError) => workload.rejected?.(error)),
    operation: fatal((random: Random) => workload.operation(random)),
    decode: fatal((reply: Uint8Array, operation: Operation) => workload.decode(reply, operation)),
  };
}

async function targetOf(plan: LoadPlan, workload: Workload): Promise<Target> {
  const { workload: name, own, connection, timeoutMs, loop } = plan;
  if (connection.kind === 'grpc') return withFollowUps(grpcTarget(connection));
  const { endpoints } = connection;
  sites = connection.sites;
  const nextSite = weightedTurns(sites?.map(({ weight }) => weight) ?? [1]);
  if (connection.kind === 'http') {
    const [endpoint = ''] = endpoints;
    const roundTripsMs = Array.from({ length: handOverWaiters + 1 }, () => sites?.[nextSite()]?.roundTripsMs[endpoint] ?? 0);
    return handOverTarget({ endpoint, waiters: handOverWaiters, timeoutMs, roundTripsMs });
  }
  const inFlight = loop.kind === 'closed' ? loop.inFlight : 1024;
  const { keys: names, keyBytes: nameLength } = workload.settings;
  const connect = async (prefix: string, roundTripMs?: RoundTripTo): Promise<Target> =>
    own === undefined && serviceOf(name) === 'lock'
      ? lockTarget({ endpoints, roundTripMs, timeoutMs, inFlight, names, nameLength, prefix })
      : withFollowUps(
          nativeTarget({ endpoints, roundTripMs }, { timeoutMs, workload, inFlight, localReads: sites?.[0]?.localReads }),
        );
  if (sites === undefined) return connect('');
  const targets = sites.map((_, i) => connect(`${i}-`, (endpoint) => sites?.[i]?.roundTripsMs[endpoint] ?? 0));
  return inTurn(await Promise.all(targets), nextSite);
}

/** Connects and prepares a load. Its connections stay open until the process exits. */
async function openLoad(plan: SlicePlan): Promise<SlicedLoad> {
  const { load } = plan;
  switch (load.kind) {
    case 'put':
    case 'get':
      return runWorkers(requestWorkers(plan, load));
    case 'watch':
      return watchLoad(plan);
    case 'keep-alive':
      return leaseLoad(plan);
    default:
      return runWorkers(await sessionWorkers(plan, load.kind));
  }
}
