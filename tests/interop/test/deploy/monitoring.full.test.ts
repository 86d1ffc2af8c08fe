import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { alerts, dashboard, lacks, pathOf, run, scratch, textOf, type Variables } from './deploy-files.ts';

const members = ['n1', 'n2', 'n3'];
/** Twelve minutes of the metrics of a healthy member, in promtool's notation. */
const healthy: Variables = {
  up: '1x12',
  quorate_has_leader: '1x12',
  quorate_peer_up: '1x12',
  quorate_epoch: '1x5 2x6',
  quorate_overloaded_total: '7x12',
  quorate_journal_last_sync_seconds: '0.002x5 0.9 0.002x5',
  quorate_journal_syncs_total: '0+50x12',
  quorate_queue_unapplied: '3x12',
  nodejs_eventloop_lag_seconds: '0.01x12',
  etcd_mvcc_db_total_size_in_bytes: '70x12',
  etcd_server_quota_backend_bytes: '100x12',
  quorate_kv_heap_used_bytes: '70x12',
  quorate_kv_heap_limit_bytes: '100x12',
  quorate_kv_nospace_alarm: '0x12',
  quorate_lock_memory_used_bytes: '70x12',
  quorate_lock_memory_limit_bytes: '100x12',
  process_resident_memory_bytes: '85x12',
  quorate_memory_limit_bytes: '100x12',
  quorate_disk_stalled: '0x12',
  'quorate_slow{cause="disk"': '0x5 1 0x5',
  quorate_clock_offset_seconds: '0x12',
  quorate_engine_wait_seconds: '0x5 2 0x5',
  quorate_engine_free_bytes: '1000000000x12',
  quorate_damage_found_total: '2x12',
  quorate_last_self_repair_timestamp_seconds: '0x12',
  quorate_repairs_refused_total: '2x12',
};
/** The same for a node of the table service. A key may have labels, without the closing brace. */
const healthyNode: Variables = {
  up: '1x12',
  'quorate_node_groups{health="ok"': '9x12',
  'quorate_node_groups{health="at-risk"': '0x12',
  'quorate_node_groups{health="under-replicated"': '0x5 3 0x5',
  'quorate_node_groups{health="no-quorum"': '0x12',
  'quorate_node_nodes{state="up"': '3x12',
  'quorate_node_replicas{state="failed"': '0x12',
  quorate_node_leaders: '3x12',
  quorate_node_directory_has_leader: '1x12',
  quorate_node_disk_stalled: '0x12',
  quorate_node_damage_found_total: '0x12',
  quorate_node_record_bytes: '70x12',
  quorate_node_quota_bytes: '100x12',
  quorate_node_is_full: '0x12',
  quorate_state_memory_used_bytes: '70x12',
  quorate_state_memory_limit_bytes: '100x12',
  quorate_node_commands_overloaded_total: '7x12',
  quorate_node_journal_last_sync_seconds: '0.002x12',
  quorate_node_journal_syncs_total: '0+50x12',
  quorate_node_unapplied_entries: '3x12',
  'quorate_table_requests_total{operation="PutItem"': '0+1000x12',
  'quorate_table_errors_total{error="ConditionalCheckFailedException"': '0+500x12',
  'quorate_table_errors_total{error="ServiceUnavailable"': '0+1x12',
};
const down = { ...Object.fromEntries(Object.keys({ ...healthy, ...healthyNode }).map((name) => [name, '_x12'])), up: '0x12' };
const cutOff = { 'quorate_node_nodes{state="up"': '2x12', 'quorate_node_groups{health="under-replicated"': '9x12' };
const noQuorum = { 'quorate_node_nodes{state="up"': '1x12', 'quorate_node_groups{health="no-quorum"': '9x12' };

type Story = readonly [Readonly<Record<string, Variables>>, ...string[]];

