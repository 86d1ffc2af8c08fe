import { protobufCodec } from '@quorate/codec-protobuf';
import type { CoreKind, LeaseOptions, MessageCodec } from '@quorate/interface';
import { multiPaxos } from '@quorate/multi-paxos';
import { raft } from '@quorate/raft';
import { zab } from '@quorate/zab';
import { quiescing } from '../../src/quiesce/quiescing.ts';

export const electionTimeoutMs = 100;
export const heartbeatMs = 10;
/** The idle time is so short that groups quiesce in the pauses of the conformance cases. */
export const afterMs = 25;

const factories = { raft, 'multi-paxos': multiPaxos, zab };

export const protocols = Object.keys(factories) as (keyof typeof factories)[];

/** Returns a protocol with short timers inside the wrapper. */
export function wrapped(
  protocol: keyof typeof factories,
  lease?: LeaseOptions,
): { readonly core: CoreKind<unknown>; readonly codec: MessageCodec<unknown> } {
  const core = factories[protocol]({ electionTimeoutMs, heartbeatMs, ...(lease && { lease }) }) as CoreKind<unknown>;
  return quiescing(core, protobufCodec(protocol) as MessageCodec<unknown>, { afterMs });
}
