import type { Scorecard } from '../result/scorecard.ts';
import { stagesOf } from '../../studies/versus/scorecard/select-stages.ts';
import { columns } from '../document.ts';
import type { Section } from '../document.ts';
import { counted, percentage, whole } from '../format.ts';

const loads: Readonly<Record<string, string>> = {
  store:
    'Puts of 1 KiB and linearizable gets, spread evenly over 100 000 existing keys of 256 bytes. Clients use one connection to the leader unless stated otherwise. etcd’s fastest client is the best of its three connection setups. Single puts and gets use the shorter slices. Each round also times a plain write and sync of 4 KiB; the round trip is that of a plain socket.',
  watchers:
    '100 watch streams, each on its own connection, spread over the members. The next put of 256 bytes is sent when all watchers have received the previous one.',
  leases:
    'Leases of 30 s, renewed every 10 s over 100 connections to the leader. Renewals cannot pause, so both clusters are measured at the same time. The stage fails if a lease expires.',
  transports:
    'Native puts over 2 000 keys, on three Quorate clusters: one with TCP between the members, a second one with TCP as the control, and one with ZeroMQ.',
  http2: 'gRPC puts over 2 000 keys, on two Quorate clusters, one of them with --http2-server node.',
  zookeeper:
    '64 sessions with 10 requests in flight each, on znodes of 100 bytes; writes go to all members. ZooKeeper has a heap of 1 000 MB; a longer warm-up may raise its rates.',
};

const official =
  'etcd’s official Go client, v3.7.5, on 100 connections that are spread over the members and opened beforehand. Each caller waits for its put of a new key with 256 bytes of value. A round starts a fresh cluster of each product, which gets three loads without a warm-up or a pause: 100 000 puts from 1 000 callers (cold), the same again (warm), and 50 000 puts from 100 callers.';

const checkPerf =
  'Stock etcdctl on a fresh cluster: 1 000 clients put new keys. A run lasts 60 s, so there are few rounds. The tool sends at most 15 000 puts a second, and is a heavy client on the same cores: both cap the ratio. CPU time is read before it deletes its keys.';

/** The parts with stock clients have no slices and no warm-up, so the other sentences on the method would be wrong for them. */
const ofStockClients = 'The products take turns, each on a fresh cluster with default flags and a quota of 8 GiB.';

/** Builds the section that explains how `versus --all` measures. */
export function methodSection({ parts, rounds, starts = 1, sliceMs, stages }: Scorecard): Section {
  const sentences = [
    `A side is one cluster under one load, and a stage is a set of sides that take turns. The clusters of a stage are started and warmed up ${counted(starts, 'time')}, spread over the run. In each of ${counted(rounds, 'round')}, every side gets one slice of load, in random order, while the other clusters idle.`,
    'Every product warms up with the same number of operations: 10 000 single puts, 150 000 other puts or gets, 3 million watch events, or a million ZooKeeper requests. Quorate’s store is filled one to three times, so that each start begins at a different point between two snapshots.',
    'After a slice the bench waits until the cluster is idle. The CPU time of this late work, such as snapshots and garbage collection, is divided among the slices that wrote to the cluster, in proportion to their operations. It also lengthens them by that time divided by the number of cores. Later writeback by the kernel is not counted.',
    'Members have default flags, and stores a quota of 8 GiB. A store is compacted between slices once its history has as many versions as it has keys. That counts as late work; etcd rarely writes so much in one start.',
    'The ratio of a start is the Hodges–Lehmann estimate over all its rounds. The ratio of a row is the geometric mean of its starts. The interval is Student’s t over the starts, but at least as wide as the signed-rank interval over all rounds. With fewer than three starts, ratio and interval come from all rounds together.',
    'Every side has its own client process. Both products get the same gRPC client: it writes prebuilt frames in batches, sends no deadline, and does not decode responses to puts and gets. Stock clients, which the parts official and check-perf use instead, need more CPU. The native client is @quorate/client with callbacks.',
    'All loads except the leases are closed loops: a client sends its next request when it has the response.',
  ];
  const rows = [
    ...(parts.includes('official') ? [{ cells: ['official', '–', official] }] : []),
    ...stagesOf(parts).map(({ name, sides }) => {
      const lengths = new Set(sides.map(({ sliceFactor }) => whole(sliceMs * sliceFactor)));
      return { cells: [name, `${[...lengths].join(' or ')} ms`, loads[name] ?? ''] };
    }),
    ...(parts.includes('check-perf') ? [{ cells: ['check-perf', '60 s', checkPerf] }] : []),
  ];
  const shares = stages.map(({ name, seconds, foreignCpuShare = Number.NaN, stealShare = Number.NaN }) => ({
    cells: [name, whole(seconds), percentage(foreignCpuShare), percentage(stealShare)],
  }));
  const names = columns('stage', '>seconds', '>CPU of others', '>stolen');
  return {
    id: 'method',
    heading: 'Method',
    brief: false,
    blocks: [
      { kind: 'lesson', sentences: stagesOf(parts).length > 0 ? sentences : [ofStockClients] },
      { kind: 'table', caption: 'Loads', columns: columns('stage', '>slice', 'load'), rows },
      { kind: 'table', caption: 'Stages, with the foreign CPU use in their worst start', columns: names, rows: shares },
    ],
  };
}
