// Explores the core of one package with the mutant in QUORATE_MUTANT, replays the failure, and prints both with the CPU time of the search.
// Arguments: the package and the kinds of faults.
import process from 'node:process';
import { registerHooks } from 'node:module';
import * as sourceHooks from '../vitest/source-hooks.mjs';

registerHooks(sourceHooks);
const load = (path) => import(new URL(`../../packages/${path}/index.ts`, import.meta.url).href);
const [area, ...faults] = process.argv.slice(2);
const { exploreCore, replayFaults } = await load('conformance/src/core');
const { raft, multiPaxos, zab } = await load(`${area}/src`);
const kind = (raft ?? multiPaxos ?? zab)({ electionTimeoutMs: 300, heartbeatMs: 100 });

const before = process.cpuUsage();
const found = failureOf(() => exploreCore(kind, { faults, depth: 2 }));
const { user, system } = process.cpuUsage(before);
const replayed = found && failureOf(() => replayFaults(kind, found.split('"')[1]));
process.stdout.write(JSON.stringify({ found, replayed, cpuSeconds: (user + system) / 1e6 }));

function failureOf(run) {
  try {
    run();
    return '';
  } catch (error) {
    return error.message;
  }
}
