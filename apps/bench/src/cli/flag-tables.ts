import { tmpdir } from 'node:os';
import { protocolOptionsFlag } from '@quorate/server/internal';
import type { FlagDefinition } from '@quorate/server/service';
import { protocolNames, socketTransports, storageNames, transportNames } from '../config/part-names.ts';
import { distanceFlags, swept } from '../studies/distance/distance-flags.ts';
import { partNames } from '../studies/versus/scorecard/rows.ts';
import { workloadNames } from '../measure/workload/workload.ts';

/** The values of `--loops`. */
export const loopNames: readonly string[] = ['closed', 'open'];

const outputs: readonly FlagDefinition[] = [
  { name: 'json', kind: 'text', default: '', placeholder: 'FILE', help: 'also write the whole result to this file, as JSON' },
  {
    name: 'html',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'also write the report to this file, as self-contained HTML',
  },
  { name: 'markdown', kind: 'text', default: '', placeholder: 'FILE', help: 'also write the report to this file, as Markdown' },
];

const csv: FlagDefinition = {
  name: 'csv',
  kind: 'text',
  default: '',
  placeholder: 'FILE',
  help: 'also write one row per round or trial to this file, as CSV',
};

const disk: readonly FlagDefinition[] = [
  {
    name: 'directory',
    kind: 'text',
    default: tmpdir(),
    placeholder: 'DIR',
    help: "directory on the disk to measure, for the members' data; the bench removes its files afterwards",
  },
  {
    name: 'sync-delay',
    kind: 'text',
    default: '0ms',
    placeholder: 'TIME',
    help: 'simulate a slower disk: every sync of every system waits this long, such as 2ms; needs Linux and a C compiler',
  },
];
const quick: FlagDefinition = {
  name: 'quick',
  kind: 'switch',
  default: 'false',
  help: 'a first look in a few minutes: 3 rounds, 3 failovers; too short to rank the protocols',
};
const short: FlagDefinition = {
  name: 'short',
  kind: 'switch',
  default: 'false',
  help: 'both services in about 2 minutes: 1 round in 16 slices, 1 failover; shows only large differences',
};
const summary: FlagDefinition = {
  name: 'summary',
  kind: 'switch',
  default: 'false',
  help: 'print only the summary; files still get the whole report',
};
const seed = integer(
  'seed',
  { default: 1, min: 0, max: Number.MAX_SAFE_INTEGER },
  'random seed for arrival times, keys and the order within rounds',
);
const members = integer('members', { default: 3, min: 1, max: 9 }, 'members per cluster');
const repeats = integer('repeats', { default: 10, min: 1, max: 1000 }, 'number of rounds; each round runs every system once');
const seconds = integer('seconds', { default: 5, min: 1, max: 3600 }, 'seconds measured per round, after the warm-up');
const warmUp = integer(
  'warm-up',
  { default: 15, min: 1, max: 600 },
  'longest warm-up in seconds; it ends earlier once throughput is steady',
);
const inFlight = integer('in-flight', { default: 64, min: 1, max: 100_000 }, 'operations in flight in the closed loop');

/** The flags of `calibrate`. */
export const calibrateFlags: readonly FlagDefinition[] = [
  integer('seconds', { default: 2, min: 1, max: 600 }, 'seconds per measurement'),
  { ...quick, help: 'half a second per measurement' },
  ...disk,
  ...outputs,
];

