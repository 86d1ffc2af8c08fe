import { startChecks, type ChecksAgent, type Prober } from './catalog/start-checks.ts';
import { startNode, type NodeAgent } from './catalog/start-node.ts';
import type { TtlDeadlines } from './catalog/ttl-deadlines.ts';
import type { Member } from './member.ts';
import type { Dial } from './redis/dial.ts';
import { startRedisMonitor, type RedisMonitor } from './redis/redis-monitor.ts';

/** What a member does of its own accord: it announces its node, runs its checks and monitors Redis. */
export interface Agent {
  readonly node: NodeAgent;
  readonly checks: ChecksAgent;
  readonly redis: RedisMonitor;
  /** Cancels all timers and probes, and closes the connections to Redis. */
  stop(): void;
}

/**
 * Starts the agent of a running member. It reaches other machines only through `prober` and `dial`. Without `deadlines`, each TTL
 * starts again.
 */
export function startAgent(member: Member, prober: Prober, dial: Dial, deadlines?: TtlDeadlines): Agent {
  const checks = startChecks(member, prober, deadlines);
  const parts = { node: startNode(member, checks), checks, redis: startRedisMonitor(member, dial) };
  return { ...parts, stop: () => Object.values(parts).forEach((part) => part.stop()) };
}
