import { defaultReplicaLimits } from '@quorate/replica';
import type { ReplicaLimits } from '@quorate/replica';
import type { MemberFlags } from '../flags/member-flags.ts';
import type { ProcessMemory } from './process-memory.ts';

/**
 * The fraction of the process's memory that commands in flight may occupy, and likewise unread replies to native clients. It is
 * small because each of them exists in several copies.
 */
const queueShare = 1 / 32;

/**
 * Computes the replica's limits for a member process. `largestRequestBytes` is the largest request that the service's own flags
 * allow.
 */
export function memberLimits(
  flags: Pick<MemberFlags, 'maxRequestBytes'>,
  largestRequestBytes: number,
  memory: ProcessMemory,
): Partial<Omit<ReplicaLimits, 'core'>> {
  // A command consists of a request plus some overhead.
  const commandBytes = Math.max(flags.maxRequestBytes, largestRequestBytes) + 524_288;
  const queueBytes = Math.floor(queueShare * memory.totalBytes);
  if (queueBytes >= Math.max(defaultReplicaLimits.inFlightBytes, 8 * commandBytes)) return { commandBytes };
  // Even with little memory, the largest command and the largest reply must fit.
  const inFlightBytes = Math.max(queueBytes, 2 * commandBytes);
  const clientQueueBytes = Math.max(inFlightBytes, defaultReplicaLimits.clientBytes + commandBytes);
  return { commandBytes, inFlightBytes, clientQueueBytes };
}