/** The flags of `compare`. The defaults fit as many rounds as possible into an hour, because a busy machine needs many rounds. */
export const compareFlags: readonly FlagDefinition[] = [
  {
    name: 'config',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'an ES module whose default export { systems, workloads } says what to compare, with parts and states of your own',
  },
  {
    name: 'simulated',
    kind: 'switch',
    default: 'false',
    help: 'run only in virtual time: the same --seed gives identical results; without --config, only --seed and the conditions of the load can be set',
  },
  {
    name: 'matrix',
    kind: 'switch',
    default: 'false',
    help: 'all 18 combinations of protocol, transport and storage in one table, in about five minutes',
  },
  list('protocols', protocolNames, 'protocols to compare; the first is the baseline for ratios'),
  list('transports', transportNames, 'transports between members; memory: all members in one process', 'tcp'),
  list('extra-transports', transportNames, 'further transports, measured only with the first protocol, storage and workload', ''),
  list(
    'storages',
    storageNames,
    'file: synced before each response; memory: not durable. The two are never ranked against each other',
    'file',
  ),
  list('workloads', workloadNames, 'client workloads', 'put,lock'),
  list(
    'loops',
    loopNames,
    'closed: maximum throughput with --in-flight requests; open: latency at a fixed rate, counted from the scheduled start',
    'closed',
  ),
  swept(members),
  { name: 'hosts', kind: 'text', default: '', placeholder: 'FILE', help: 'run each member on its own host, through ssh' },
  ...distanceFlags,
  protocolOptionsFlag,
  integer('read-share', { default: 50, min: 0, max: 100 }, 'percent of reads in the workload mixed'),
  integer('read-lease', { default: 0, min: 0, max: 600_000 }, "milliseconds of the leader's lease for reads; 0: none"),
  { name: 'local-reads', kind: 'switch', default: 'false', help: "with --round-trips: read the nearest member's local state" },
  { ...repeats, default: '45' },
  { ...seconds, default: '2' },
  integer(
    'slices',
    { default: 1, min: 1, max: 100 },
    "above 1, a round's clusters run side by side and split --seconds into this many turns each; --short has 16",
  ),
  { ...warmUp, default: '3' },
  inFlight,
  integer(
    'rate',
    { default: 0, min: 0, max: 10_000_000 },
    "operations per second of the open loop; 0: half of the slowest system's throughput in the closed loop",
  ),
  integer(
    'load-steps',
    { default: 5, min: 0, max: 100 },
    "offered loads at which latency is measured, in equal steps up to each system's throughput in the closed loop; with --simulated, those that narrow down its limit; 0: none",
  ),
  integer(
    'bandwidth',
    { default: 100, min: 1, max: 100_000 },
    'with --simulated: the Mbit/s that each member can send under load',
  ),
  {
    name: 'sync-time',
    kind: 'text',
    default: '2ms',
    placeholder: 'TIME',
    help: 'with --simulated: the mean time of a sync under load',
  },
  integer('key-bytes', { default: 16, min: 8, max: 65_536 }, 'key size in bytes'),
  swept(integer('value-bytes', { default: 256, min: 1, max: 1_048_576 }, 'value size in bytes')),
  integer('keys', { default: 10_000, min: 1, max: 10_000_000 }, 'number of distinct keys'),
  integer('failover-trials', { default: 20, min: 0, max: 10_000 }, "how often each system's leader is killed; 0: never"),
  integer(
    'fault-seeds',
    { default: 0, min: 0, max: 1000 },
    'seeds for a short form of the command faults, in virtual time; --short has 10; 0: skip this',
  ),
  integer(
    'detector-seconds',
    { default: 30, min: 0, max: 3600 },
    'seconds of heartbeats to record under load for comparing failure detectors; 0: skip this',
  ),
  integer('election-timeout', { default: 1000, min: 10, max: 600_000 }, 'election timeout of the members, in milliseconds'),
  integer(
    'heartbeat-interval',
    { default: 100, min: 1, max: 60_000 },
    'heartbeat interval of the members, in milliseconds; less than half of the election timeout',
  ),
  integer('hang-timeout', { default: 20, min: 1, max: 3600 }, 'seconds without progress after which a part counts as hung'),
  seed,
  quick,
  short,
  summary,
  ...disk,
  ...outputs,
  csv,
];

/** The flags that all studies in virtual time have. */
export const studyFlags: readonly FlagDefinition[] = [
  { name: 'config', kind: 'text', default: '', placeholder: 'FILE', help: 'an ES module that lists the systems, as for compare' },
  list('protocols', protocolNames, 'protocols to compare'),
  { ...seed, max: 999_000_000, help: 'the first seed; the same flags give the same result on every machine' },
  integer('hang-timeout', { default: 60, min: 1, max: 3600 }, 'seconds after which a trial counts as hung'),
  ...outputs,
  csv,
];

/** The flags of `groups`. */
export const groupsFlags: readonly FlagDefinition[] = [
  list('protocols', protocolNames, 'protocols to compare'),
  list('parts', ['processes', 'regions'], 'processes: costs and SIGKILL, on this machine; regions: in virtual time'),
  integer('groups', { default: 1000, min: 2, max: 20_000 }, 'number of groups on three nodes'),
  integer(
    'busy-groups',
    { default: 100, min: 2, max: 300 },
    'how many of them are loaded, and compared with as many plain members',
  ),
  integer('virtual-groups', { default: 200, min: 3, max: 2000 }, 'number of groups in virtual time'),
  integer('rounds', { default: 6, min: 1, max: 1000 }, 'number of rounds; each round runs nodes and plain members for one slice'),
  integer('slice-ms', { default: 700, min: 50, max: 10_000 }, 'milliseconds in a slice'),
  { ...inFlight, default: '256', help: 'writes in flight, over all groups' },
  { ...seed, help: 'random seed for the order within rounds, and for virtual time' },
  { ...quick, help: 'a first look with a tenth of the groups and 3 short rounds' },
  ...disk,
  ...outputs,
  csv,
];

