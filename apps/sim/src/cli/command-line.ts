import { flagValues, parseSubcommand } from '@quorate/server/internal';
import type { FlagDefinition, FlagValue } from '@quorate/server/service';
import type { Subcommand } from '@quorate/server/internal';
import { lifecycleNames, lifecycleSeconds } from '../lifecycle/lifecycle-plan.ts';
import { runsOnNodes } from '../workloads/base-workload.ts';
import { serviceNamed } from '../services.ts';
import { parseShard } from '../campaign/shard.ts';
import {
  campaignFlags,
  checkFlags,
  highestSeed,
  mergeFlags,
  replayFlags,
  runFlags,
  shrinkFlags,
  viewFlags,
} from './flag-tables.ts';

const exits =
  'Exit codes: 0 clean; 1 an invariant was violated, the injected bug was not detected, or too many history checks were inconclusive; 64 invalid command line; 65 or 74 invalid or unreadable plan, config or reports; 130 interrupted.';

/** The name of a subcommand: the first word of a command line. */
export type CommandName = 'run' | 'check' | 'campaign' | 'replay' | 'view' | 'shrink' | 'merge';

const commands: Readonly<Record<CommandName, Subcommand>> = {
  run: {
    flags: runFlags,
    description: 'runs simulated clusters under random faults and checks every invariant',
    notes: [
      'The seed determines the cluster, the faults, the delays and the clients. The same seed on the same commit gives the same run.',
      'As a self-test, a known bug is first injected into a separate cluster. If the checks miss it, no seeds are run.',
      'Progress goes to stderr, the report to stdout. Ctrl-C stops the run and reports the seeds that are done.',
      exits,
      '',
      'Example: quorate-sim run --protocol raft --seeds 200 --keep-going --report report.json',
      'Example: quorate-sim run --config queue.fuzz.mjs --seeds 1000',
    ],
  },
  campaign: {
    flags: campaignFlags,
    description: 'runs every protocol with every workload but the light and heavy ones, for example overnight',
    notes: [
      'A campaign continues after failures. It shrinks the first failure of each invariant, and prints a command that reproduces each failure.',
      exits,
      '',
      'Example: quorate-sim campaign --seeds 500 --out campaign',
    ],
  },
  replay: {
    flags: replayFlags,
    description: 'runs one seed or plan again, and writes a trace of all events',
    notes: [exits, '', 'Example: quorate-sim replay --protocol raft --seed 17 --seconds 60 --trace seed-17.trace'],
  },
  view: {
    flags: viewFlags,
    operands: '[RUN]',
    description: 'serves a page that shows the three protocols and yours side by side, or one seed',
    notes: [
      'RUN is a link from the page, in quotes, or the name of a lesson. Its trace hashes go to stderr, the URL to stdout.',
      'With --config, each core in its protocols plays in a further lane, under the same requests and faults.',
      'So does each system with a core of its own, if the module is a config of quorate-bench.',
      'With --parts, the core of that module gets a lane.',
      "With --seed, --plan or a config's replay, the page shows that run and stands at the violated invariant.",
      'Exit codes: 0 stopped with Ctrl-C; 64 invalid command line; 65 invalid link, plan or config; 74 unreadable file or unavailable port.',
      '',
      'Example: quorate-sim view split-brain',
      'Example: quorate-sim view --parts my-protocol.mjs',
      'Example: quorate-sim view --config my-protocol.fuzz.mjs',
      'Example: quorate-sim view --protocol raft --seed 17 --seconds 60',
    ],
  },
  shrink: {
    flags: shrinkFlags,
    description: 'searches for the smallest plan that still violates the same invariant',
    notes: [
      exits,
      '',
      'Example: quorate-sim shrink --protocol raft --seed 17 --out small.json && quorate-sim replay --plan small.json',
    ],
  },
  merge: {
    flags: mergeFlags,
    operands: 'FILE…',
    description: 'combines the reports of all shards into that of the whole run',
    notes: [
      'Each FILE holds what "run --shard I/N" wrote with --json or --report. Progress lines around a report are skipped.',
      'Missing, repeated and mismatched shards are refused.',
      exits,
      '',
      'Example: quorate-sim merge shard-0.json shard-1.json',
    ],
  },
  check: {
    flags: checkFlags,
    description: 'tests a core and its codec with the conformance suites, the bounded exploration and simulated clusters',
    notes: [
      'The work is the same on every machine, and takes about two minutes on two cores. It stops at the first failure.',
      'A failure names the broken property, the shortest run that was found, a command that repeats it, and its trace.',
      'Exit codes: 0 clean; 1 a property was broken, or the checks were inconclusive; 64 invalid command line; 65 or 74 invalid or missing module; 130 interrupted.',
      '',
      'Example: quorate-sim check --parts my-protocol.mjs',
      'Example: quorate-sim check --protocol raft --effort 10',
    ],
  },
};

