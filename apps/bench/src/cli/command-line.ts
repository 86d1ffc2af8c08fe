import { flagValues, parseSubcommand } from '@quorate/server/internal';
import type { FlagValue } from '@quorate/server/service';
import type { Subcommand } from '@quorate/server/internal';
import { mergeSubcommand, runSubcommand } from '../remote/remote-flags.ts';
import { sweepProblems } from '../studies/distance/distance-flags.ts';
import { virtualStudies } from '../studies/virtual/studies.ts';
import {
  calibrateFlags,
  compareFlags,
  groupsFlags,
  overloadFlags,
  reportFlags,
  scorecardFlags,
  shardsFlags,
  versusFlags,
} from './flag-tables.ts';
import { parseSyncDelay } from '../systems/disk/sync-delay.ts';
import { listProblems } from './list-problems.ts';
import { storageNames, transportNames } from '../config/part-names.ts';

/** A subcommand of the bench, with its presets. */
interface Command extends Subcommand {
  /** Defaults that `--quick`, `--short` and `--matrix` set for flags that were not given. */
  readonly presets: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const exits =
  'Exit codes: 0 success, 1 a measurement failed, 64 usage, 69 a program is missing, 70 internal error, 74 file error, 130 interrupted.';

/** Commands of `quorate-bench`, apart from those of `virtualStudies`. */
export type CommandName = 'calibrate' | 'compare' | 'versus' | 'groups' | 'shards' | 'overload' | 'report' | 'run' | 'merge';

const commands: Readonly<Record<CommandName, Command>> = {
  calibrate: {
    flags: calibrateFlags,
    description: 'measures the machine itself: disk syncs, loopback, codecs and the event loop',
    notes: [exits, '', 'Example: quorate-bench calibrate --directory /var/lib/quorate'],
    presets: {},
  },
  compare: {
    flags: compareFlags,
    description: 'compares protocols, transports and storages, using real processes',
    notes: [
      'Each round runs every system once, so that changes in machine load affect all alike. Two systems are compared by the ratio of',
      'their rounds, with a confidence interval. The default run takes less than an hour and detects differences of 10 %.',
      'With --config, a file lists the systems and workloads, which may be your own. A faulty one is reported, and has no figures.',
      'With --simulated the protocols run in virtual time, and the result depends only on the seed. They are also offered rising rates,',
      'at the --round-trip (default 2), --bandwidth and --sync-time that you give.',
      'Progress goes to stderr, the result to stdout. Ctrl-C stops all processes and reports what was measured so far.',
      exits.replace('69 a program is missing', '65 invalid input, 69 unfit host'),
      '',
      'Example: quorate-bench compare --protocols raft,zab --storages file --workloads put --json result.json',
      'Example: quorate-bench compare --matrix --html matrix.html',
      'Example: quorate-bench compare --config bench.mjs --html report.html',
      'Example: quorate-bench compare --config bench.mjs --simulated --round-trip 20',
      'Example: quorate-bench compare --quick --round-trip 40 --members 3,5,7',
    ],
    presets: {
      quick: {
        workloads: 'put',
        repeats: '3',
        'warm-up': '6',
        'failover-trials': '3',
        'detector-seconds': '5',
      },
      short: {
        workloads: 'put,lock,lock-handover',
        repeats: '1',
        slices: '16',
        'warm-up': '2',
        'failover-trials': '1',
        'load-steps': '0',
        'fault-seeds': '10',
        'detector-seconds': '3',
      },
      matrix: {
        transports: transportNames.join(','),
        storages: storageNames.join(','),
        workloads: 'put',
        repeats: '2',
        slices: '8',
        'warm-up': '15',
        'failover-trials': '0',
        'load-steps': '0',
        'detector-seconds': '0',
      },
    },
  },
  versus: {
    flags: versusFlags,
    description: 'compares a Quorate cluster with etcd on the same machine; with --all also with ZooKeeper',
    notes: [
      'Each cluster has three members that sync to disk; keys have 256 bytes and values 1 KiB. Quorate is measured with the native',
      'client and with gRPC, etcd with its fastest connection setup. Needs etcd in the PATH (Debian: etcd-server, etcd-client).',
      'With --all, warmed-up clusters take turns in short time slices. That needs Linux or macOS and takes under an hour. Without a flag for',
      'a program, --all uses the copy that the interop tests of a checkout installed, or else the one in the PATH.',
      'The part official builds the official Go client of etcd, puts values of 256 bytes, and has one round for each of --starts.',
      'Without Go, --all leaves it out.',
      'With --embedded, the load runs inside the leader, with 1, 64 and 1024 commands in flight or --in-flight. Needs Go, on Linux or macOS.',
      exits,
      '',
      'Example: quorate-bench versus --repeats 20 --json versus.json',
      'Example: quorate-bench versus --all --markdown versus.md --json versus.json',
      'Example: quorate-bench versus --embedded --starts 3 --rounds 12',
    ],
    presets: { quick: { repeats: '3', seconds: '2', 'warm-up': '6', rounds: '3', starts: '1', 'check-perf-rounds': '1' } },
  },
  groups: {
    flags: groupsFlags,
    description: 'compares the protocols with many groups on each node, and across regions',
    notes: [
      'Real processes show what idle and busy groups cost beside plain members, and how long the death of a node stops writes. Virtual',
      'time shows latency between regions, the loss of a region, and a node that joins. The default run takes about five minutes.',
      'With 100 busy groups, the plain members need 2.5 GB of disk, and over 2 200 open files in each process.',
      exits,
      '',
      'Example: quorate-bench groups --json groups.json --html groups.html',
      'Example: quorate-bench groups --protocols raft --parts processes --groups 5000',
    ],
    presets: { quick: { groups: '100', 'busy-groups': '10', 'virtual-groups': '24', rounds: '3', 'slice-ms': '300' } },
  },
  shards: {
    flags: shardsFlags,
    description: 'compares the protocols with partitioned records and transactions',
    notes: [
      'Real processes show the CPU of writes and transfers, how long the death of a node stops them, and the memory of 3 and 6 nodes.',
      'Virtual time shows latency between regions, conflicts, splits and the locks of a lost router. The default run takes minutes.',
      exits,
      '',
      'Example: quorate-bench shards --json shards.json --html shards.html',
    ],
    presets: { quick: { partitions: '16', 'data-mib': '16', rounds: '3', 'slice-ms': '300' } },
  },
  overload: {
    flags: overloadFlags,
    description: 'loads clusters beyond their capacity, and reports how much they still commit',
    notes: [
      'Throughput under each load is compared with the capacity measured just before it, and recovery is measured 5 s after it.',
      'Memory is compared with the peak for as many writes under a sustainable load. Clusters have three members with data on disk.',
      'Exit codes: 0 success, 64 usage, 69 a program is missing, 70 internal error, 74 file error, 130 interrupted.',
      '',
      'Example: quorate-bench overload --protocols raft --requests txn --repeats 1',
    ],
    presets: {},
  },
  ...Object.fromEntries(Object.entries(virtualStudies).map(([name, { subcommand }]) => [name, { ...subcommand, presets: {} }])),
  report: {
    flags: reportFlags,
    description: 'renders saved JSON results as one report',
    notes: [
      'Exit codes: 0 success, 64 usage, 65 wrong file format, 70 internal error, 74 file error.',
      '',
      'Example: quorate-bench report --measured result.json --simulated simulated.json --html report.html',
      'Example: quorate-bench report --measured new.json --baseline old.json',
    ],
    presets: {},
  },
  run: { ...runSubcommand, presets: {} },
  merge: { ...mergeSubcommand, presets: {} },
};

const program = {
  name: 'quorate-bench',
  description: 'measures throughput, latency, the cost of a commit and failover time',
  commands,
  notes: ['quorate-bench COMMAND --help shows the flags. For a first look, run: quorate-bench compare --quick', exits],
};

/** A parsed command line: a command to run, a text to print, or the problems that were found. */
export type CommandLine =
  | {
      readonly kind: CommandName;
      readonly values: ReadonlyMap<string, FlagValue>;
      readonly given: ReadonlySet<string>;
      readonly operands?: readonly string[];
    }
  | { readonly kind: 'print'; readonly text: string }
  | { readonly kind: 'error'; readonly problems: readonly string[] };

/** Parses a command line, and collects all its errors. */
export function parseCommandLine(argv: readonly string[], version: string): CommandLine {
  const line = parseSubcommand({ ...program, version }, argv);
  if (line.kind !== 'run') return line;
  const { name, given, operands } = line;
  const { flags, presets } = commands[name];
  const switches = flagValues(flags, given).values;
  const chosen = Object.keys(presets).filter((preset) => switches.get(preset) === true);
  // Failure detectors have nothing to do with the systems of a config, or with other hosts.
  const preset: Command['presets'][string] = {
    ...presets[chosen[0] ?? ''],
    ...((given.values.has('config') || given.values.has('hosts')) && { 'detector-seconds': '0' }),
  };
  const table = flags.map((flag) => ({ ...flag, default: preset[flag.name] ?? flag.default }));
  const { values, problems } = flagValues(table, given);
  const wrong = [...given.problems, ...problems].map(({ code, text }) => `${code}: ${text}`);
  if (chosen.length > 1)
    wrong.push(`E_FLAG_CONFLICT: ${chosen.map((one) => `--${one}`).join(' and ')} contradict each other. Give one of them.`);
  wrong.push(...flags.flatMap((flag) => listProblems(flag, values.get(flag.name))));
  wrong.push(...flags.flatMap((flag) => sweepProblems(flag, values.get(flag.name))));
  wrong.push(...syncDelayProblems(values, given.values.has('hosts')));
  if (name === 'compare') wrong.push(...contradictions(values), ...simulatedConflicts(values, [...given.values.keys()]));
  if (values.get('matrix') === true) wrong.push(...matrixConflicts(values, [...given.values.keys()]));
  if (name === 'groups' && Number(values.get('busy-groups')) > Number(values.get('groups')))
    wrong.push('E_FLAG_RANGE: --busy-groups must be at most --groups. Lower it, or create more groups.');
  if (name === 'versus') wrong.push(...scorecardConflicts(values, [...given.values.keys()]));
  if (wrong.length > 0) return { kind: 'error', problems: wrong };
  return { kind: name, values, given: new Set(given.values.keys()), ...(operands && { operands }) };
}

/** Returns the values of a validated list flag. */
export function listOf(values: ReadonlyMap<string, FlagValue>, name: string): readonly string[] {
  const value = values.get(name);
  return Array.isArray(value) ? (value as readonly string[]) : [];
}

function syncDelayProblems(values: ReadonlyMap<string, FlagValue>, hasHosts: boolean): string[] {
  const textOf = (flag: string): string => String(values.get(flag) ?? '0');
  const wrong = ['sync-delay', 'sync-time'].filter((flag) => parseSyncDelay(textOf(flag)) === undefined);
  if (wrong.length > 0)
    return wrong.map(
      (flag) => `E_FLAG_VALUE: --${flag} must be a time from 0ms to 100ms, such as 2ms or 0.5ms, not "${textOf(flag)}".`,
    );
  return parseSyncDelay(textOf('sync-delay')) !== 0 && hasHosts
    ? ['E_FLAG_CONFLICT: --sync-delay slows only this machine, and not --hosts. Leave one of them out.']
    : [];
}

function contradictions(values: ReadonlyMap<string, FlagValue>): string[] {
  const problems: string[] = [];
  if (Number(values.get('heartbeat-interval')) * 2 >= Number(values.get('election-timeout')))
    problems.push(
      'E_FLAG_RANGE: --heartbeat-interval must be less than half of --election-timeout. Lower it, or raise the election timeout.',
    );
  if (Number(values.get('repeats')) * Number(values.get('slices')) > 2000)
    problems.push('E_FLAG_RANGE: --repeats times --slices must be at most 2000. Lower one of them.');
  if (listOf(values, 'loops').includes('closed') || values.get('rate') !== 0) return problems;
  return [
    ...problems,
    'E_FLAG_MISSING: the open loop needs a request rate. Give --rate N, or add closed to --loops to derive the rate from it.',
  ];
}

/** Rejects what one table of all combinations has no room for. */
function matrixConflicts(values: ReadonlyMap<string, FlagValue>, given: readonly string[]): string[] {
  const load = 'members in-flight key-bytes value-bytes keys election-timeout heartbeat-interval';
  const used =
    `matrix ${load} repeats seconds slices warm-up hang-timeout seed summary directory sync-delay json html markdown csv`.split(
      ' ',
    );
  const problems = given.flatMap((name) => {
    if (!used.includes(name)) return `E_FLAG_CONFLICT: --${name} cannot be combined with --matrix. Leave one of them out.`;
    return listOf(values, name).length > 1 ? `E_FLAG_CONFLICT: --matrix cannot sweep --${name}. Give one value.` : [];
  });
  return values.get('slices') === 1
    ? [...problems, 'E_FLAG_RANGE: the clusters of --matrix take turns. Give --slices 2 or more.']
    : problems;
}

/** The flags that apply in virtual time if there is a config. */
const simulatedConfigFlags = [
  'config',
  'protocols',
  'workloads',
  'members',
  'key-bytes',
  'value-bytes',
  'keys',
  'failover-trials',
  'election-timeout',
  'heartbeat-interval',
];

/** The flags that set the conditions of the rising rates in virtual time, and of nothing else there. */
export const simulatedLoadFlags = 'round-trip round-trips placement leader bandwidth sync-time';

/** Rejects flags that have no effect with `--simulated`, or without it. */
function simulatedConflicts(values: ReadonlyMap<string, FlagValue>, given: readonly string[]): string[] {
  if (values.get('simulated') !== true)
    return given
      .filter((name) => name === 'bandwidth' || name === 'sync-time')
      .map((name) => `E_FLAG_MISSING: --${name} works only in virtual time. Add --simulated, or leave it out.`);
  const used = new Set([
    'simulated',
    'seed',
    'json',
    'html',
    'markdown',
    'load-steps',
    'hang-timeout',
    ...simulatedLoadFlags.split(' '),
    ...(given.includes('config') ? simulatedConfigFlags : []),
  ]);
  const unused = given.filter((name) => !used.has(name));
  const advice = (name: string): string => (name === 'sync-delay' ? 'Give --sync-time instead' : 'Leave one of them out');
  return unused.map((name) => `E_FLAG_CONFLICT: --${name} cannot be combined with --simulated. ${advice(name)}.`);
}

/** Rejects flags that belong to another mode of `versus`: `--all` and `--embedded` have their own loads and flags. */
function scorecardConflicts(values: ReadonlyMap<string, FlagValue>, given: readonly string[]): string[] {
  if (values.get('embedded') === true) {
    const taken = [
      'embedded',
      'protocol',
      'in-flight',
      'rounds',
      'starts',
      'slice-ms',
      'seed',
      'quick',
      'directory',
      'sync-delay',
    ];
    const unused = given.filter((name) => ![...taken, 'json', 'html', 'markdown', 'csv'].includes(name));
    return unused.map((name) => `E_FLAG_CONFLICT: --${name} cannot be combined with --embedded. Leave it out.`);
  }
  if (values.get('all') === true || given.includes('parts')) {
    const unused = given.filter((name) =>
      ['transport', 'repeats', 'seconds', 'warm-up', 'in-flight', 'check-perf'].includes(name),
    );
    return unused.map((name) => `E_FLAG_CONFLICT: --${name} cannot be combined with --all or --parts. Leave it out.`);
  }
  const unused = given.filter((name) => scorecardFlags.some((flag) => flag.name === name));
  return unused.map((name) => `E_FLAG_MISSING: --${name} works only with --all. Add --all.`);
}
