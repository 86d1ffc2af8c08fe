// What a write of 256 bytes costs three processes with Raft and files, cold and warm. With --baseline, another built checkout is measured
// in interleaved rounds. `cold` is the first fifth of the warm-up, and each warm round has as many writes.
// Usage: node tests/support/processes/bench/write-path.bench.mjs [--parts member-1,member-64,member-1024,space,health,table]
//   [--baseline CHECKOUT] [--heap default|tuned] [--rounds 5] [--scale 1]
// --heap tuned lets this checkout's embedding programs call tuneHeap, and --scale multiplies all counts. The number in a part's name is
// its commands in flight. In the report, `this` is this checkout.
import { mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { compare, main, readFlags, scope } from './harness.mjs';
import { subjects } from './write-path/subjects.mjs';

const flags = readFlags(
  { parts: Object.keys(subjects), baseline: '', heap: 'default', rounds: 5, scale: 1 },
  { choices: { heap: ['default', 'tuned'] } },
);

const versions = {
  this: { checkout: fileURLToPath(new URL('../../../..', import.meta.url)), tunesHeap: flags.heap === 'tuned' },
  ...(flags.baseline !== '' && { baseline: { checkout: resolve(flags.baseline) } }),
};

async function measure({ members, write }, count, folder) {
  const read = () => Promise.all(members.map(({ process }) => json(connect(join(folder, `${process.pid}.sock`)))));
  const before = await read();
  const startMs = performance.now();
  await write(count);
  const seconds = (performance.now() - startMs) / 1000;
  const after = await read();
  const used = (name) => after.reduce((sum, counters, i) => sum + (counters[name] ?? Number.NaN) - before[i][name], 0);
  const syncs = used('inlineSyncs') + used('poolSyncs');
  return {
    'per second': count / seconds,
    'CPU µs each': used('cpuUs') / count,
    '% of the CPU outside the main threads': 100 * (1 - used('mainUs') / used('cpuUs')),
    'kB allocated each': used('allocatedBytes') / 1000 / count,
    'full collections': used('fullCollections'),
    'writes per sync': (count * members.length) / syncs,
    '% of the syncs in the thread pool': (100 * used('poolSyncs')) / syncs,
  };
}

async function run(own, name, folder) {
  const { open, warmUp } = subjects[name];
  const count = Math.ceil((flags.scale * warmUp) / 5);
  const probe = new URL(`write-path/probe.mjs?${new URLSearchParams({ folder }).toString()}`, import.meta.url);
  const clusters = {};
  for (const [label, version] of Object.entries(versions))
    clusters[label] = await open(own, { ...version, nodeFlags: [`--import=${probe.href}`] });
  const round = (cluster) => measure(cluster, count, folder);
  await compare(`${name}, cold`, clusters, round);
  await compare(`${name}, warm`, clusters, round, { rounds: flags.rounds, warmUpRounds: 4 });
}

await main(async (own) => {
  const { folder } = await own(async () => {
    const created = await mkdtemp(join(tmpdir(), 'quorate-probe-'));
    return { folder: created, close: () => rm(created, { recursive: true }) };
  });
  for (const name of flags.parts) await scope((ownPart) => run(ownPart, name, folder));
});
