import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareSimulated } from '@quorate/bench';
import { formatLink, parseLink } from '@quorate/playground';
import { planOf, protocolNamed } from '@quorate/sim';

/** The arguments of quorate-bench for each result. Add a study whose format is new or has changed; its figures need not mean anything. */
const benchResults = {
  'result.json': 'calibrate --quick --directory .',
  'calls.json':
    'compare --config ../calls.config.mjs --protocols zab --repeats 1 --seconds 1 --warm-up 1 --load-steps 0 --failover-trials 0 ' +
    '--fault-seeds 0 --detector-seconds 0 --hang-timeout 100 --directory .',
  'load.json':
    'compare --simulated --config ../load.config.mjs --protocols raft,zab --failover-trials 1 --load-steps 1 --bandwidth 1 --hang-timeout 100',
};

/** Add a link for each new setting, fault or lesson of the playground. */
const links = [
  'members=4&seconds=4&seed=987654321&faults=1000:kill:leader,1200:restart&at=2400.5',
  'members=3&seconds=4&faults=1000:limit-cpu:leader,1200:delay-packets:n2,1400:heal',
  'lesson=election',
];

/** Writes the files that users keep from the tools: a plan of the simulator, links of the playground, and results of the bench. */
export function recordToolFiles(folder) {
  mkdirSync(folder);
  const save = (name, value) => writeFileSync(join(folder, name), `${JSON.stringify(value)}\n`);
  const plan = planOf(protocolNamed('raft'), 17, 2);
  save('plan.json', { protocol: 'raft', workload: 'kv', commit: '', invariant: '', text: '', plan });
  save('links.json', links.map(withMeaning));
  save('simulated.json', simulatedComparison());
  for (const [name, line] of Object.entries(benchResults)) {
    // A result has its command line, which must not name a folder of this machine.
    execFileSync('quorate-bench', [...line.split(' '), '--json', name], { stdio: 'pipe' });
    copyFileSync(name, join(folder, name));
  }
}

function withMeaning(text) {
  const link = parseLink(text);
  assert.equal(link.problem, undefined);
  // A lesson may be rewritten, because only its name is in the link.
  return [`#${formatLink(link)}`, link.lesson === undefined ? link : { lesson: { name: link.lesson.name } }];
}

function simulatedComparison() {
  const steps = compareSimulated({ version: '', seed: 1, sizes: [3], failoverTrials: 1 });
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}
