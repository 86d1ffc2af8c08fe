import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'rolldown';
import { applyMutant } from '../apply-mutant.mjs';
import { readCatalogue } from '../catalogue.mjs';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
const factories = { raft: 'raft', 'multi-paxos': 'multiPaxos', zab: 'zab' };

/**
 * A built-in core with other options, or with a mistake. `story` names the run that shows the mistake's harm.
 *
 * @typedef {{ id: string, area: string, options?: object, diff?: string, story?: string }} Variant
 */

/** @type {readonly Variant[]} */
export const correctCores = [
  { id: 'raft-without-pre-vote', area: 'raft', options: { preVote: false } },
  { id: 'raft-without-check-quorum', area: 'raft', options: { checkQuorum: false } },
];

/**
 * Reads the mistakes. An entry without a diff takes that of the catalogue's mutant with the same id.
 *
 * @returns {Variant[]}
 */
export function readWrongCores() {
  const catalogue = readCatalogue();
  return readCatalogue(fileURLToPath(new URL('mistakes', import.meta.url))).map(({ id, area, tests: story, diff }) => {
    const patch = diff || catalogue.find((mutant) => mutant.id === id)?.diff;
    if (patch === undefined) throw new Error(`${id} has no diff, and is not in the catalogue`);
    return { id, area, story, diff: patch };
  });
}

/**
 * Bundles a variant as a module of parts, and returns the module's path. The sources do not change.
 *
 * @param {Variant} variant
 */
export async function bundleCore(variant, folder = join(root, '.cache/wrong-cores')) {
  const { id, area, options = {}, diff } = variant;
  const patched = diff === undefined ? undefined : applyMutant(root, variant);
  if (patched?.problem !== undefined) throw new Error(`${id} is stale: ${patched.problem}`);
  mkdirSync(folder, { recursive: true });
  await build({
    input: join(root, 'packages', area, 'src/index.ts'),
    resolve: { conditionNames: ['@quorate/source', 'import', 'default'] },
    plugins: [{ name: 'mistake', load: (path) => (path === patched?.path ? patched.text : undefined) }],
    output: { file: join(folder, `${id}.core.mjs`) },
    logLevel: 'silent',
  });
  const path = join(folder, `${id}.mjs`);
  const core = `({ timers }) => create({ ...timers, ...${JSON.stringify(options)} })`;
  writeFileSync(path, `import { ${factories[area]} as create } from './${id}.core.mjs';\n\nexport default { core: ${core} };\n`);
  return path;
}

/**
 * Returns the core of a bundled module, with the timers that the stories assume.
 *
 * @returns {Promise<ConstructorParameters<typeof import("@quorate/conformance/core").Group>[0]["kind"]>}
 */
export async function loadCore(path) {
  const { default: parts } = await import(pathToFileURL(path).href);
  return parts.core({ timers: { electionTimeoutMs: 100, heartbeatMs: 10 } });
}
