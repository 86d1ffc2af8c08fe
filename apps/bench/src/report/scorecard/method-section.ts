import type { Scorecard } from '../../result/scorecard.ts';
import { stagesOf } from '../../scorecard/stages-of.ts';
import { columns } from '../document.ts';
import type { Section } from '../document.ts';
import { counted, whole } from '../figures.ts';

const loads: Readonly<Record<string, string>> = {
  puts: 'Puts of 1 KiB under 100 000 keys of 256 bytes, drawn evenly; all keys exist before. One connection to the leader, unless the side says otherwise. etcd’s fastest client is the best of its three sides.',
  single:
    'The same puts into an empty store, one at a time at the leader. Every round also times a bare write of 4 KiB with its sync; the round trip is that of a bare socket.',
  gets: 'Linearizable gets of those keys at the leader; each client has one in flight.',
  watchers:
    '100 streams on connections of their own, spread over the members. A put of 256 bytes is sent when all watchers have got the one before it.',
  leases:
    'Leases of 30 s, renewed every 10 s over 100 connections to the leader. Renewals cannot pause, so both clusters run and are measured at the same time. The stage fails where a lease expires.',
  transports: 'The native puts on three clusters of ours: TCP between the members, TCP again as the control, and ZeroMQ.',
  http2: 'The gRPC puts on two clusters of ours, one of them with --http2-server node.',
  zookeeper:
    '64 sessions with 10 requests in flight each, on nodes of 100 bytes; writes at all members. ZooKeeper has a heap of 1 000 MB and 30 s of writes to compile its code; a longer warm-up may raise its rates.',
};

const checkPerf =
  'Stock etcdctl on a fresh cluster: 1 000 clients put new keys. A run lasts 60 s, so there are few pairs. The tool sends at most 15 000 puts a second, and is a heavy client on the same cores: both cap the ratio. CPU is read before it deletes its keys.';

/** How the page was measured. */
export function methodSection({ parts, rounds, sliceMs }: Scorecard): Section {
  const sentences = [
    `The clusters of a stage are started once and warmed up. In each of ${counted(rounds, 'round')} every side gets one slice of load, in an order drawn by lot, while the other clusters idle.`,
    'Warming up takes up to 40 s for ours and for ZooKeeper, whose code is compiled while it runs; before that both are slower. etcd gets a few seconds.',
    'After a slice the bench waits until that cluster is quiet. The CPU of late work, such as snapshots and garbage collection, is charged to that side, shared among its slices, and lengthens them by that CPU time divided by the cores. Writes that the kernel finishes later are charged to nobody.',
    'Members have default flags; the stores have a quota of 8 GiB. A store is compacted between slices once its history has as many versions as it has keys. Compaction is measured for neither product.',
    'The ratio of a row is the Hodges–Lehmann estimate over its rounds, and the interval comes from signed ranks. No round is left out.',
    'Every side has a client process of its own. Both products get the same gRPC client: it writes prebuilt frames once in a turn, sends no deadline, and decodes no answers to puts and gets. Stock clients cost more. The native client is @quorate/client with callbacks.',
    'All loads but the leases are closed loops: a client sends when it has its answer.',
  ];
  const rows = [
    ...stagesOf(parts).map(({ name, sliceFactor }) => ({
      cells: [name, `${whole(sliceMs * sliceFactor)} ms`, loads[name] ?? ''],
    })),
    ...(parts.includes('check-perf') ? [{ cells: ['check-perf', '60 s', checkPerf] }] : []),
  ];
  return {
    id: 'method',
    heading: 'Method',
    brief: false,
    blocks: [
      { kind: 'lesson', sentences },
      { kind: 'table', caption: 'Loads', columns: columns('stage', '>slice', 'load'), rows },
    ],
  };
}
