import { reportedMethods } from '@quorate/runtime/internal';
import { memberName, userTimeOf } from '@quorate/replica/internal';
import type { Replica, ReplicaStatus } from '@quorate/replica';
import { callSamples } from './call-samples.ts';
import { engineSamples } from './engine/engine-samples.ts';
import { gauge } from './gauge.ts';
import type { MetricLabels, MetricSample } from './metrics.ts';
import { changeSamples, repairSamples } from './repair/repair-samples.ts';
import { certificateSamples, diskSamples, memorySamples } from './resource-samples.ts';
import { slownessSamples } from './slowness-samples.ts';

/** The journal statistics that only increase. Each is exported as a `_total` counter. */
const journalCounters: ReadonlySet<string> = new Set(['batches', 'syncs', 'bytes', 'segmentWaits', 'tornBatches', 'rewrites']);

/** Returns a collector of member metrics: role, log indexes, queues, journal, links and counters. `originMs` is the wall time of monotonic 0. */
export function memberSamples(replica: Replica, originMs: number): () => Iterable<MetricSample> {
  return () => {
    const status = replica.status();
    return [
      ...roleSamples(status),
      ...queueSamples(status),
      ...memorySamples(status.memory),
      ...diskSamples([replica], 'quorate'),
      ...certificateSamples(status),
      ...repairSamples(status.repairs, 'quorate'),
      ...changeSamples(status, 'quorate'),
      ...slownessSamples(status, 'quorate'),
      ...journalSamples(status),
      ...engineSamples(status.engine === undefined ? [] : [status.engine], 'quorate'),
      ...linkSamples(status),
      ...messageSamples(status),
      ...readSamples(status),
      ...callSamples(userTimeOf(replica)?.calls, 'quorate'),
      ...leadershipSamples(status, originMs),
      ...counts(status),
    ];
  };
}

function* roleSamples({
  role,
  leader,
  settled,
  ready,
  core,
  applied,
  ordinal,
  sessions,
  state,
  machine,
  differing,
}: ReplicaStatus): Iterable<MetricSample> {
  yield gauge('quorate_has_leader', 'Whether a leader is known.', leader === undefined ? 0 : 1);
  yield gauge('quorate_is_leader', 'Whether this member leads and accepts proposals.', ready ? 1 : 0);
  yield gauge(
    'quorate_is_settled',
    'Whether this leader has applied everything that earlier leaders committed.',
    settled ? 1 : 0,
  );
  yield gauge('quorate_role', 'The role and state of this member, as labels.', 1, { role: role?.role ?? 'none', state });
  yield gauge(
    'quorate_epoch',
    'Number of the current epoch (Raft term, Paxos ballot, ZAB epoch).',
    role?.epoch.round ?? Number.NaN,
  );
  yield gauge('quorate_commit_index', 'Highest index known committed.', core?.commit ?? Number.NaN);
  yield gauge('quorate_last_index', 'Last index in the log.', core?.last ?? Number.NaN);
  yield gauge('quorate_first_index', 'First index still in the log.', core?.first ?? Number.NaN);
  yield gauge('quorate_applied_index', 'Highest index applied.', applied);
  yield counter('quorate_commands_delivered_total', 'Commands applied since the cluster began.', ordinal);
  yield gauge('quorate_machine_version', 'Newest version of the state machine that this program knows.', machine.version);
  yield gauge(
    'quorate_machine_version_in_force',
    'Active version of the state machine, which all members apply.',
    machine.versionInForce,
  );
  yield gauge('quorate_differing_members', 'Members whose state hash differed in the last comparison.', differing.length);
  yield gauge('quorate_sessions', 'Replicated client sessions.', sessions);
}

function* queueSamples({ queues, snapshot }: ReplicaStatus): Iterable<MetricSample> {
  for (const [name, value] of Object.entries(queues))
    yield gauge(`quorate_queue_${snake(name)}`, 'Current size of an internal queue of the member.', value);
  yield gauge('quorate_snapshot_index', 'Index of the current snapshot.', snapshot.index);
  yield gauge('quorate_snapshot_bytes', 'Size of the current snapshot.', snapshot.bytes);
}

