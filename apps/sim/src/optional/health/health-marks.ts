/** The coverage points of the health workload. They are keys of JSON reports, so they must not change. */
export const healthMarks = [
  'acquire refused for a held key',
  'acquire refused during a lock delay',
  'session expired',
  'renewal overtook an expiry',
  'session ended with a check',
  'TTL of a check expired',
  'probe timed out',
  'critical service deregistered',
  'node failed',
  'node of a former member removed',
  'dead primary replaced',
  'paused primary replaced',
  'restarted primary replaced',
  'requested failover done',
  'half-done plan finished by a new leader',
  'plan dropped',
  'late order met a closed connection',
  'snapshot installed under a running agent',
] as const;

/** A coverage point of the health workload. */
export type HealthMark = (typeof healthMarks)[number];
