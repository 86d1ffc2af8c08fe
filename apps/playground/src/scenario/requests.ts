import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import type { ConsensusError } from '@quorate/interface';
import { clientUrl } from '@quorate/simulator/internal';
import type { SimulationContext, Workload } from '@quorate/simulator';
import type { Request } from '../recording/recording.ts';
import { commandOf } from './checksum-service.ts';
import type { Scenario } from './scenario.ts';

/**
 * A production client that sends requests at a fixed rate, whether or not earlier ones were answered, so that all protocols get
 * the same requests at the same times. They begin once the first election is over and a command that is not counted has opened
 * the client's session, because that would otherwise be the longest wait of most runs.
 */
export function requestWorkload({ world, cluster }: SimulationContext, scenario: Scenario, requests: Request[]): Workload {
  const { process, transport, machine } = world.client();
  const { host } = process;
  const timeoutMs = 2 * scenario.timeout + 4 * scenario.delay;
  let client: Client | undefined;
  const connect = (): Client => {
    // A client tries one endpoint per second until it finds the leader, which would favour the protocol that elects n1.
    const members = new Set([cluster.leader ?? cluster.member(1), ...cluster.members]);
    const endpoints = [...members].map(({ id }) => clientUrl(id));
    return createClient({ endpoints, transport, host, codec: runtimeCodec, stallMs: timeoutMs, dialTimeoutMs: timeoutMs });
  };
  const submit = (number: number, done: (error: ConsensusError | undefined) => void): void => {
    client ??= connect();
    client.submit(commandOf(number), host.monotonicMs() + scenario.seconds * 1000, done);
  };
  const send = (): void => {
    const request: Request = { sentMs: world.time.nowMs, endedMs: null, error: null };
    submit(requests.push(request), (error) => {
      request.endedMs = world.time.nowMs;
      request.error = error?.code ?? null;
    });
  };
  return {
    clients: [{ process, machine }],
    begin() {
      if (scenario.requests === 0) return;
      // If this command fails, so do the requests behind it, which are shown.
      world.time.at(2 * scenario.timeout, () => process.input(() => submit(0, () => undefined)));
      scheduleRequests(world, scenario, () => process.input(send));
    },
    // The rest serves the check of recovery, which a run of the playground does not have.
    rest: () => undefined,
    pending: 0,
    succeededSince: () => 0,
    check: () => undefined,
  };
}

/** Calls `send` at the time of each request of a scenario that has requests. */
export function scheduleRequests(world: SimulationContext['world'], scenario: Scenario, send: () => void, count = 0): void {
  world.time.at(3 * scenario.timeout + 10 * scenario.delay + (count * 1000) / scenario.requests, () => {
    send();
    scheduleRequests(world, scenario, send, count + 1);
  });
}
