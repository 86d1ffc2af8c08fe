// Times each everyday feature beside the original, through its stock client: the store beside etcd, the lock service beside ZooKeeper, and
// the lock service's HTTP client beside etcd's mutex. The calls of an embedded member have no original. It needs Linux and Go, and installs
// etcd and ZooKeeper as the interop tests do.
// Usage: node tests/support/processes/bench/features.bench.mjs [--parts store,zookeeper,http-lock,embedded] [--starts 3] [--only REGEXP]
//   [--scale 10]   multiplies the stored keys, znodes and records
//   [--baseline CHECKOUT,…]   other built checkouts, which take turns with this one and the original
//   [--original no] [--protocol raft] [--sync-delay 2ms] [--profile FOLDER]
// Each start has new clusters, so a figure includes compilation in V8 and the JVM. --profile records this checkout with perf, into
// FOLDER/FEATURE.data. The tables are in Markdown.
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parts } from './features/parts.mjs';
import { printTable } from './features/table.mjs';
import { takeTurns } from './features/turns.mjs';
import { delaySyncs, main, protocols, readFlags, refuse, scope } from './harness.mjs';
import { canProfile, profileFlags } from './write-path/profile.mjs';

const flags = readFlags(
  {
    parts: Object.keys(parts),
    starts: 3,
    only: '',
    scale: 1,
    baseline: [],
    original: 'yes',
    protocol: 'raft',
    'sync-delay': '0ms',
    profile: '',
  },
  { choices: { protocol: protocols, original: ['yes', 'no'] } },
);
const { scale, protocol } = flags;
const isProfiled = flags.profile !== '';
const only = patternOf(flags.only);
if (!Number.isInteger(scale)) refuse(`--scale takes a whole number, not ${scale}.`);
if (process.platform !== 'linux') refuse("The members' CPU time can be read only on Linux.");
if (isProfiled && !canProfile()) refuse("--profile needs Linux's perf, which Debian has in the package linux-perf.");
for (const checkout of flags.baseline)
  if (!existsSync(join(checkout, 'packages/server/dist/index.js')))
    refuse(`--baseline ${checkout} is not a built checkout. Clone the repository there, and run "npm run build" in it.`);
await delaySyncs(flags['sync-delay']);
const folder = resolve(flags.profile);
if (isProfiled) await mkdir(folder, { recursive: true });

function patternOf(text) {
  try {
    return new RegExp(text, 'u');
  } catch (error) {
    return refuse(`--only takes a regular expression. ${error.message}`);
  }
}

async function openSides(own, { openQuorate, original }) {
  const checkout = fileURLToPath(new URL('../../../..', import.meta.url));
  const version = { checkout, protocol, isProfiled, folder, nodeFlags: isProfiled ? profileFlags : [] };
  const sides = [
    { name: 'Quorate', profileFolder: isProfiled ? folder : undefined, ...(await openQuorate(own, version, scale)) },
  ];
  for (const other of flags.baseline.map((path) => resolve(path)))
    sides.push({ name: basename(other), ...(await openQuorate(own, { checkout: other, protocol, nodeFlags: [] }, scale)) });
  if (original !== undefined && flags.original === 'yes')
    sides.push({ name: original.name, ...(await original.open(own, scale)) });
  return sides;
}

await main(async () => {
  for (const name of flags.parts) {
    const samples = [];
    for (let start = 0; start < flags.starts; start++)
      samples.push(...(await scope(async (own) => takeTurns(await openSides(own, parts[name]), { only, start }))));
    printTable(name, samples);
  }
});
