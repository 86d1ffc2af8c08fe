// What a call with 256 bytes costs three processes with Raft and files, cold and warm. `cold` is the first fifth of the warm-up. With
// --baseline, this checkout and another built one take turns in slices of about 0.1 s, so that the machine's noise affects both alike.
// Usage: node tests/support/processes/bench/write-path.bench.mjs [--parts member-1,member-64,member-1024,space,put,get,health,table]
//   [--baseline CHECKOUT] [--heap default|tuned] [--rounds 20] [--scale 1] [--profile FOLDER]
// --heap tuned lets this checkout's embedding programs call tuneHeap, and --scale multiplies all counts. --profile records the warm rounds
// of this checkout with perf, into FOLDER/PART.data. The number in a part's name is its commands in flight; put and get use gRPC.
// In the report, `this` is this checkout. Parentheses hold 95 % intervals, or ranges with fewer than six rounds.
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { intervals, main, readFlags, refuse, report, scope } from './harness.mjs';
import { canProfile, profile, profileFlags } from './write-path/profile.mjs';
import { subjects } from './write-path/subjects.mjs';

const flags = readFlags(
  { parts: Object.keys(subjects), baseline: '', heap: 'default', rounds: 20, scale: 1, profile: '' },
  { choices: { heap: ['default', 'tuned'] } },
);
const isProfiled = flags.profile !== '';
if (isProfiled && flags.baseline !== '') refuse('--profile slows this checkout, so leave out --baseline.');
if (isProfiled && !canProfile()) refuse("--profile needs Linux's perf, which Debian has in the package linux-perf.");
if (flags.baseline !== '' && !existsSync(join(flags.baseline, 'packages/server/dist/index.js')))
  refuse(`--baseline ${flags.baseline} is not a built checkout. Clone the repository there, and run "npm run build" in it.`);

const versions = {
  this: { checkout: fileURLToPath(new URL('../../../..', import.meta.url)), tunesHeap: flags.heap === 'tuned', isProfiled },
  ...(flags.baseline !== '' && { baseline: { checkout: resolve(flags.baseline) } }),
};

/** A round sums several slices, so that rare costs such as collections count. */
const slicesPerRound = 8;
const warmUpSlices = 80;

/** Lets the clusters take turns for `slices` slices of `count` calls, and returns the figures of each cluster. */
async function measure(clusters, { slices, count, folder }) {
  const read = ({ members }) => Promise.all(members.map(({ process }) => json(connect(join(folder, `${process.pid}.sock`)))));
  const before = await Promise.all(clusters.map(read));
  const sides = clusters.map(({ call }) => ({ call, seconds: 0 }));
  for (let slice = 0; slice < slices; slice++)
    for (const side of slice % 2 === 0 ? sides : sides.toReversed()) {
      const startMs = performance.now();
      await side.call(count);
      side.seconds += (performance.now() - startMs) / 1000;
    }
  const after = await Promise.all(clusters.map(read));
  return sides.map(({ seconds }, i) => figuresOf(before[i], after[i], slices * count, seconds));
}

function figuresOf(before, after, count, seconds) {
  const used = (name) => after.reduce((sum, counters, i) => sum + (counters[name] ?? Number.NaN) - before[i][name], 0);
  const syncs = used('inlineSyncs') + used('poolSyncs');
  const cpuUs = used('user') + used('system');
  return {
    'per second': count / seconds,
    'CPU µs each': cpuUs / count,
    'user µs each': used('user') / count,
    'system µs each': used('system') / count,
    '% of the CPU outside the main threads': 100 * (1 - used('mainUs') / cpuUs),
    'kB allocated each': used('allocatedBytes') / 1000 / count,
    'full collections': used('fullCollections'),
    'syncs each': syncs / count,
    '% of the syncs on other threads': (100 * used('poolSyncs')) / Math.max(syncs, 1),
  };
}

async function run(own, name, folder) {
  const { open, warmUp } = subjects[name];
  const count = Math.ceil((flags.scale * warmUp) / warmUpSlices);
  const probe = new URL(`write-path/probe.mjs?${new URLSearchParams({ folder }).toString()}`, import.meta.url);
  const nodeFlags = [`--import=${probe.href}`, ...(isProfiled ? profileFlags : [])];
  const clusters = [];
  for (const version of Object.values(versions)) clusters.push(await open(own, { ...version, nodeFlags, folder }));
  const take = (slices) => measure(clusters, { slices, count, folder });
  const print = (title, rounds) =>
    report(
      title,
      Object.fromEntries(Object.keys(versions).map((label, i) => [label, rounds.map((round) => round[i])])),
      intervals,
    );
  print(`${name}, cold`, [await take(warmUpSlices / 5)]);
  await take((4 * warmUpSlices) / 5);
  const warm = async () => {
    const rounds = [];
    while (rounds.length < flags.rounds) rounds.push(await take(slicesPerRound));
    print(`${name}, warm`, rounds);
  };
  if (!isProfiled) return warm();
  await mkdir(flags.profile, { recursive: true });
  const pids = clusters[0].members.map(({ process }) => process.pid);
  return profile(`${name}, warm`, { pids, file: join(flags.profile, `${name}.data`) }, warm);
}

await main(async (own) => {
  const { folder } = await own(async () => {
    const created = await mkdtemp(join(tmpdir(), 'quorate-probe-'));
    return { folder: created, close: () => rm(created, { recursive: true }) };
  });
  for (const name of flags.parts) await scope((ownPart) => run(ownPart, name, folder));
});
