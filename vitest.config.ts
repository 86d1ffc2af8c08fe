import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';
import { clustersAtATime, packageOf, root, workspaceFolders } from './tooling/setup/repository.mjs';
import { LongestFirst } from './tooling/vitest/longest-first.ts';
import { testSettings } from './tooling/vitest/test-settings.ts';
import { removeUserSettings } from './tooling/vitest/user-settings.ts';

const services = ['apps/health', 'apps/kv', 'apps/lock', 'apps/table', 'packages/server'];
const integration = ['apps/bench', 'apps/examples', 'tests/browser', 'tests/integration', 'tests/interop', 'tests/runtimes'];

/** The tests of the table service that run a second time, on RocksDB, by mode: some in CI, and all at night. */
const onRocksdb: Readonly<Record<string, readonly string[]>> = {
  full: ['tests/integration/test/contract/{full-disk,restore}.full.test.ts'],
  engine: [
    'tests/integration/test/contract/*.{full.test,nightly}.ts',
    'tests/integration/test/operating/salvage.full.test.ts',
    'apps/table/test/{backup/backups,server/table-service,server/access/signed-cluster,transfer/transfer}.full.test.ts',
  ],
};

/** The quick tests of limits. They run in a small heap, in which a limit that is checked too late ends the worker. */
const inSmallHeap = [
  'packages/member/test/{mutations/limits,deploys/upgrade-limits,state/client-limits,state/large-command-states}.test.ts',
  'packages/groups/test/limits/upgrade-memory.test.ts',
  'packages/replica/test/apply/session-table.test.ts',
  'apps/kv/test/store/limits.test.ts',
  'apps/lock/test/{zookeeper/step-limits,machine/expiry-and-limits,http/listings}.test.ts',
  'apps/health/test/consul/limits.test.ts',
];

/** Vitest does not apply `--root` and `--dir` to projects. */
function requestedFolder(): string {
  const { values } = parseArgs({ options: { root: { type: 'string', short: 'r' }, dir: { type: 'string' } }, strict: false });
  return resolve(String(values.root ?? '.'), String(values.dir ?? '.'));
}

// Vitest also finds this file from a package's folder, and then runs only that package. `npm test -- --filter` passes the chosen
// packages in QUORATE_TEST_FOLDERS.
export default defineConfig(({ mode }) => {
  const here = packageOf(requestedFolder());
  const chosen = process.env['QUORATE_TEST_FOLDERS']?.split(',') ?? (here === undefined ? workspaceFolders() : [here]);
  // A runner that starts Vitest many times provides the build and the environment itself.
  const isPrepared = process.env['TEST_IS_PREPARED'] !== undefined;
  if (!isPrepared) removeUserSettings(process.env);
  const engine = mode === 'test' ? [] : ['packages/engine-rocksdb'];
  const library = chosen.filter((folder) => ![...services, ...integration, ...engine].includes(folder));
  const ofChosen = (patterns: readonly string[]) =>
    patterns.filter((files) => chosen.some((folder) => files.startsWith(`${folder}/`)));
  const limitTests = mode === 'test' ? ofChosen(inSmallHeap) : [];
  const project = (name: string, folders: readonly string[], test: ViteUserConfig['test']) => {
    const included = folders.filter((folder) => chosen.includes(folder));
    return mergeConfig(testSettings(mode, included), { root, test: { name, ...test } });
  };
  // Outside `npm test`, clusters of real processes must not compete with the simulator for the cores, or they lose their leaders. They
  // share one queue, after the library's tests.
  const timed = mode === 'test' ? {} : { sequence: { groupOrder: 1 }, maxWorkers: clustersAtATime };
  const tableOnRocksdb = project('table-on-rocksdb', [], {
    ...timed,
    env: { TEST_ENGINE: 'rocksdb' },
    include: ofChosen(onRocksdb[mode] ?? []),
    exclude: ['**/half-failed-clusters.*'],
  });
  // Simulated clusters make much short-lived garbage, so a larger young generation saves CPU time. The services size theirs themselves.
  const ofLibrary = project('library', library, {
    exclude: limitTests,
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64'],
  });
  // Each project starts a server of Vite, even if it has no files.
  const others = [
    project('integration', integration, timed),
    project('services', services, { ...timed, exclude: limitTests }),
    project('small-heap', [], { include: limitTests, isolate: true, execArgv: ['--max-old-space-size=256'] }),
    project('engine', engine, timed),
    tableOnRocksdb,
  ].filter((one) => one['test'].include.length > 0);
  const setups = [...(isPrepared ? [] : ['build-first.ts']), ...(mode === 'test' ? ['memory-folder.ts'] : [])];
  return {
    root: join(root, here ?? '.'),
    server: { watch: { ignored: [join(root, '.cache/**'), '**/{.turbo,dist,coverage}/**'] } },
    test: {
      globalSetup: setups.map((name) => join(root, 'tooling/vitest', name)),
      coverage: {
        // In the root, only files that a test has loaded are listed, because compiling all others takes minutes.
        ...(here !== undefined && { include: ['src/**/*.ts'] }),
        exclude: ['**/src/generated/**', '**/{test,dist}/**', 'tests/support/*.ts', 'tooling/{setup,vitest}/**'],
      },
      maxWorkers: Math.max(2, availableParallelism() - 1),
      sequence: { sequencer: LongestFirst },
      teardownTimeout: 20_000,
      silent: 'passed-only',
      projects: mode === 'engine' ? [tableOnRocksdb] : [ofLibrary, ...others],
    },
  };
});
