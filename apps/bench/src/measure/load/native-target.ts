import { createClient } from '@quorate/client';
import type { Client } from '@quorate/client';
import { runtimeCodec } from '@quorate/codec-protobuf';
import type { ConsensusError } from '@quorate/interface';
import { nodeHost } from '@quorate/server';
import { tcpTransport } from '@quorate/transport-tcp';
import { delayedTransport } from '../../systems/distance/delayed-transport.ts';
import type { Operation, Workload } from '../workload/workload.ts';
import type { OperationOutcome, Target } from './target.ts';

const host = nodeHost();

/** Returns the round trip from a client's site to an endpoint. */
export type RoundTripTo = (endpoint: string) => number;

/** Creates a native client. It sends all requests over one session and one connection to the leader. */
export function nativeClient(endpoints: readonly string[], inFlight: number, roundTripMs?: RoundTripTo): Client {
  const transport = tcpTransport({ listen: [], crc32: host.crc32 });
  return createClient({
    endpoints,
    transport: roundTripMs === undefined ? transport : delayedTransport(transport, { roundTripMs, ends: 'this' }),
    codec: runtimeCodec,
    host,
    maxInFlight: Math.max(inFlight, 1024),
    // Above these limits the client rejects requests, so that an open loop cannot queue without bound.
    maxPending: 65_536,
    maxPendingBytes: 256 * 1_048_576,
  });
}

/** Converts a timeout into a deadline on the native client's clock. */
export function deadlineAfter(timeoutMs: number): number {
  return host.monotonicMs() + timeoutMs;
}

/** Maps a client error to the operation's outcome. */
export function outcomeOfError({ outcome }: ConsensusError): OperationOutcome {
  return outcome === 'not-applied' ? 'failed' : 'unknown';
}

/** Creates a target that reaches the key-value store through the native client. */
export function nativeTarget(
  { endpoints, roundTripMs }: { readonly endpoints: readonly string[]; readonly roundTripMs?: RoundTripTo | undefined },
  options: Readonly<{ timeoutMs: number; workload: Workload; inFlight: number; localReads?: boolean | undefined }>,
): Target {
  const { timeoutMs, workload, inFlight, localReads = false } = options;
  const client = nativeClient(endpoints, inFlight, roundTripMs);
  const nearestFirst = endpoints.toSorted((a, b) => (roundTripMs?.(a) ?? 0) - (roundTripMs?.(b) ?? 0));
  const reader = localReads ? nativeClient(nearestFirst.slice(0, 1), inFlight, roundTripMs) : client;
  const consistency = localReads ? 'local' : 'linearizable';
  const outcomeOf = (
    operation: Operation,
    error: ConsensusError | undefined,
    reply: Uint8Array | undefined,
  ): OperationOutcome => {
    if (error === undefined) return reply !== undefined && workload.decode(reply, operation) ? 'succeeded' : 'failed';
    workload.rejected?.(error);
    return outcomeOfError(error);
  };
  return {
    send(operation, done) {
      const { body, isRead } = operation;
      const deadlineMs = deadlineAfter(timeoutMs);
      if (isRead) reader.query(body, { consistency, deadlineMs }, (error, reply) => done(outcomeOf(operation, error, reply)));
      else client.submit(body, deadlineMs, (error, reply) => done(outcomeOf(operation, error, reply)));
    },
  };
}
