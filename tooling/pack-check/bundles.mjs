import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { embedded, partsModule, service } from './bundle-programs.mjs';
import { runChild } from './child.mjs';
import { writeJson } from './public-packages.mjs';

/** It is installed here, because in the workspace it would become a peer of Vite in every package that has tests. */
const esbuild = 'esbuild@0.28.2';
const limitMs = 120_000;
const briefly =
  '--loops=closed --members=1 --repeats=1 --seconds=1 --warm-up=1 --failover-trials=0 --detector-seconds=0 --load-steps=0';

/**
 * Uses one module of parts in the bench, in a program that esbuild has bundled, and in the key-value store. `directory` has the consumers.
 *
 * @param {{ stage: string, directory: string }} setup
 * @returns {Promise<{ title: string, problem?: string | undefined }[]>}
 */
export async function tryBundles({ stage, directory }) {
  const project = join(directory, 'esm');
  const tools = join(directory, '..', 'esbuild');
  mkdirSync(tools);
  writeJson(join(tools, 'package.json'), { private: true });
  const install = ['install', '--no-audit', '--no-fund', '--prefer-offline', '--ignore-scripts', esbuild];
  const { problem } = await runChild('npm', install, { cwd: tools, limitMs });
  if (problem !== undefined) return [{ title: `installs ${esbuild}`, problem }];
  const bench = "import mixed from './parts.mjs';\nexport default { systems: { mixed }, workloads: { put: 'put' } };\n";
  for (const [name, text] of Object.entries({ parts: partsModule, embedded, service, bench }))
    writeFileSync(join(project, `${name}.mjs`), text);

  const { freePorts } = await import(pathToFileURL(join(stage, 'apps/bench/dist/systems/processes/free-ports.js')).href);
  const node = async (cwd, ...args) => (await runChild(process.execPath, args, { cwd, limitMs })).problem;
  const withPorts = async (cwd, ...args) => node(cwd, ...args, ...(await freePorts(2)).map(String));
  const measure = ['node_modules/@quorate/bench/bin/quorate-bench.mjs', 'compare', '--config=bench.mjs', ...briefly.split(' ')];
  const results = [
    { title: 'a module of parts is benchmarked', problem: await node(project, ...measure) },
    { title: 'it runs in quorate-kv', problem: await withPorts(project, 'service.mjs') },
  ];
  for (const flags of [[], ['--format=esm'], ['--external:zeromq'], ['--format=esm', '--external:zeromq']]) {
    const file = flags.includes('--format=esm') ? 'main.mjs' : 'main.cjs';
    const zeromq = flags.includes('--external:zeromq') ? 'runs' : 'refused';
    // No package can be found from this folder.
    const cwd = join(directory, '..', `bundle-${results.length}`);
    mkdirSync(join(cwd, 'node_modules'), { recursive: true });
    if (zeromq === 'runs')
      symlinkSync(
        realpathSync(join(stage, 'packages/transport-zeromq/node_modules/zeromq')),
        join(cwd, 'node_modules', 'zeromq'),
        'junction',
      );
    const all = ['--bundle', '--platform=node', ...flags];
    const built = await node(
      project,
      join(tools, 'node_modules/esbuild/bin/esbuild'),
      'embedded.mjs',
      ...all,
      `--outfile=${join(cwd, file)}`,
    );
    results.push({
      title: `it is embedded with esbuild ${all.join(' ')}`,
      problem: built ?? (await withPorts(cwd, file, zeromq)),
    });
  }
  return results;
}
