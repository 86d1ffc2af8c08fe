import type { ReplicaStatus } from '@quorate/replica';
import type { MetricSample } from './metrics.ts';

/** Returns the metrics of a member's or a node's memory limit, if it has one. */
export function memorySamples(memory: ReplicaStatus['memory']): readonly MetricSample[] {
  if (memory === undefined) return [];
  return [
    gauge('quorate_state_memory_used_bytes', 'The estimated memory of the replicated state.', memory.usedBytes),
    gauge('quorate_state_memory_limit_bytes', 'The memory from which the state refuses to grow.', memory.limitBytes),
    gauge('quorate_state_memory_full', 'Whether the state has reached that limit.', Number(memory.isFull)),
  ];
}

function gauge(name: string, help: string, value: number): MetricSample {
  return { kind: 'gauge', name, help, value };
}
