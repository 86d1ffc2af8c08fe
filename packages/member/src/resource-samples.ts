import type { Replica, ReplicaStatus } from '@quorate/replica';
import { gauge } from './gauge.ts';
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

/** Returns the metrics of the disk space of a member's replica, or of the worst of a node's replicas. */
export function diskSamples(replicas: readonly Replica[], prefix: string): readonly MetricSample[] {
  const disks = replicas.map(({ hooks }) => hooks.disk);
  // An idle replica has not looked since its last turn, and another program may have filled the disk.
  for (const disk of disks) disk.update();
  const least = disks.reduce((bytes, { roomBytes }) => Math.min(bytes, roomBytes), Infinity);
  return [
    gauge(
      `${prefix}_disk_room_bytes`,
      'The free space that the next snapshot would leave.',
      least === Infinity ? Number.NaN : Math.max(0, least),
    ),
    gauge(`${prefix}_disk_full`, 'Whether growth is refused for lack of disk space.', Number(disks.some(({ isFull }) => isFull))),
  ];
}

/** Returns the metrics of certificates. They name no file or subject, because `/metrics` is open to everyone. */
export function certificateSamples({ certificates = [] }: ReplicaStatus): readonly MetricSample[] {
  return certificates.flatMap(({ use, kind, expiresAtMs, isExpiring }) =>
    [
      gauge('quorate_certificate_expiry_timestamp_seconds', 'When the certificate to renew first expires.', expiresAtMs / 1000),
      gauge('quorate_certificate_expiring', 'Whether it expires soon, or has expired.', Number(isExpiring)),
    ].map((sample) => ({ ...sample, labels: { use, kind } })),
  );
}
