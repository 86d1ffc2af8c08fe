import { AlarmType, emptyBytes } from '@quorate/codec-protobuf/etcd';
import type { ReplicaStatus } from '@quorate/replica';
import { entriesBetween } from '@quorate/replica/internal';
import { descriptorCounts, gauge } from '@quorate/server/internal';
import type { MetricSample } from '@quorate/server/service';
import type { MemberContext } from '../api/context.ts';
import type { RenewalBatcher } from '../api/lease/renewal-batcher.ts';
import type { WatchScheduler } from '../api/watch/watch-scheduler.ts';
import type { SpaceGuard } from '../space/space-guard.ts';
import { counter } from './counter.ts';

/** The state that a scrape reads. */
interface MetricsContext extends Pick<MemberContext, 'machine' | 'options' | 'store'> {
  readonly renewals: Pick<RenewalBatcher, 'renewed'>;
  readonly space: Pick<SpaceGuard, 'heapLimitBytes' | 'quotaBytes'>;
  readonly watches: Pick<WatchScheduler, 'hub'>;
}

/** Yields the member's state under etcd's metric names and types. The values are computed only at scrape time. */
export function* etcdSamples(service: MetricsContext): Iterable<MetricSample> {
  const { replica, self, version, machine } = service.options;
  yield gauge('etcd_server_id', 'The id of this member, as a label.', 1, { server_id: self.toString(16) });
  yield gauge('etcd_server_version', "The version of etcd's API, as a label.", 1, { server_version: version });
  yield* consensusSamples(replica.status());
  if (machine === service.machine) yield* storeSamples(service);
}

function* consensusSamples({ leader, role, core, applied, queues, counters }: ReplicaStatus): Iterable<MetricSample> {
  yield gauge('etcd_server_has_leader', 'Whether a leader is known.', leader !== undefined);
  yield gauge('etcd_server_is_leader', 'Whether this member is the leader.', role?.role === 'leader');
  yield gauge('etcd_server_is_learner', 'Whether this member is a learner.', role?.role === 'learner');
  yield counter('etcd_server_leader_changes_seen_total', 'Leader changes that this member has seen.', counters.leaderChanges);
  // Dashboards take the rates of these two, so they leave out the indexes that a change of protocol skips.
  const appliedEntries = entriesBetween(0, applied);
  const committedEntries = core && appliedEntries + entriesBetween(applied, core.commit);
  yield gauge('etcd_server_proposals_committed_total', 'Log entries that are known to be committed.', committedEntries);
  yield gauge('etcd_server_proposals_applied_total', 'Log entries that have been applied.', appliedEntries);
  yield gauge('etcd_server_proposals_pending', 'Commands submitted by this member that are still in flight.', queues.inFlight);
  yield counter('etcd_network_peer_sent_bytes_total', 'Bytes sent to other members.', counters.memberBytesOut);
  yield counter('etcd_network_peer_received_bytes_total', 'Bytes received from other members.', counters.memberBytesIn);
}

function* storeSamples({ store, space, renewals, watches: { hub } }: MetricsContext): Iterable<MetricSample> {
  const { watchers, slow } = hub.counts();
  yield gauge('etcd_server_quota_backend_bytes', 'Store size above which puts are rejected.', space.quotaBytes);
  yield gauge('etcd_mvcc_db_total_size_in_bytes', 'The size that counts against the quota.', store.footprintBytes);
  yield gauge(
    'etcd_mvcc_db_total_size_in_use_in_bytes',
    'Equal to the total size, because the store frees space automatically.',
    store.footprintBytes,
  );
  yield gauge('etcd_debugging_mvcc_keys_total', 'Keys that exist now.', store.tree.countLive(emptyBytes, undefined));
  yield gauge('etcd_debugging_mvcc_current_revision', 'The newest revision.', store.revision);
  yield gauge('etcd_debugging_mvcc_compact_revision', 'The revision of the last compaction.', store.compacted);
  yield gauge('etcd_debugging_mvcc_watch_stream_total', 'Watch streams at this member.', hub.streams.size);
  yield gauge('etcd_debugging_mvcc_watcher_total', 'Watchers at this member.', watchers);
  yield gauge('etcd_debugging_mvcc_slow_watcher_total', 'Watchers that are still catching up on older revisions.', slow);
  yield counter('etcd_debugging_mvcc_events_total', 'Events sent to watchers.', hub.eventsSent);
  yield counter('etcd_debugging_lease_renewed_total', 'Renewals that this member answered.', renewals.renewed);
  yield gauge('quorate_kv_keys', 'Keys that exist now.', store.tree.countLive(emptyBytes, undefined));
  yield gauge('quorate_kv_watch_streams', 'Watch streams at this member.', hub.streams.size);
  yield gauge('quorate_kv_watchers', 'Watchers at this member.', watchers);
  yield gauge('quorate_kv_slow_watchers', 'Watchers that are still catching up on older revisions.', slow);
  yield gauge('quorate_kv_heap_used_bytes', 'Estimated JavaScript heap that the store needs.', store.heapBytes);
  yield gauge('quorate_kv_heap_limit_bytes', 'Heap use of the store above which puts are rejected.', space.heapLimitBytes);
  yield gauge('quorate_kv_nospace_alarm', 'Whether the NOSPACE alarm is active.', store.hasAlarm(AlarmType.NOSPACE));
  yield gauge('quorate_kv_leases', 'Leases that currently exist.', store.leases.size);
}

/** Returns the number of open file descriptors and their limit, if the operating system reports them. */
export function descriptorSamples(): readonly MetricSample[] {
  const counts = descriptorCounts();
  if (counts === undefined) return [];
  return [
    gauge('process_open_fds', 'Open files and connections.', counts.open),
    gauge('process_max_fds', 'The limit on open files and connections.', counts.max),
  ];
}
