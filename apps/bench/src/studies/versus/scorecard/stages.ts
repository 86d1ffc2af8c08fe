import type { LoadShape } from '../../../measure/slices/slice-plan.ts';

/** The clusters that a stage can start. `twin` is a second cluster identical to `quorate`. */
export type ClusterName = 'quorate' | 'twin' | 'zeromq' | 'node-http2' | 'etcd' | 'lock' | 'zookeeper';

/** A side of a comparison: one cluster under one load. */
export interface Side {
  readonly name: string;
  readonly cluster: ClusterName;
  readonly load: LoadShape;
  /** The length of its slices, as a multiple of `--slice-ms`. */
  readonly sliceFactor: number;
}

/** A set of sides that are measured in alternation. Their clusters are created anew for each start of the stage. */
export interface Stage {
  readonly name: string;
  readonly sides: readonly Side[];
  /** The share of the keys that the loads use. These keys are written before the first request; with 0 the stores start empty. */
  readonly keyShare: number;
  /** True if the loads cannot pause, so that all sides are measured at the same time. */
  readonly isSimultaneous?: boolean;
}

/** The side under which each round of single puts records its lower bound: a plain sync plus a round trip. */
export const floorSide = 'sync + round trip';

/** The names under which the runs of `etcdctl check perf` are recorded. */
export const checkPerfSides = { quorate: 'Quorate, check perf', etcd: 'etcd, check perf' } as const;

/** The oldest Go that builds etcd's official client. */
export const officialGoVersion = '1.27';

interface OfficialLoad {
  readonly text: string;
  readonly callers: number;
  readonly puts: number;
  readonly sides: Readonly<Record<'quorate' | 'etcd', string>>;
}

/** The loads of etcd's official client, in the order in which a fresh cluster gets them. */
export const officialLoads: readonly OfficialLoad[] = [
  { text: '1 000 callers, cold', callers: 1000, puts: 100_000 },
  { text: '1 000 callers, warm', callers: 1000, puts: 100_000 },
  { text: '100 callers', callers: 100, puts: 50_000 },
].map((load) => ({ ...load, sides: { quorate: `Quorate, official, ${load.text}`, etcd: `etcd, official, ${load.text}` } }));

const puts = (inFlight: number, connections: number): LoadShape => ({ kind: 'put', inFlight, connections, at: 'leader' });
const gets = (connections: number): LoadShape => ({ kind: 'get', inFlight: 256, connections, at: 'leader' });
const native = 0;

function side(name: string, cluster: ClusterName, load: LoadShape, sliceFactor: number): Side {
  return { name, cluster, load, sliceFactor };
}

/**
 * Returns how many operations a side gets before the first round, which is the same for every product. V8 and the JVM optimize code by
 * how often it has run, and most code runs once per batch, so a load with large batches needs more operations.
 */
export function warmUpOperations(load: LoadShape): number {
  // Renewals come at a fixed rate.
  if (load.kind === 'keep-alive') return 1;
  if (load.kind === 'put' || load.kind === 'get') return load.inFlight === 1 ? 10_000 : 150_000;
  return load.kind === 'watch' ? 3_000_000 : 1_000_000;
}

/** All stages. The number of a side is its slice factor. */
export const stages: readonly Stage[] = [
  {
    name: 'store',
    keyShare: 1,
    sides: [
      side('Quorate, native', 'quorate', puts(64, native), 1),
      side('Quorate, gRPC', 'quorate', puts(64, 1), 1),
      side('Quorate, native, 1024 in flight', 'quorate', puts(1024, native), 1),
      side('Quorate, native, one put', 'quorate', puts(1, native), 0.5),
      side('Quorate, gRPC, one put', 'quorate', puts(1, 1), 0.5),
      side('Quorate, gets, 256 connections', 'quorate', gets(256), 0.5),
      side('Quorate, gets, 8 connections', 'quorate', gets(8), 0.5),
      side('etcd, 1 connection', 'etcd', puts(64, 1), 1),
      side('etcd, 8 connections', 'etcd', puts(64, 8), 1),
      side('etcd, 1 connection to each member', 'etcd', { kind: 'put', inFlight: 64, connections: 3, at: 'all' }, 1),
      side('etcd, one put', 'etcd', puts(1, 1), 0.5),
      side('etcd, gets, 256 connections', 'etcd', gets(256), 0.5),
      side('etcd, gets, 8 connections', 'etcd', gets(8), 0.5),
    ],
  },
  {
    name: 'watchers',
    keyShare: 0,
    sides: [
      side('Quorate, watchers', 'quorate', { kind: 'watch' }, 0.75),
      side('etcd, watchers', 'etcd', { kind: 'watch' }, 0.75),
    ],
  },
  {
    name: 'leases',
    keyShare: 0,
    isSimultaneous: true,
    sides: [
      side('Quorate, leases', 'quorate', { kind: 'keep-alive' }, 2.5),
      side('etcd, leases', 'etcd', { kind: 'keep-alive' }, 2.5),
    ],
  },
  // Stages with only Quorate clusters use few keys, because otherwise the timing of snapshots would dominate the difference.
  {
    name: 'transports',
    keyShare: 0.02,
    sides: [
      side('Quorate, TCP', 'quorate', puts(64, native), 1),
      side('Quorate, TCP, second cluster', 'twin', puts(64, native), 1),
      side('Quorate, ZeroMQ', 'zeromq', puts(64, native), 1),
    ],
  },
  {
    name: 'http2',
    keyShare: 0.02,
    sides: [
      side('Quorate, own HTTP/2', 'quorate', puts(64, 1), 0.75),
      side('Quorate, node:http2', 'node-http2', puts(64, 1), 0.75),
    ],
  },
  {
    name: 'zookeeper',
    keyShare: 0,
    sides: [
      side('Quorate, setData', 'lock', { kind: 'setData' }, 0.75),
      side('ZooKeeper, setData', 'zookeeper', { kind: 'setData' }, 0.75),
      side('Quorate, getData', 'lock', { kind: 'getData' }, 0.75),
      side('ZooKeeper, getData', 'zookeeper', { kind: 'getData' }, 0.75),
    ],
  },
];
