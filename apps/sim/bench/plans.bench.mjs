// How many of the store's injected bugs the plans of kv and of kv-light find per CPU minute. The plans are those that seeds draw, not the
// ones made for each bug. The search for a bug ends when it is found, or with the seed that uses up --budget seconds of CPU time.
// Usage: node apps/sim/bench/plans.bench.mjs [--protocols raft,multi-paxos,zab] [--budget 5] [--seconds 20] [--first-seed 100000000] [--bugs A,B]
import { readFlags, refuse, report } from '../../../tests/support/processes/bench/harness.mjs';
import { planOf, protocolNamed, runSeed, serviceNamed } from '../dist/index.js';
import { injectedBugsFor } from '../dist/injected-bugs/catalogue.js';
import { nodeCrc32 as crc32 } from '../dist/node-crc32.js';

const flags = readFlags(
  {
    protocols: ['raft', 'multi-paxos', 'zab'],
    budget: 5,
    seconds: 20,
    'first-seed': 100_000_000,
    bugs: [],
  },
  { mayBeZero: ['first-seed'] },
);
const workloads = ['kv-light', 'kv'];

function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function search(protocol, bug, workload, firstSeed) {
  const start = cpuSeconds();
  let isFound = false;
  for (let seed = firstSeed; !isFound && cpuSeconds() - start < flags.budget; seed++) {
    const plan = planOf(protocol, seed, flags.seconds, serviceNamed(workload));
    isFound = runSeed({ protocol, service: bug.service, plan, plants: bug.plants(), crc32 }).violations.length > 0;
  }
  return { isFound, seconds: cpuSeconds() - start };
}

function totalsOf(searches) {
  const found = searches.filter(({ isFound }) => isFound).length;
  const minutes = searches.reduce((sum, { seconds }) => sum + seconds, 0) / 60;
  return { 'bugs tried': searches.length, 'bugs found': found, 'bugs found per CPU minute': found / minutes };
}

const bugsOf = (name) => injectedBugsFor(name, 'kv').filter((bug) => flags.bugs.length === 0 || flags.bugs.includes(bug.name));
const missing = flags.bugs.find((bug) => !flags.protocols.flatMap(bugsOf).some(({ name }) => name === bug));
if (missing !== undefined) refuse(`The store has no injected bug "${missing}" for these protocols.`);

let firstSeed = flags['first-seed'];
for (const name of flags.protocols) {
  const protocol = protocolNamed(name);
  // This seed is the warm-up.
  runSeed({ protocol, plan: planOf(protocol, 1, flags.seconds), crc32 });
  const searches = Object.fromEntries(workloads.map((workload) => [workload, []]));
  for (const [i, bug] of bugsOf(name).entries()) {
    // Each bug has seeds of its own, so that a few unusual plans do not decide the result.
    firstSeed += 1000;
    for (const workload of i % 2 === 0 ? workloads : workloads.toReversed())
      searches[workload].push(search(protocol, bug, workload, firstSeed));
  }
  report(name, Object.fromEntries(workloads.map((workload) => [workload, [totalsOf(searches[workload])]])));
}
