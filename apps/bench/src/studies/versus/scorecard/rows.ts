import { checkPerfSides, floorSide, officialLoads } from './stages.ts';

/** A row of the `versus --all` report. Higher is better for a rate, and lower for CPU time and latency. */
export interface ScoreRow {
  /** The value of `--parts` that selects this row. */
  readonly part: string;
  readonly text: string;
  readonly figure: 'rate' | 'cpu' | 'latency';
  /** The name of Quorate's side. */
  readonly of: string;
  /** The sides to compare with; the ratio uses the best of them. If it is empty, the row shows an absolute figure. */
  readonly to: readonly string[];
}

const checkPerf = { part: 'check-perf', of: checkPerfSides.quorate, to: [checkPerfSides.etcd] };
const official = (figure: ScoreRow['figure'], what: string): ScoreRow[] =>
  officialLoads.map(({ text, sides }) => ({
    part: 'official',
    text: `${what}, ${text} ÷ etcd`,
    figure,
    of: sides.quorate,
    to: [sides.etcd],
  }));
const zooKeeperWrites = { part: 'zookeeper', of: 'Quorate, setData', to: ['ZooKeeper, setData'] };

/** The part that compares two identical clusters, to show the noise of the method. */
export const controlPart = 'control';

/** All rows, in the order of the report. */
export const scoreRows: readonly ScoreRow[] = [
  ...official('rate', 'Official client’s puts'),
  ...official('cpu', 'Members’ CPU per put of the official client'),
  {
    part: 'native',
    text: 'Native puts, 64 in flight ÷ etcd’s fastest client',
    figure: 'rate',
    of: 'Quorate, native',
    to: ['etcd, 1 connection', 'etcd, 8 connections', 'etcd, 1 connection to each member'],
  },
  {
    part: 'grpc',
    text: 'gRPC puts, one connection, 64 in flight ÷ etcd',
    figure: 'rate',
    of: 'Quorate, gRPC',
    to: ['etcd, 1 connection'],
  },
  { ...checkPerf, text: 'etcdctl check perf --load=xl ÷ etcd', figure: 'rate' },
  { ...checkPerf, text: 'Members’ CPU per put in check perf ÷ etcd', figure: 'cpu' },
  {
    part: 'deep',
    text: 'Native puts, 1 024 in flight',
    figure: 'rate',
    of: 'Quorate, native, 1024 in flight',
    to: [],
  },
  {
    part: 'single',
    text: 'One native put ÷ (sync + round trip)',
    figure: 'latency',
    of: 'Quorate, native, one put',
    to: [floorSide],
  },
  {
    part: 'gets',
    text: 'Linearizable gets, 256 clients, a connection each ÷ etcd',
    figure: 'rate',
    of: 'Quorate, gets, 256 connections',
    to: ['etcd, gets, 256 connections'],
  },
  {
    part: 'gets',
    text: 'Linearizable gets, 256 clients on 8 connections ÷ etcd',
    figure: 'rate',
    of: 'Quorate, gets, 8 connections',
    to: ['etcd, gets, 8 connections'],
  },
  {
    part: 'single',
    text: 'One client’s gRPC put ÷ etcd',
    figure: 'latency',
    of: 'Quorate, gRPC, one put',
    to: ['etcd, one put'],
  },
  {
    part: 'watchers',
    text: 'Events to 10 000 watchers of one prefix ÷ etcd',
    figure: 'rate',
    of: 'Quorate, watchers',
    to: ['etcd, watchers'],
  },
  {
    part: 'leases',
    text: 'CPU per renewal of 100 000 leases ÷ etcd',
    figure: 'cpu',
    of: 'Quorate, leases',
    to: ['etcd, leases'],
  },
  {
    part: 'zeromq',
    text: 'ZeroMQ ÷ TCP, native puts, 64 in flight',
    figure: 'rate',
    of: 'Quorate, ZeroMQ',
    to: ['Quorate, TCP'],
  },
  {
    part: 'http2',
    text: 'Built-in HTTP/2 server ÷ node:http2, gRPC puts',
    figure: 'rate',
    of: 'Quorate, own HTTP/2',
    to: ['Quorate, node:http2'],
  },
  { ...zooKeeperWrites, text: 'Writes of the lock service ÷ ZooKeeper', figure: 'rate' },
  { ...zooKeeperWrites, text: 'Members’ CPU per write of the lock service ÷ ZooKeeper', figure: 'cpu' },
  {
    part: 'zookeeper',
    text: 'Reads at one follower ÷ ZooKeeper',
    figure: 'rate',
    of: 'Quorate, getData',
    to: ['ZooKeeper, getData'],
  },
  {
    part: controlPart,
    text: 'Control: two identical clusters, native puts',
    figure: 'rate',
    of: 'Quorate, TCP, second cluster',
    to: ['Quorate, TCP'],
  },
];

/** The values of `--parts`. */
export const partNames: readonly string[] = [...new Set(scoreRows.map(({ part }) => part))];
