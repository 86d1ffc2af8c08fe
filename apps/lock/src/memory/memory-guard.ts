import { invariant } from '@quorate/interface';
import { prefixedGauge } from '@quorate/server/internal';
import type { ServiceListener, ServiceContext } from '@quorate/server/service';
import type { LockStateMachine } from '../machine/lock-state-machine.ts';
import type { MemoryUsage } from '../machine/memory-budget.ts';
import { LimitAnnouncer } from './limit-announcer.ts';
import type { MemberLimits } from './member-limits.ts';
import { keepYoungGenerationSmall } from './young-generation.ts';

const gauge = prefixedGauge('quorate_lock_memory');

/** The state never exceeds its limit, so it counts as full once a session with some metadata would not fit. */
const smallGrowthBytes = 8192;

/** Keeps a running member within its memory limits. */
export interface MemoryGuard extends ServiceListener, Pick<LimitAnnouncer, 'expectGrowth'> {}

/**
 * Logs the member's memory limits, replicates its state limit, and exports the limits as metrics. The member closes the result
 * together with its listeners.
 */
export function guardMemory(
  { replica, host, logger, metrics }: ServiceContext,
  machine: LockStateMachine,
  limits: MemberLimits,
): MemoryGuard {
  const { stateBytes, zooKeeper, http } = limits;
  const usage = (): MemoryUsage => {
    invariant(machine.memory !== undefined, 'the lock state machine must report its memory usage');
    return machine.memory;
  };
  logger.info('memory limits', { stateBytes, ...zooKeeper, httpConnections: http.maxConnections });
  const announcer = new LimitAnnouncer({ replica, usage, host, logger, stateBytes });
  const memoryStatus: MemoryGuard['memoryStatus'] = () => {
    const [{ usedBytes }, limitBytes] = [usage(), Math.min(usage().limitBytes, stateBytes)];
    return { usedBytes, limitBytes, isFull: usedBytes + smallGrowthBytes > limitBytes };
  };
  metrics.collect(() => [
    gauge('used_bytes', 'The estimated memory of znodes, sessions and locks, as counted against the limit.', usage().usedBytes),
    gauge(
      'limit_bytes',
      'The memory limit of the replicated state: the lowest limit of any member.',
      Math.min(usage().limitBytes, stateBytes),
    ),
    gauge('member_limit_bytes', 'The limit that the memory of this member allows.', stateBytes),
  ]);
  const releaseHeap = keepYoungGenerationSmall(() => machine.tree.stamp.ordinal);
  const close = (): Promise<void> => {
    announcer.close();
    releaseHeap();
    return Promise.resolve();
  };
  return { close, memoryStatus, expectGrowth: () => announcer.expectGrowth() };
}
