// The CPU time of a simulated event, in all threads. With --baseline, another built checkout runs the same seeds in alternation.
// Usage: node apps/sim/bench/events.bench.mjs [--baseline CHECKOUT] [--workload kv] [--protocol raft] [--seeds 12] [--seconds 60]
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { main, measureRounds, protocols, readFlags, report } from '../../../tests/support/processes/bench/harness.mjs';
import { workloadNames } from '../dist/services.js';

const flags = readFlags(
  { baseline: '', workload: 'kv', protocol: 'raft', seeds: 12, seconds: 60, serve: '' },
  { choices: { workload: workloadNames, protocol: protocols } },
);

/** Each checkout runs in a process of its own, so that neither pays for the other's garbage. */
async function serve(checkout) {
  const load = (path) => import(pathToFileURL(join(checkout, 'apps/sim/dist', path)).href);
  const [{ planOf, protocolNamed, runSeed, serviceNamed }, { nodeCrc32: crc32 }] = [
    await load('index.js'),
    await load('node-crc32.js'),
  ];
  const [protocol, service] = [protocolNamed(flags.protocol), serviceNamed(flags.workload)];
  process.on('message', (seed) => {
    const before = process.cpuUsage();
    const result = runSeed({ protocol, service, crc32, plan: planOf(protocol, seed, flags.seconds, service) });
    const { user, system } = process.cpuUsage(before);
    if (result.violations.length > 0) throw new Error(`the seed ${JSON.stringify(seed)} has failed in ${checkout}`);
    process.send({ cpuUs: user + system, events: result.events, traceHash: result.traceHash });
  });
  process.send('ready');
}

async function answerOf(child) {
  const [answer] = await Promise.race([once(child, 'message'), child.exited]);
  if (answer === undefined) throw new Error('a simulator has exited');
  return answer;
}

async function start(checkout) {
  const child = fork(fileURLToPath(import.meta.url), [...process.argv.slice(2), '--serve', checkout]);
  child.exited = once(child, 'exit').then(() => []);
  await answerOf(child);
  return { child, pids: () => [child.pid], close: () => (child.kill(), child.exited) };
}

async function compareCheckouts(own) {
  const checkouts = {
    this: fileURLToPath(new URL('../../..', import.meta.url)),
    ...(flags.baseline && { baseline: flags.baseline }),
  };
  const systems = {};
  for (const [name, checkout] of Object.entries(checkouts)) systems[name] = await own(() => start(resolve(checkout)));
  const run = ({ child }, round) => (child.send(round < 0 ? flags.seeds - round : round + 1), answerOf(child));
  const samples = await measureRounds(systems, run, { rounds: flags.seeds, warmUpRounds: 2 });
  const totalsOf = (runs) => {
    const [cpuUs, events] = ['cpuUs', 'events'].map((field) => runs.reduce((sum, one) => sum + one[field], 0));
    return [{ events, 'CPU µs each': cpuUs / events }];
  };
  report(
    `${flags.protocol}, ${flags.workload}, seeds 1 to ${flags.seeds}`,
    Object.fromEntries(Object.entries(samples).map(([name, runs]) => [name, totalsOf(runs)])),
  );
  const same = samples.baseline?.filter(({ traceHash }, i) => traceHash === samples.this[i].traceHash);
  if (same !== undefined) console.log(`${same.length} seeds have the same trace in both checkouts.`);
}

await (flags.serve === '' ? main(compareCheckouts) : serve(flags.serve));
