import {
  callSamples,
  certificateSamples,
  changeSamples,
  createMetrics,
  diskSamples,
  engineSamples,
  memorySamples,
  prefixedGauge,
  repairSamples,
  slownessSamples,
} from '@quorate/member/internal';
import type { MetricSample } from '@quorate/member/internal';
import type { ReplicaCounters, ReplicaStatus } from '@quorate/replica';
import { sharedUserTime } from '@quorate/replica/internal';
import { isListed, nodesSeenBy } from '../admin/lookups.ts';
import { Observations } from '../controller/observations.ts';
import { reportOf } from '../controller/reporter.ts';
import type { NodeContext } from '../node/node-context.ts';
import { healthJudge } from '../placement/placer/health.ts';
import type { HostedReplica } from '../replicas/hosted-replica.ts';

const gauge = prefixedGauge('quorate_node');

/** The counters of replicas that are summed, with the name and the help of each metric. */
const summed = [
  ['submitted', 'commands_submitted', "Commands that were submitted to this node's replicas."],
  ['applied', 'entries_applied', "Log entries that this node's replicas have applied."],
  ['timedOut', 'commands_timed_out', 'Commands that timed out at a replica.'],
  ['overloaded', 'commands_overloaded', 'Commands that a replica refused with E_OVERLOADED.'],
  ['reads', 'reads', "Reads of this node's replicas."],
  ['leaderChanges', 'leader_changes', "New leaders that this node's replicas have learned of."],
  ['memberBytesOut', 'sent_bytes', "Bytes that this node's replicas have sent."],
  ['memberBytesIn', 'received_bytes', "Bytes that this node's replicas have received."],
  ['snapshotsTaken', 'snapshots_taken', "Snapshots that this node's replicas have taken."],
  ['snapshotsReceived', 'snapshots_received', "Snapshots that this node's replicas have received."],
  ['snapshotsFailed', 'snapshots_failed', "Snapshots that this node's replicas have failed to take."],
] as const satisfies readonly (readonly [keyof ReplicaCounters, string, string])[];

/** Returns a function that renders a node's metrics. No series belongs to one group, so their number does not grow with the groups. */
export function nodeMetrics(context: NodeContext): () => string {
  const { replicas } = context;
  // The counts of replicas that have ended are kept, so that no counter falls when a group moves away.
  const ended = new WeakSet<HostedReplica>();
  let endedCounts = summed.map(() => 0);
  replicas.watch((hosted, { type }) => {
    if ((type !== 'stopped' && type !== 'fatal') || ended.has(hosted)) return;
    ended.add(hosted);
    const counters = hosted.replica?.status().counters;
    endedCounts = summed.map(([key], i) => (endedCounts[i] ?? 0) + (counters?.[key] ?? 0));
  });
  const metrics = createMetrics();
  metrics.collect(() => clusterSamples(context));
  metrics.collect(() => memorySamples(context.memory?.budget.status()));
  metrics.collect(() => repairSamples(context.directoryReplica.status().repairs, 'quorate_node'));
  metrics.collect(() => changeSamples(context.directoryReplica.status(), 'quorate_node'));
  metrics.collect(() => slownessSamples(context.directoryReplica.status(), 'quorate_node'));
  metrics.collect(() => callSamples(sharedUserTime(context.shared, context.host).calls, 'quorate_node'));
  metrics.collect(() => certificateSamples(context.directoryReplica.status()));
  metrics.collect(() => {
    const running = [...replicas.all()].flatMap(({ state, replica }) => (state === 'running' ? (replica ?? []) : []));
    return diskSamples([context.directoryReplica, ...running], 'quorate_node');
  });
  metrics.collect(function* () {
    const hosted = [...replicas.all()];
    const statuses = hosted.flatMap((one) => (ended.has(one) ? [] : (one.replica?.status() ?? [])));
    const sum = (of: (status: ReplicaStatus) => number | boolean | undefined): number =>
      statuses.reduce((total, status) => total + Number(of(status) ?? 0), 0);
    for (const state of ['closed', 'starting', 'running', 'stopping', 'failed'])
      yield gauge('replicas', "This node's replicas, by state.", hosted.filter((one) => one.state === state).length, { state });
    yield gauge(
      'leaders',
      'Groups that this node leads.',
      hosted.filter(({ isLeader, state }) => isLeader && state === 'running').length,
    );
    yield gauge(
      'replicas_without_leader',
      'Running replicas that know no leader.',
      sum(({ state, leader }) => state === 'running' && leader === undefined),
    );
    yield gauge(
      'quiescent_replicas',
      'Replicas that have stopped their timers.',
      sum(({ core }) => core?.quiescent),
    );
    yield gauge(
      'commands_in_flight',
      "Unanswered commands at this node's replicas.",
      sum(({ queues }) => queues.inFlight),
    );
    yield gauge(
      'commands_in_flight_bytes',
      'The size of those commands.',
      sum(({ queues }) => queues.inFlightBytes),
    );
    yield gauge(
      'unapplied_entries',
      'Committed entries that are not applied yet.',
      sum(({ queues }) => queues.unapplied),
    );
    const diverged = sum(({ divergence }) => divergence !== undefined);
    yield gauge('diverged_groups', 'Groups with a replica here whose states differ.', diverged);
    yield* engineSamples(
      statuses.flatMap(({ engine }) => engine ?? []),
      'quorate_node',
    );
    for (const [i, [key, name, help]] of summed.entries())
      yield counter(name, help, (endedCounts[i] ?? 0) + sum(({ counters }) => counters[key]));
  });
  return metrics.render;
}

