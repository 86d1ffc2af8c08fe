// What a call with 256 bytes costs three processes with Raft and files, cold and warm. `cold` is the first fifth of the warm-up. With
// --baseline, this checkout and another built one take turns in slices of about 0.1 s, so that the machine's noise affects both alike.
// Usage: node tests/support/processes/bench/write-path.bench.mjs [--baseline CHECKOUT] [--rounds 20] [--scale 1] [--sync-delay 2ms]
//   [--parts member-1,member-64,member-1024,records-1,records-16,records-1024,space,put,put-1000,get,health,table]
//   [--heap default|tuned] [--state commands|mutations] [--profile FOLDER]
// The number in a part's name is its commands in flight; put and get use gRPC, and put-1000 has 100 connections to all members.
// --scale multiplies all counts.
// Three flags apply to this checkout only: --heap tuned lets the embedding programs call tuneHeap, --state mutations changes the records
// with mutations, and --profile records the warm rounds with perf, into FOLDER/PART.data.
// In the report, `this` is this checkout. Parentheses hold 95 % intervals, or ranges with fewer than six rounds.
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { delaySyncs, intervals, main, readFlags, refuse, report, scope } from './harness.mjs';
import { warmClusters } from './write-path/cost.mjs';
import { canProfile, profile } from './write-path/profile.mjs';
import { subjects } from './write-path/subjects.mjs';

const flags = readFlags(
  {
    parts: Object.keys(subjects),
    baseline: '',
    heap: 'default',
    state: 'commands',
    rounds: 20,
    scale: 1,
    profile: '',
    'sync-delay': '0ms',
  },
  { choices: { heap: ['default', 'tuned'], state: ['commands', 'mutations'] } },
);
const isProfiled = flags.profile !== '';
if (isProfiled && flags.baseline !== '') refuse('--profile slows this checkout, so leave out --baseline.');
if (isProfiled && !canProfile()) refuse("--profile needs Linux's perf, which Debian has in the package linux-perf.");
if (flags.baseline !== '' && !existsSync(join(flags.baseline, 'packages/server/dist/index.js')))
  refuse(`--baseline ${flags.baseline} is not a built checkout. Clone the repository there, and run "npm run build" in it.`);

const versions = {
  this: {
    checkout: fileURLToPath(new URL('../../../..', import.meta.url)),
    tunesHeap: flags.heap === 'tuned',
    stateStyle: flags.state,
    isProfiled,
  },
  ...(flags.baseline !== '' && { baseline: { checkout: resolve(flags.baseline) } }),
};

async function run(own, name) {
  const { cold, pids, round } = await warmClusters(own, name, Object.values(versions), flags.scale);
  const print = (title, rounds) =>
    report(title, Object.fromEntries(Object.keys(versions).map((label, i) => [label, rounds.map((one) => one[i])])), intervals);
  print(`${name}, cold`, [cold]);
  const warm = async () => {
    const rounds = [];
    while (rounds.length < flags.rounds) rounds.push(await round());
    print(`${name}, warm`, rounds);
  };
  if (!isProfiled) return warm();
  await mkdir(flags.profile, { recursive: true });
  return profile(`${name}, warm`, { pids, file: join(flags.profile, `${name}.data`) }, warm);
}

await delaySyncs(flags['sync-delay']);
await main(async () => {
  for (const name of flags.parts) await scope((own) => run(own, name));
});
