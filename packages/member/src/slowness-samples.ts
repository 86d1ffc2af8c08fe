import { memberName } from '@quorate/replica/internal';
import type { ReplicaStatus, SlowMember } from '@quorate/replica';
import { prefixedGauge } from './gauge.ts';
import type { MetricSample } from './metrics.ts';

const causes: readonly SlowMember['cause'][] = ['event-loop', 'disk', 'link'];

/** Returns the metrics that say whether a member or a node is slow, which of its peers are, and whether its wall clock is wrong. */
export function slownessSamples(status: ReplicaStatus, prefix: string): readonly MetricSample[] {
  const { identity, config, slowMembers = [], skewedClocks = [] } = status;
  const own = memberName(config, identity?.member ?? 0);
  const ownCause = slowMembers.find(({ name }) => name === own)?.cause;
  const offsetMs = skewedClocks.find(({ name }) => name === own)?.offsetMs ?? 0;
  const gauge = prefixedGauge(prefix);
  return [
    ...causes.map((cause) =>
      gauge('slow', 'Whether this process is much slower than the others, by cause.', Number(cause === ownCause), { cause }),
    ),
    gauge('slow_peers', 'Peers that report being slow.', slowMembers.length - Number(ownCause !== undefined)),
    gauge('clock_offset_seconds', 'How far the wall clock is ahead of the others, or 0 within a second.', offsetMs / 1000),
  ];
}