/** The flags of `shards`. */
export const shardsFlags: readonly FlagDefinition[] = [
  list('protocols', protocolNames, 'protocols to compare'),
  list('parts', ['processes', 'regions'], 'processes: CPU, SIGKILL and memory, on this machine; regions: in virtual time'),
  integer('partitions', { default: 64, min: 4, max: 512 }, 'number of partitions; splits make about the nearest power of two'),
  integer('data-mib', { default: 64, min: 16, max: 512 }, 'size of the records whose memory is measured, in MiB'),
  integer('rounds', { default: 6, min: 1, max: 1000 }, 'number of rounds; each round runs every load for one slice'),
  integer('slice-ms', { default: 600, min: 50, max: 10_000 }, 'milliseconds in a slice'),
  { ...inFlight, default: '256', help: 'calls in flight, over all real nodes' },
  { ...seed, help: 'random seed for the order within rounds, and for virtual time' },
  { ...quick, help: 'a first look with 16 partitions, 16 MiB and 3 short rounds' },
  ...disk,
  ...outputs,
  csv,
];

/** The flags of `overload`. */
export const overloadFlags: readonly FlagDefinition[] = [
  list('protocols', protocolNames, 'protocols of the clusters'),
  list('requests', ['txn', 'put'], 'txn: transactions of 128 puts, which cost members far more than clients; put: single puts'),
  list('factors', ['2', '3', '5', '10'], "offered loads, as multiples of the cluster's capacity"),
  { name: 'kill-leader', kind: 'switch', default: 'true', help: 'also kill the leader under a load of 3 times the capacity' },
  { ...repeats, default: '3', help: 'number of rounds; the table shows their medians' },
  { ...seconds, default: '8', help: 'duration of each load, in seconds' },
  ...disk,
  outputs[0] as FlagDefinition,
  csv,
];

/** The flags of `report`. */
export const reportFlags: readonly FlagDefinition[] = [
  {
    name: 'measured',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'result that compare, groups, calibrate or versus wrote with --json',
  },
  {
    name: 'simulated',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'result that compare --simulated, faults, timeouts, advise or literature wrote with --json',
  },
  {
    name: 'baseline',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'an earlier result; report how that of --measured or --simulated differs from it',
  },
  {
    name: 'detectors',
    kind: 'text',
    default: '',
    placeholder: 'FILE',
    help: 'JSON file with the rows of tradeOff() from @quorate/failure-detector',
  },
  ...outputs,
  csv,
];

/** The flags of `versus` that work only with `--all`, the first three also with `--embedded`. */
export const scorecardFlags: readonly FlagDefinition[] = [
  integer(
    'rounds',
    { default: 30, min: 1, max: 1000 },
    'with --all or --embedded: number of rounds; each round runs every system for one slice',
  ),
  integer(
    'starts',
    { default: 5, min: 1, max: 100 },
    'with --all or --embedded: number of cluster starts over which the rounds are spread',
  ),
  integer('slice-ms', { default: 800, min: 100, max: 10_000 }, 'with --all or --embedded: milliseconds of load in a slice'),
  integer(
    'check-perf-rounds',
    { default: 4, min: 1, max: 100 },
    'with --all: rounds of etcdctl check perf on both systems, 2.5 minutes each',
  ),
  { name: 'etcd', kind: 'text', default: '', placeholder: 'PATH', help: 'with --all: path of etcd' },
  { name: 'etcdctl', kind: 'text', default: '', placeholder: 'PATH', help: 'with --all: path of etcdctl' },
  { name: 'zookeeper', kind: 'text', default: '', placeholder: 'JARS', help: "with --all: the folder with ZooKeeper's jars" },
];

/** The flags of `versus`. */
export const versusFlags: readonly FlagDefinition[] = [
  { name: 'protocol', kind: 'choice', default: 'raft', choices: protocolNames, help: 'protocol of the Quorate members' },
  { name: 'transport', kind: 'choice', default: 'tcp', choices: socketTransports, help: 'transport between the Quorate members' },
  repeats,
  seconds,
  warmUp,
  inFlight,
  {
    name: 'check-perf',
    kind: 'choice',
    default: 'none',
    choices: ['none', 's', 'm', 'l', 'xl'],
    help: 'run etcdctl check perf with this load instead, alternating between both systems; a minute each',
  },
  { name: 'all', kind: 'switch', default: 'false', help: 'run all comparisons with etcd and ZooKeeper instead' },
  list('parts', partNames, 'like --all, but run only these comparisons'),
  {
    name: 'embedded',
    kind: 'switch',
    default: 'false',
    help: 'compare an embedded member with hashicorp/raft and Dragonboat instead',
  },
  ...scorecardFlags,
  seed,
  { ...quick, help: 'a first look in a few minutes, too short to rank; with --all a tenth of the keys, watchers and leases' },
  ...disk,
  ...outputs,
  csv,
];

/** Defines a flag for an integer. */
export function integer(name: string, range: { default: number; min: number; max: number }, help: string): FlagDefinition {
  return { name, kind: 'integer', default: `${range.default}`, help, min: range.min, max: range.max };
}

/** Defines a flag for a list of words, by default all. */
export function list(name: string, choices: readonly string[], help: string, usual: string = choices.join(',')): FlagDefinition {
  return { name, kind: 'list', default: usual, help, choices };
}