/** Each case gives how the members differ from a healthy one, and all alerts that must fire. */
const memberStories: readonly Story[] = [
  [{}],
  [{ n1: down }, 'QuorateMemberDown'],
  [{ n1: down, n2: down }, 'QuorateMemberDown', 'QuorateNoMajority'],
  [{ n1: { quorate_has_leader: '0x12' } }, 'QuorateNoLeader'],
  [{ n1: { quorate_differing_members: '1x12' } }, 'QuorateStatesDiffer'],
  [{ n1: { quorate_node_diverged_groups: '1x12' } }, 'QuorateStatesDiffer'],
  [{ n1: { quorate_peer_up: '_x12' } }, 'QuorateLinkMissing'],
  [{ n1: { quorate_epoch: '1+1x12', quorate_leader_changes_total: '1+1x12' } }, 'QuorateLeaderChanges'],
  [{ n1: { quorate_overloaded_total: '0+9x12' } }, 'QuorateOverloaded'],
  [{ n1: { quorate_journal_last_sync_seconds: '0.3x12' } }, 'QuorateSlowDisk'],
  [{ n1: { quorate_journal_last_sync_seconds: '0.3x12', quorate_journal_syncs_total: '5x12' } }],
  [{ n1: { quorate_queue_unapplied: '0+900x12' } }, 'QuorateApplyBacklog'],
  [{ n1: { nodejs_eventloop_lag_seconds: '2x12' } }, 'QuorateEventLoopLate'],
  [{ n1: { etcd_mvcc_db_total_size_in_bytes: '85x12' } }, 'QuorateStoreAlmostFull'],
  [{ n1: { quorate_kv_heap_used_bytes: '85x12' } }, 'QuorateStoreAlmostFull'],
  [{ n1: { quorate_kv_nospace_alarm: '1x12' } }, 'QuorateStoreFull'],
  [{ n1: { quorate_lock_memory_used_bytes: '85x12' } }, 'QuorateLockServiceAlmostFull'],
  [{ n1: { process_resident_memory_bytes: '95x12' } }, 'QuorateMemoryHigh'],
  [{ n1: { quorate_last_self_repair_timestamp_seconds: '0x5 300x6' } }, 'QuorateSelfRepaired'],
  [{ n1: { quorate_repairs_refused_total: '0+1x12' } }, 'QuorateRepairRefused'],
  [{ n1: { quorate_overdue_changes: '1x12' } }, 'QuorateChangeOverdue'],
  [{ n1: { 'quorate_slow{cause="disk"': '1x12' } }, 'QuorateMemberSlow'],
  [{ n1: { quorate_clock_offset_seconds: '-90x12' } }, 'QuorateMemberSlow'],
  [{ n1: { quorate_disk_stalled: '0x9 1x2' } }, 'QuorateDiskStalled'],
  [{ n1: { quorate_engine_wait_seconds: '0+60x12' } }, 'QuorateEngineSlow'],
  [{ n1: { quorate_engine_free_bytes: '1000000x12' } }, 'QuorateEngineDiskAlmostFull'],
  [{ n1: { quorate_engine_damaged: '1x12' } }, 'QuorateEngineDamaged'],
  [{ n1: { quorate_damage_found_total: '0x5 1x6' } }, 'QuorateDamageFound'],
  [{ n1: { quorate_state_memory_used_bytes: '85x12', quorate_state_memory_limit_bytes: '100x12' } }],
  [{ n1: { process_start_time_seconds: '0+60x12', quorate_damage_found_total: '0x12' } }, 'QuorateMemberRestarting'],
  [{ n1: { process_start_time_seconds: '0x12' } }, 'QuorateDamageFound'],
  [{ n1: { process_start_time_seconds: '-3600x12' } }],
  [{ n1: { quorate_state_memory_full: '1x12' } }, 'QuorateStateFull'],
  [{ n1: { quorate_health_state_records: '85x12', quorate_health_state_limit_records: '100x12' } }, 'QuorateStateAlmostFull'],
  [
    { n1: { quorate_health_state_records: '100x12', quorate_health_state_limit_records: '100x12' } },
    'QuorateStateAlmostFull',
    'QuorateStateFull',
  ],
  [{ n1: { quorate_health_redis_groups_in_conflict: '1x12' } }, 'QuorateRedisConflict'],
  [{ n1: { quorate_disk_room_bytes: '0x12', quorate_disk_full: '1x12' } }, 'QuorateDiskAlmostFull', 'QuorateDiskFull'],
  [{ n1: { quorate_snapshots_failed_total: '0x5 1x6' } }, 'QuorateSnapshotsFailing'],
  [{ n1: { quorate_certificate_expiry_timestamp_seconds: '3600x12', quorate_certificate_expiring: '0x12' } }],
  [
    { n1: { quorate_certificate_expiry_timestamp_seconds: '3600x12', quorate_certificate_expiring: '1x12' } },
    'QuorateCertificateExpiring',
    'QuorateCertificateExpiryImminent',
  ],
];
const nodeStories: readonly Story[] = [
  [{}],
  [{ n1: down, n2: cutOff, n3: cutOff }, 'QuorateMemberDown', 'QuorateGroupsAtRisk'],
  [{ n1: down, n2: down, n3: noQuorum }, 'QuorateMemberDown', 'QuorateNoMajority', 'QuorateGroupsWithoutQuorum'],
  [{ n1: cutOff, n3: cutOff }, 'QuorateNodeLinkMissing', 'QuorateGroupsAtRisk'],
  [{ n1: { ...noQuorum, quorate_node_directory_has_leader: '0x12' } }, 'QuorateNodeLinkMissing', 'QuorateNoDirectoryLeader'],
  [{ n1: { 'quorate_node_groups{health="at-risk"': '1x12' } }, 'QuorateGroupsAtRisk'],
  [{ n1: { 'quorate_node_replicas{state="failed"': '1x12' } }, 'QuorateReplicaFailed'],
  [{ n1: { quorate_node_last_self_repair_timestamp_seconds: '0x5 300x6' } }, 'QuorateSelfRepaired'],
  [{ n1: { quorate_node_repairs_refused_total: '0+1x12' } }, 'QuorateRepairRefused'],
  [{ n1: { quorate_node_overdue_changes: '1x12' } }, 'QuorateChangeOverdue'],
  [{ n1: { 'quorate_node_slow{cause="link"': '1x12' } }, 'QuorateMemberSlow'],
  [{ n1: { quorate_node_disk_stalled: '0x9 1x2' } }, 'QuorateDiskStalled'],
  [{ n1: { quorate_node_database_write_stalled: '1x12' } }, 'QuorateEngineSlow'],
  [{ n1: { quorate_node_database_errors_total: '0x5 1x6' } }, 'QuorateEngineErrors'],
  [{ n1: { quorate_node_database_damaged: '1x12' } }, 'QuorateEngineDamaged'],
  [{ n1: { quorate_node_damage_found_total: '0x5 1x6' } }, 'QuorateDamageFound'],
  [{ n1: { quorate_node_record_bytes: '85x12' } }, 'QuorateNodeAlmostFull'],
  [{ n1: { quorate_state_memory_used_bytes: '85x12' } }, 'QuorateNodeAlmostFull'],
  [{ n1: { quorate_node_directory_leader_changes_total: '1+1x12' } }, 'QuorateLeaderChanges'],
  [{ n1: { quorate_node_is_full: '1x12' } }, 'QuorateNodeFull'],
  [{ n1: { quorate_node_commands_overloaded_total: '0+9x12' } }, 'QuorateOverloaded'],
  [{ n1: { quorate_node_journal_last_sync_seconds: '0.3x12' } }, 'QuorateSlowDisk'],
  [{ n1: { quorate_node_unapplied_entries: '0+900x12' } }, 'QuorateApplyBacklog'],
  [{ n1: { 'quorate_table_errors_total{error="ServiceUnavailable"': '0+50x12' } }, 'QuorateTableErrors'],
];
const stories = [
  ...memberStories.map(([changes, ...fired]) => ({ usual: healthy, changes, fired })),
  ...nodeStories.map(([changes, ...fired]) => ({ usual: healthyNode, changes, fired })),
];

