import type { LoadShape } from '../slices/slice-plan.ts';

/** The clusters that can be started. `twin` is a second one like `quorate`. */
export type ClusterName = 'quorate' | 'twin' | 'zeromq' | 'node-http2' | 'etcd' | 'lock' | 'zookeeper';

/** One cluster under one load. */
export interface Side {
  readonly name: string;
  readonly cluster: ClusterName;
  readonly load: LoadShape;
  /** Seconds of this load before the first round. */
  readonly warmUpSeconds: number;
}

/** Sides that take turns, on clusters that live as long as the stage. */
export interface Stage {
  readonly name: string;
  readonly sides: readonly Side[];
  /** The stores hold all keys before the first request. */
  readonly isFilled: boolean;
  /** Its slices take so many times `--slice-ms`. */
  readonly sliceFactor: number;
  /** The loads never pause, so all sides are measured at once. */
  readonly isSimultaneous?: boolean;
}

/** The name under which each round of the stage `single` records a bare sync and round trip. */
export const floorSide = 'sync + round trip';

/** The names under which the runs of `etcdctl check perf` are recorded. */
export const checkPerfSides = { quorate: 'Quorate, check perf', etcd: 'etcd, check perf' } as const;

const puts = (inFlight: number, connections: number): LoadShape => ({ kind: 'put', inFlight, connections, at: 'leader' });
const gets = (connections: number): LoadShape => ({ kind: 'get', inFlight: 256, connections, at: 'leader' });
const native = 0;

function side(name: string, cluster: ClusterName, load: LoadShape, warmUpSeconds = 2): Side {
  return { name, cluster, load, warmUpSeconds };
}

/**
 * Everything that is measured in slices. Go needs no time to compile its code. Node optimises code that runs once in a turn only after
 * thousands of turns, and three JVMs on few cores take as long.
 */
export const stages: readonly Stage[] = [
  {
    name: 'puts',
    isFilled: true,
    sliceFactor: 1,
    sides: [
      side('Quorate, native', 'quorate', puts(64, native), 20),
      side('Quorate, gRPC', 'quorate', puts(64, 1), 12),
      side('Quorate, native, 1024 in flight', 'quorate', puts(1024, native)),
      side('etcd, 1 connection', 'etcd', puts(64, 1), 4),
      side('etcd, 8 connections', 'etcd', puts(64, 8), 1),
      side('etcd, 1 connection to each member', 'etcd', { kind: 'put', inFlight: 64, connections: 3, at: 'all' }, 1),
    ],
  },
  {
    name: 'single',
    isFilled: false,
    sliceFactor: 0.5,
    sides: [
      side('Quorate, native, one put', 'quorate', puts(1, native), 26),
      side('Quorate, gRPC, one put', 'quorate', puts(1, 1), 14),
      side('etcd, one put', 'etcd', puts(1, 1)),
    ],
  },
  {
    name: 'gets',
    isFilled: true,
    sliceFactor: 0.5,
    sides: [
      side('Quorate, gets, 256 connections', 'quorate', gets(256), 8),
      side('etcd, gets, 256 connections', 'etcd', gets(256), 1),
      side('Quorate, gets, 8 connections', 'quorate', gets(8)),
      side('etcd, gets, 8 connections', 'etcd', gets(8), 1),
    ],
  },
  {
    name: 'watchers',
    isFilled: false,
    sliceFactor: 0.75,
    sides: [side('Quorate, watchers', 'quorate', { kind: 'watch' }, 8), side('etcd, watchers', 'etcd', { kind: 'watch' })],
  },
  {
    name: 'leases',
    isFilled: false,
    sliceFactor: 2.5,
    isSimultaneous: true,
    sides: [side('Quorate, leases', 'quorate', { kind: 'keep-alive' }), side('etcd, leases', 'etcd', { kind: 'keep-alive' })],
  },
  {
    name: 'transports',
    isFilled: true,
    sliceFactor: 1,
    sides: [
      side('Quorate, TCP', 'quorate', puts(64, native), 16),
      side('Quorate, TCP, second cluster', 'twin', puts(64, native), 16),
      side('Quorate, ZeroMQ', 'zeromq', puts(64, native), 16),
    ],
  },
  {
    name: 'http2',
    isFilled: true,
    sliceFactor: 0.75,
    sides: [side('Quorate, own HTTP/2', 'quorate', puts(64, 1), 12), side('Quorate, node:http2', 'node-http2', puts(64, 1), 12)],
  },
  {
    name: 'zookeeper',
    isFilled: false,
    sliceFactor: 0.75,
    sides: [
      side('Quorate, setData', 'lock', { kind: 'setData' }, 10),
      side('ZooKeeper, setData', 'zookeeper', { kind: 'setData' }, 30),
      side('Quorate, getData', 'lock', { kind: 'getData' }),
      side('ZooKeeper, getData', 'zookeeper', { kind: 'getData' }, 6),
    ],
  },
];
