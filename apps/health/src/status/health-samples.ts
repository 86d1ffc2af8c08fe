import { prefixedGauge } from '@quorate/server/internal';
import type { MetricSample } from '@quorate/server/service';
import type { Agent } from '../agent/start-agent.ts';
import { stateLimits } from '../machine/budget.ts';
import type { HealthState } from '../machine/health-state.ts';
import { totalsOf } from './summary.ts';

const gauge = prefixedGauge('quorate_health');

const lateHelp = 'Probes of this member that are overdue.';

/** Returns the service's metrics. They name no service or group, because `/metrics` is open to everyone. */
export function healthSamples(state: HealthState, agent: Agent): MetricSample[] {
  const { keys, sessions, instances, checks, redis, records, bytes } = totalsOf(state);
  const switches = [...state.redis.values()].reduce((sum, { epoch }) => sum + epoch, 0);
  const inConflict = [...state.redis.values()].filter(({ name }) => agent.redis.conflicts(name).length > 0);
  const { open, late } = agent.checks.probes();
  return [
    gauge('keys', 'Keys in the store.', keys),
    gauge('sessions', 'Sessions that are open.', sessions),
    gauge('service_instances', 'Registered instances of services.', instances),
    ...Object.entries(checks).map(([status, value]) => gauge('checks', 'Checks by status.', value, { status })),
    gauge('open_probes', 'HTTP and TCP probes of this member that wait for an answer.', open),
    gauge('late_probes', lateHelp, late, { kind: 'checks' }),
    gauge('late_probes', lateHelp, agent.redis.lateProbes(), { kind: 'redis' }),
    gauge('redis_groups', 'Monitored Redis groups.', redis.groups),
    gauge('redis_groups_down', 'Redis groups whose primary a quorum of members calls down.', redis.down),
    gauge('redis_groups_in_conflict', 'Redis groups with a conflict that an operator must decide.', inConflict.length),
    gauge('redis_failovers_in_progress', 'Redis groups with a failover in progress.', redis.failingOver),
    gauge('redis_switches', 'Completed failovers of the monitored Redis groups.', switches),
    gauge('state_records', 'Records in the state, as counted against its limit.', records),
    gauge('state_bytes', 'The size of the state, as counted against its limit.', bytes),
    gauge('state_limit_records', 'The most records that the state may have.', stateLimits.records),
    gauge('state_limit_bytes', 'The largest size that the state may have.', stateLimits.bytes),
  ];
}
