import { parseArgs } from 'node:util';
import { Problem } from '../problem.mjs';

/** The files or folders whose tests run on one protocol in CI. */
const storyTests = [
  'apps/examples/test/bank.full.test.ts',
  'apps/examples/test/sqlite-storage/cluster.full.test.ts',
  'apps/examples/test/tenants.full.test.ts',
  'tests/integration/test/consistency/watch-histories.full.test.ts',
  'tests/integration/test/contract/',
  'tests/integration/test/operating/salvage.full.test.ts',
  'tests/integration/test/real-clusters.test.ts',
];
const files = (name, ...paths) => ({ name, script: 'setup/test.mjs', args: ['--mode=nightly', ...paths] });
const clients = (service) => ({
  name: `clients-${service}`,
  script: 'interop/test-interop.mjs',
  args: [`--service=${service}`, '--engine=memory', '--without-quick'],
});
const mutants = (name, areas) => ({ name, script: 'mutation/mutate.mjs', args: [`--area=${areas.replaceAll(' ', ',')}`] });

/**
 * The nightly tier, in parts that can run on different machines. Entries with the same name are one part. `script` is below `tooling`.
 * A test checks that the parts cover
 * every nightly file, client and mutant once.
 *
 * @type {readonly { name: string, script: string, args: readonly string[], env?: NodeJS.ProcessEnv }[]}
 */
export const nightlyParts = [
  { name: 'protocols', script: 'setup/test.mjs', args: ['--mode=all', ...storyTests], env: { QUORATE_TEST_PROTOCOLS: 'others' } },
  files(
    'library',
    'packages/',
    'apps/examples/',
    'tests/integration/test/conformance/',
    'tests/integration/test/partitions/',
    'tooling/mutation/',
  ),
  files('simulator', 'apps/sim/test/injected-bugs/', 'apps/sim/test/scenarios/'),
  files('nodes', 'apps/sim/test/workloads/'),
  files('lifecycle', 'apps/sim/test/lifecycle/'),
  files('table', 'apps/table/'),
  files('redis', 'apps/health/'),
  files('bench', 'apps/bench/', 'tests/interop/'),
  files('benchmarks', 'tests/integration/test/benchmarks/'),
  files('manual', 'tests/integration/test/operating/', 'tests/integration/test/contract/'),
  files('site', 'tests/browser/'),
  files('examples', 'tests/integration/test/manual/'),
  files('frameworks', 'tests/integration/test/frameworks/'),
  files('upgrades', 'tests/integration/test/upgrades/'),
  // Each of these files keeps the cores busy, and some have timeouts of real clusters.
  files('platforms', 'tests/integration/test/platforms/', '--no-file-parallelism'),
  ...['kv', 'lock', 'health', 'table'].map(clients),
  { name: 'engine', script: 'setup/test.mjs', args: ['--mode=engine'], env: { QUORATE_TEST_PROTOCOLS: 'all' } },
  { name: 'engine', script: 'interop/test-interop.mjs', args: ['--engine=rocksdb', '--without-quick'] },
  files('engine', 'tests/integration/test/engine/dockerfile', 'tests/integration/test/engine/move-to-rocksdb'),
  // This test saturates the disk, so that an installation beside it takes many minutes.
  files('engine', 'tests/integration/test/engine/larger-than-memory'),
  files('check', 'apps/sim/test/cli/'),
  { name: 'wrong-cores', script: 'mutation/judge-cores.mjs', args: [] },
  mutants('mutants-protocols', 'interface multi-paxos quorum raft zab'),
  mutants(
    'mutants-runtime',
    'client codec-protobuf engine-rocksdb failure-detector linearizability member replica storage-file transport-tcp transport-zeromq',
  ),
  mutants('mutants-services', 'bench groups health kv lock shards sim table'),
];

/** Returns the parts that `--part A,B` names, or all from `--from A` on. Other arguments select among the *.nightly.ts files. */
export function chooseParts(args) {
  if (args.length === 0) return nightlyParts;
  if (!args.some((arg) => /^--(?:part|from)\b/u.test(arg))) return [files('files', ...args)];
  const names = nightlyParts.map(({ name }) => name);
  const { part, from } = readFlags(args);
  const unknown = [...(part?.split(',') ?? []), from].find((name) => name !== undefined && !names.includes(name));
  if (unknown !== undefined)
    throw new Problem(`There is no part called "${unknown}".`, `name some of ${[...new Set(names)].join(',')}.`);
  const rest = nightlyParts.slice(from === undefined ? 0 : names.indexOf(from));
  return rest.filter(({ name }) => part?.split(',').includes(name) ?? true);
}

function readFlags(args) {
  try {
    return parseArgs({ args, options: { part: { type: 'string' }, from: { type: 'string' } } }).values;
  } catch (error) {
    throw new Problem(error.message, 'give --part or --from without other arguments.');
  }
}
