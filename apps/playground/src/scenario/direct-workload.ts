import type { SimulationContext, Workload } from '@quorate/simulator';
import type { Request } from '../recording/recording.ts';
import { commandOf } from './checksum-service.ts';
import { IdealClient } from './ideal-client.ts';
import { scheduleRequests } from './requests.ts';
import type { Fault, Scenario } from './scenario.ts';

/** The time for which a member may work on an attempt of the ideal client. No run of the playground is longer. */
export const attemptMs = 60_000;

/** The load of `quorate-bench faults`: writes of the ideal client. */
export function directWorkload(scene: SimulationContext, scenario: Scenario, requests: Request[]): Workload {
  const client = new IdealClient(scene);
  let commands = 0;
  const send = (): void => {
    const request = client.send(({ process, replica }, done) => {
      const command = commandOf(++commands);
      process?.input(() => replica?.submit(command, process.host.monotonicMs() + attemptMs, done));
    });
    requests.push(request);
  };
  return {
    clients: [],
    observer: client.observer,
    begin() {
      if (scenario.requests === 0) return;
      scheduleRequests(scene.world, scenario, send);
      scheduleProbes(scene, client, scenario.faults, send);
    },
    // The rest serves the check of recovery, which a run of the playground does not have.
    rest: () => undefined,
    pending: 0,
    succeededSince: () => 0,
    check: () => undefined,
  };
}

/**
 * Calls `probe` wherever a pause may begin: after each fault, and from the first fault on whenever the leader is lost. A write at these
 * times shows a pause that is far shorter than the time between two requests.
 */
export function scheduleProbes(
  { world }: SimulationContext,
  client: IdealClient,
  faults: readonly Fault[],
  probe: () => void,
): void {
  for (const atMs of new Set(faults.map((fault) => fault.atMs)))
    world.time.at(atMs, () => {
      client.onLeaderLost = probe;
      probe();
    });
}