function* journalSamples({ journal, isDiskStalled }: ReplicaStatus): Iterable<MetricSample> {
  yield gauge('quorate_disk_stalled', 'Whether the disk has stopped completing writes.', Number(isDiskStalled === true));
  for (const [name, value] of Object.entries(journal)) {
    // A string value, such as the sync mode, is exported as the label of a constant gauge.
    if (typeof value === 'string')
      yield gauge(`quorate_journal_${snake(name)}`, 'A setting of the journal, given in the label.', 1, { value });
    else if (journalCounters.has(name))
      yield counter(`quorate_journal_${snake(name)}_total`, 'Counted since the start of the process.', value);
    else if (name.endsWith('Ms'))
      yield gauge(`quorate_journal_${snake(name.slice(0, -2))}_seconds`, 'The duration of a sync.', value / 1000);
    else yield gauge(`quorate_journal_${snake(name)}`, 'A statistic of the journal, as the storage reports it.', value);
  }
}

function* linkSamples({ links, config }: ReplicaStatus): Iterable<MetricSample> {
  for (const { peer, kind, queuedBytes, gatedBytes } of links) {
    if (kind !== 'member') continue;
    const labels = { peer: memberName(config, peer) };
    yield gauge('quorate_peer_up', 'Whether the link to a member is up.', 1, labels);
    yield gauge(
      'quorate_peer_queued_bytes',
      'Bytes queued for a member that the network has not accepted yet.',
      queuedBytes,
      labels,
    );
    yield gauge(
      'quorate_peer_gated_bytes',
      'Bytes for a member that are held back until the local disk has synced.',
      gatedBytes,
      labels,
    );
  }
  yield gauge('quorate_client_links', 'Links of native clients.', links.filter(({ kind }) => kind === 'client').length);
}

function* readSamples({ readsServed }: ReplicaStatus): Iterable<MetricSample> {
  for (const method of reportedMethods)
    yield counter('quorate_reads_served_total', 'Reads that were served, by method.', readsServed?.[method] ?? 0, { method });
}

function* messageSamples({ messagesOut }: ReplicaStatus): Iterable<MetricSample> {
  for (const [kind, value] of Object.entries(messagesOut))
    yield counter('quorate_messages_sent_total', 'Protocol messages sent to other members, by kind.', value, {
      kind,
    });
}

/**
 * Reports when this leader reached each stage of its election. The times count from the Unix epoch, because scrapes may be late
 * and the monotonic clocks of processes differ.
 */
function* leadershipSamples({ role }: ReplicaStatus, originMs: number): Iterable<MetricSample> {
  if (role?.role !== 'leader') return;
  const { suspectedAt, electedAt, readyAt } = role;
  for (const [stage, atMs] of Object.entries({ suspected: suspectedAt, elected: electedAt, ready: readyAt })) {
    const seconds = atMs === 0 ? Number.NaN : (originMs + atMs) / 1000;
    yield gauge(
      'quorate_leadership_timestamp_seconds',
      'When this leader reached each stage of its election, since the Unix epoch.',
      seconds,
      {
        stage,
      },
    );
  }
}

function* counts({ counters }: ReplicaStatus): Iterable<MetricSample> {
  for (const [name, value] of Object.entries<number>({ ...counters })) {
    if (name === 'worstLatenessMs')
      yield gauge('quorate_worst_lateness_seconds', 'Longest delay of any timer since the start.', value / 1000);
    else yield counter(`quorate_${snake(name)}_total`, 'Counted since the start of the process.', value);
  }
}

function snake(name: string): string {
  return name.replaceAll(/[A-Z]/gu, (letter) => `_${letter.toLowerCase()}`).replaceAll(/[^a-z0-9_]/gu, '_');
}

function counter(name: string, help: string, value: number, labels: MetricLabels = {}): MetricSample {
  return { kind: 'counter', name, help, value, labels };
}