function seriesOf(member: string, values: Variables): { series: string; values: string }[] {
  const peers = members.filter((peer) => peer !== member).map((peer) => `,peer="${peer}"`);
  return Object.entries(values).flatMap(([name, text]) =>
    (name === 'quorate_peer_up' ? peers : ['']).map((peer) => ({
      series: `${name}${name.includes('{') ? ',' : '{'}job="quorate",instance="${member}"${peer}}`,
      values: text,
    })),
  );
}

function promtool(verb: 'test' | 'check', content: unknown): void {
  const file = join(scratch(), 'rules.yaml');
  writeFileSync(file, JSON.stringify(content));
  const { status, output } = run('promtool', verb, 'rules', file);
  expect(output).toContain('SUCCESS');
  expect(status).toBe(0);
}

test.skipIf(lacks('promtool') /* comes with Prometheus */)('each failure fires its alerts, and no others', () => {
  const tests = stories.map(({ usual, changes, fired }) => ({
    interval: '1m',
    input_series: members.flatMap((member) => seriesOf(member, { ...usual, ...changes[member] })),
    promql_expr_test: [
      {
        expr: 'group by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: '12m',
        exp_samples: fired.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
      },
    ],
  }));
  promtool('test', { rule_files: [pathOf('deploy/prometheus/alerts.yaml')], tests });
});

test.skipIf(lacks('promtool') /* comes with Prometheus */)('Prometheus understands the queries of the dashboard', () => {
  const rules = dashboard.panels
    .flatMap(({ targets }) => targets)
    .map(({ expr }, position) => ({ record: `query${position}`, expr: expr.replaceAll('$__rate_interval', '1m') }));
  promtool('check', { groups: [{ name: 'dashboard', rules }] });
});

test('each alert has a test case, and a row in the metrics reference', () => {
  const names = new Set(alerts.map(({ alert }) => alert));
  expect(new Set(stories.flatMap(({ fired }) => fired))).toEqual(names);
  expect(new Set(textOf('docs/reference/metrics.md').match(/Quorate[A-Z]\w+/gu))).toEqual(names);
});
