import { availableParallelism } from 'node:os';
import type { FlagDefinition } from '@quorate/server/service';
import { protocolNames } from '../protocols.ts';
import { workloadNames } from '../services.ts';

/** The highest seed. Larger integers cannot be represented exactly. */
export const highestSeed: number = Number.MAX_SAFE_INTEGER;

const protocol: FlagDefinition = {
  name: 'protocol',
  kind: 'choice',
  default: 'raft',
  choices: protocolNames,
  help: 'the protocol under test',
};
const seconds: FlagDefinition = {
  name: 'seconds',
  kind: 'integer',
  default: '60',
  min: 1,
  max: 86_400,
  help: 'length of the fault phase of each seed, in virtual seconds; recovery takes extra time. The default is 8 for groups, 3 for shards, 15 for the heavy workloads, and 30 for the lifecycle ones',
};
const workload: FlagDefinition = {
  name: 'workload',
  kind: 'choice',
  default: 'kv',
  choices: workloadNames,
  help: 'the service that clients use: the key-value store, the lock service, the health-check service, many groups on whole nodes, spaces with splits and transactions on them, or a state with mutations. kv-light has the faults of kv with fewer calls and no overload. kv-partitions checks that a connected majority keeps writing while other links stay cut. kv-narrow adds large values and links of 1 to 10 Mbit/s to the faults of kv. The heavy ones check ten times as many calls, during rolling upgrades and rollbacks. The lifecycle ones open members or nodes as programs do, and check repairs, joins and standbys',
};
const quiesce: FlagDefinition = {
  name: 'quiesce',
  kind: 'switch',
  default: 'false',
  help: "let idle members quiesce, as a node's groups do, and add idle gaps to the seeds' plans",
};
const seed: FlagDefinition = {
  name: 'seed',
  kind: 'integer',
  default: '',
  min: 0,
  max: highestSeed,
  help: 'the seed to run, as printed in a report',
};
const plan: FlagDefinition = {
  name: 'plan',
  kind: 'text',
  default: '',
  help: 'a plan file that shrink wrote, instead of a seed',
};
const config: FlagDefinition = {
  name: 'config',
  kind: 'text',
  default: '',
  placeholder: 'FILE',
  help: 'a module whose default export is the argument of fuzz: tests your own state, with its settings as the defaults',
};
const parts: FlagDefinition = {
  name: 'parts',
  kind: 'text',
  default: '',
  placeholder: 'FILE',
  help: 'a module whose default export has your core and codec, as for the flag of the same name of the services',
};
const traceDirectory: FlagDefinition = {
  name: 'trace-dir',
  kind: 'text',
  default: '',
  help: 'folder for the traces and plans of failures; by default a new temporary folder',
};
const output: readonly FlagDefinition[] = [
  { name: 'report', kind: 'text', default: '', help: 'also write the report to this file, as JSON' },
  { name: 'json', kind: 'switch', default: 'false', help: 'write the report to stdout as JSON' },
];
const budget: FlagDefinition = {
  name: 'shrink-runs',
  kind: 'integer',
  default: '400',
  min: 1,
  max: 1_000_000,
  help: 'maximum number of runs to spend on shrinking one failure',
};

const jobs: FlagDefinition = {
  name: 'jobs',
  kind: 'integer',
  default: String(availableParallelism()),
  min: 1,
  max: 1024,
  help: 'number of worker threads; by default one per core',
};

/** The flags of `run`. */
export const runFlags: readonly FlagDefinition[] = [
  protocol,
  { name: 'seeds', kind: 'integer', default: '100', min: 1, max: highestSeed, help: 'number of seeds' },
  {
    name: 'first-seed',
    kind: 'integer',
    default: '1',
    min: 0,
    max: highestSeed,
    help: 'the first seed; it also selects the injected bug',
  },
  seconds,
  workload,
  quiesce,
  config,
  {
    name: 'shard',
    kind: 'text',
    default: '',
    placeholder: 'I/N',
    help: 'run only part I of N of the seeds, with I from 0; merge combines the reports',
  },
  jobs,
  { name: 'keep-going', kind: 'switch', default: 'false', help: 'continue with the remaining seeds after a failure' },
  {
    name: 'replay-twice',
    kind: 'switch',
    default: 'false',
    help: 'run every seed twice and compare the runs; by default only every 20th seed',
  },
  { name: 'shrink', kind: 'switch', default: 'false', help: 'shrink the first failure of each invariant' },
  budget,
  traceDirectory,
  ...output,
];

/** The flags of `check`. */
export const checkFlags: readonly FlagDefinition[] = [
  parts,
  { ...protocol, default: '', help: 'a built-in core to check, instead of --parts' },
  {
    name: 'effort',
    kind: 'integer',
    default: '1',
    min: 1,
    max: 1000,
    help: 'multiplies the number of seeds and random placements, and so roughly the time',
  },
  {
    name: 'repeat',
    kind: 'text',
    default: '',
    placeholder: 'RUN',
    help: 'perform only this run, as a failure has printed it, and write its trace to stdout',
  },
  jobs,
  traceDirectory,
  ...output,
];

/** The flags of `merge`. */
export const mergeFlags: readonly FlagDefinition[] = output;

/** The flags of `campaign`. */
export const campaignFlags: readonly FlagDefinition[] = [
  {
    name: 'seeds',
    kind: 'integer',
    default: '200',
    min: 1,
    max: 100_000,
    help: 'number of seeds for each protocol and workload',
  },
  {
    name: 'first-seed',
    kind: 'integer',
    default: '',
    min: 0,
    max: highestSeed,
    help: 'the first seed; by default it depends on the date, so each day gets new seeds',
  },
  seconds,
  jobs,
  budget,
  {
    name: 'out',
    kind: 'text',
    default: '',
    help: 'folder for reports, traces and plans of failures; by default a new temporary folder',
  },
];

/** The flags that select a single run. */
const oneRun = [protocol, seed, seconds, workload, quiesce, config, plan];

/** The flags of `replay`. */
export const replayFlags: readonly FlagDefinition[] = [
  ...oneRun,
  { name: 'trace', kind: 'text', default: '-', help: 'file for the trace; - writes the trace to stdout' },
  {
    name: 'trace-format',
    kind: 'choice',
    default: 'text',
    choices: ['text', 'jsonl'],
    help: 'readable text, or one JSON object per line',
  },
];

/** The flags of `view`. */
export const viewFlags: readonly FlagDefinition[] = [
  ...oneRun,
  {
    ...parts,
    help: 'a module with your core and codec, which gets a lane; with --plan, shows a run that failed in the simulated clusters of check',
  },
  { name: 'port', kind: 'integer', default: '0', min: 0, max: 65_535, help: 'the port on 127.0.0.1; 0 chooses a free one' },
];

/** The flags of `shrink`. */
export const shrinkFlags: readonly FlagDefinition[] = [
  ...oneRun,
  budget,
  {
    name: 'out',
    kind: 'text',
    default: '',
    help: 'file for the smallest plan; by default in a new temporary folder',
  },
];