const program = {
  name: 'quorate-sim',
  description: 'runs whole clusters under simulated faults, and checks that they stay correct',
  commands,
  notes: ['quorate-sim COMMAND --help shows the flags.', exits],
};

/** The result of parsing a command line. */
export type CommandLine =
  | {
      readonly kind: CommandName;
      readonly values: ReadonlyMap<string, FlagValue>;
      readonly given: ReadonlySet<string>;
      readonly files: readonly string[];
    }
  | { readonly kind: 'print'; readonly text: string }
  | { readonly kind: 'error'; readonly problems: readonly string[] };

/** Parses a command line, and collects all of its errors. */
export function parseCommandLine(argv: readonly string[], version: string): CommandLine {
  const line = parseSubcommand({ ...program, version }, argv);
  if (line.kind !== 'run') return line;
  const { name, given, operands: files = [] } = line;
  const { flags } = commands[name];
  // Leave out flags that have no default and were not given. Text flags stay, with an empty value.
  const hasConfig = given.values.has('config');
  // The defaults of these flags come from the config or the plan file.
  const elsewhere = hasConfig ? ['protocol', 'workload'] : given.values.has('plan') ? ['workload'] : [];
  const table = flags
    .filter(
      (flag) => given.values.has(flag.name) || ((flag.default !== '' || flag.kind === 'text') && !elsewhere.includes(flag.name)),
    )
    // A config has protocols of its own.
    .map((flag): FlagDefinition => (hasConfig && flag.name === 'protocol' ? { ...flag, kind: 'text' } : flag));
  const { values, problems } = flagValues(table.map(withDefault), given);
  const wrong = [...given.problems, ...problems].map(({ code, text }) => `${code}: ${text}`);
  if (name === 'view') wrong.push(...viewProblems(files, new Set(given.values.keys())));
  if (wrong.length === 0) wrong.push(...contradictions(name, values, new Set(given.values.keys())));
  if (name === 'merge' && files.length === 0) wrong.push('E_FLAG_MISSING: merge needs the report files of the shards.');
  if (wrong.length > 0) return { kind: 'error', problems: wrong };
  const workload = String(values.get('workload'));
  const usual = lifecycleNames.includes(workload) ? lifecycleSeconds : serviceNamed(workload)?.seconds;
  const seconds = given.values.has('seconds') ? undefined : usual;
  return {
    kind: name,
    values: seconds === undefined ? values : new Map([...values, ['seconds', seconds]]),
    given: new Set(given.values.keys()),
    files,
  };
}

// The flag parser rejects an empty default for an integer or a choice, so substitute a valid one. The given value overrides it.
function withDefault(flag: FlagDefinition): FlagDefinition {
  if (flag.kind === 'choice' && flag.default === '') return { ...flag, default: flag.choices?.[0] ?? '' };
  return flag.kind === 'integer' && flag.default === '' ? { ...flag, default: String(flag.min ?? 0) } : flag;
}