function* clusterSamples(context: NodeContext): Iterable<MetricSample> {
  const { directory, directoryReplica, options, placementCounters, self } = context;
  const nodes = nodesSeenBy(context);
  const seen = new Observations();
  seen.take(self, reportOf(context));
  const judge = healthJudge(nodes, options.core.votersNeeded);
  const groups = [...directory.groups.values()].filter(isListed);
  const healths = groups.map((group) => judge(seen.groupOf(group)).health);
  for (const health of ['ok', 'at-risk', 'under-replicated', 'no-quorum'])
    yield gauge(
      'groups',
      "The cluster's groups by health, as this node sees them.",
      healths.filter((one) => one === health).length,
      { health },
    );
  for (const state of ['up', 'down'])
    yield gauge(
      'nodes',
      "The cluster's nodes, as this node sees them.",
      nodes.filter(({ liveness }) => liveness === state).length,
      { state },
    );
  yield gauge('is_draining', 'Whether this node is draining.', Number(directory.nodes.get(self)?.isDraining ?? false));
  yield gauge(
    'moves_in_progress',
    "The cluster's groups that are moving.",
    groups.filter(({ goal }) => goal !== undefined).length,
  );
  yield counter('moves', "Moves that this node has begun as the directory's leader.", placementCounters.moves);
  yield counter(
    'canceled_moves',
    "Moves that this node has given up as the directory's leader.",
    placementCounters.canceledMoves,
  );
  yield counter(
    'leader_transfers',
    "Transfers that this node has asked for as the directory's leader.",
    placementCounters.transfers,
  );
  yield* directorySamples(directoryReplica.status());
}

function* directorySamples({ leader, ready, journal, counters, isDiskStalled }: ReplicaStatus): Iterable<MetricSample> {
  const statistic = (name: string): number => Number(journal[name] ?? Number.NaN);
  yield gauge('directory_has_leader', "Whether the directory's leader is known.", Number(leader !== undefined));
  yield gauge('directory_is_leader', 'Whether this node leads the directory.', Number(ready));
  yield counter(
    'directory_leader_changes',
    'New leaders of the directory that this node has learned of.',
    counters.leaderChanges ?? 0,
  );
  yield gauge('disk_stalled', 'Whether the disk has stopped completing writes.', Number(isDiskStalled === true));
  yield counter('journal_syncs', 'Syncs of the journal, which all replicas share.', statistic('syncs'));
  yield counter('journal_bytes', 'Bytes written to the journal.', statistic('bytes'));
  yield counter('scrub_passes', "Completed checks of this node's data directory.", counters.scrubPasses ?? 0);
  yield counter('scrub_bytes', 'Bytes that those checks have read.', counters.scrubBytes ?? 0);
  yield counter('damage_found', 'Damaged files that were found.', counters.damageFound ?? 0);
  yield counter('damage_repaired', 'Damaged files that were repaired.', counters.damageRepaired ?? 0);
  yield gauge('journal_segments', 'Segment files of the journal.', statistic('segments'));
  yield gauge('journal_last_sync_seconds', 'The duration of the last sync.', statistic('lastSyncMs') / 1000);
}

function counter(name: string, help: string, value: number): MetricSample {
  return { kind: 'counter', name: `quorate_node_${name}_total`, help, value };
}
