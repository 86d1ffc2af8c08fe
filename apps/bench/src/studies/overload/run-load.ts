import { LoadGenerator } from '../../measure/load/load-generator.ts';
import type { LoadMeasurement, LoadPlan } from '../../measure/load/load-plan.ts';
import type { ChildProcesses } from '../../measure/child-processes.ts';
import type { MemberCluster } from '../../systems/processes/member-cluster.ts';
import type { LoopSettings } from '../../report/result/cell.ts';

/** A load to run on a cluster: the kind of request, and the loop that sends it. */
export interface Load {
  readonly request: string;
  readonly loop: LoopSettings;
  readonly children: ChildProcesses;
  /** The position of a killed member, which the load must not connect to. */
  readonly killed?: number;
}

const settling = { windowSeconds: 0.25, windows: 4, slopeLimit: 0.1, mostSeconds: 2 };
/** The number of closed-loop clients that saturates the members, by kind of request. */
const waitingClients: Readonly<Record<string, number>> = { txn: 24, put: 256 };

/** Returns a closed loop that saturates a cluster without overloading it. Its throughput is the cluster's capacity. */
export function saturatingLoop(request: string): LoopSettings {
  return { kind: 'closed', inFlight: waitingClients[request] ?? 64 };
}

/**
 * Starts a load, and calls `run` while it is running. Each load has its own process and connections, so that abandoned requests
 * of an earlier load cannot affect it.
 */
export function runLoad<T>(
  cluster: MemberCluster,
  { request, loop, children, killed }: Load,
  run: (load: LoadGenerator) => Promise<T>,
): Promise<T> {
  const plan: LoadPlan = {
    workload: request,
    sizes: { keyBytes: 16, valueBytes: 100, keys: 4096 },
    loop,
    connection: { kind: 'grpc', endpoints: cluster.endpoints.filter((_, position) => position !== killed), connections: 24 },
    warmUp: settling,
    timeoutMs: 3000,
    seed: 1,
  };
  return children.using(
    () => new LoadGenerator(),
    async (load) => {
      await load.ask('warmUp', plan);
      const found = await run(load);
      await load.ask('pause', undefined);
      return found;
    },
  );
}

/** Committed operations per second. */
export function rateOf({ succeeded, seconds }: LoadMeasurement): number {
  return succeeded / seconds;
}