function viewProblems(runs: readonly string[], given: ReadonlySet<string>): string[] {
  if (runs.length > 1) return ['E_USAGE: view takes one link or lesson. Put a link in quotes.'];
  const flag = [...given].find((name) => !['port', 'config', 'parts'].includes(name));
  return runs.length === 0 || flag === undefined
    ? []
    : [`E_FLAG_CONFLICT: --${flag} belongs to a seed or plan, and cannot be combined with a link or lesson. Remove one of them.`];
}

function checkProblems(values: ReadonlyMap<string, FlagValue>, given: ReadonlySet<string>): string[] {
  if (given.has('parts') && given.has('protocol'))
    return ['E_FLAG_CONFLICT: --protocol cannot be combined with --parts, which has its own core. Remove one of them.'];
  if (values.get('parts') === '' && !given.has('protocol'))
    return ['E_FLAG_MISSING: check needs either --parts FILE or --protocol NAME.'];
  const idle = given.has('repeat') ? ['effort', 'trace-dir', 'report', 'json'].filter((flag) => given.has(flag)) : [];
  return idle.map((flag) => `E_FLAG_CONFLICT: --${flag} cannot be combined with --repeat, which prints one trace. Remove it.`);
}

function contradictions(name: CommandName, values: ReadonlyMap<string, FlagValue>, given: ReadonlySet<string>): string[] {
  if (name === 'merge') return [];
  if (name === 'check') return checkProblems(values, given);
  if (given.has('parts') && (!given.has('plan') || given.has('config'))) {
    const idle = [...given].filter((flag) => !['parts', 'plan', 'port'].includes(flag));
    return idle.map((flag) => `E_FLAG_CONFLICT: --${flag} cannot be combined with --parts. Remove one of them.`);
  }
  if (given.has('config') && given.has('workload'))
    return ['E_FLAG_CONFLICT: --workload cannot be combined with --config, which has its own workload. Remove one of them.'];
  if (given.has('config') && given.has('quiesce'))
    return ['E_FLAG_CONFLICT: --quiesce cannot be combined with --config, which has its own plans. Remove one of them.'];
  if (given.has('quiesce') && runsOnNodes(values.get('workload')))
    return ['E_FLAG_CONFLICT: --quiesce is for plain members, and the groups of nodes always quiesce. Remove it.'];
  if (given.has('quiesce') && lifecycleNames.includes(String(values.get('workload'))))
    return ['E_FLAG_CONFLICT: --quiesce cannot be combined with a lifecycle workload, which has its own plans. Remove it.'];
  if (given.has('shard') && parseShard(String(values.get('shard'))) === undefined)
    return [
      `E_FLAG_VALUE: --shard must be I/N with I from 0 to N - 1, such as 0/4, but is ${JSON.stringify(values.get('shard'))}.`,
    ];
  if (name === 'run' || name === 'campaign') {
    // Compare differences, because a sum above 2^53 would be rounded.
    if (given.has('config') || Number(values.get('seeds')) - 1 <= highestSeed - Number(values.get('first-seed') ?? 0)) return [];
    return [
      'E_FLAG_RANGE: --first-seed and --seeds go past the highest seed, 2^53 - 1. Choose a lower first seed, or fewer seeds.',
    ];
  }
  if (!['seed', 'plan', 'config'].some((flag) => given.has(flag)) && (name !== 'view' || given.size > Number(given.has('port'))))
    return [`E_FLAG_MISSING: ${name} needs either --seed N or --plan FILE.`];
  if (given.has('plan')) {
    const idle = ['seed', 'seconds', 'protocol', 'quiesce'].filter((flag) => given.has(flag));
    if (idle.length > 0)
      return [
        `E_FLAG_CONFLICT: --${idle.join(' and --')} cannot be combined with --plan, because the plan file already has that setting. Remove --${idle.join(' and --')} or --plan.`,
      ];
  }
  return [];
}
