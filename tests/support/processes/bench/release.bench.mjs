// Compares this checkout with a release: the CPU time of an embedded member's command and of the store's put, and the pause in a
// failover. The two take turns.
// Usage: node tests/support/processes/bench/release.bench.mjs --release COMMIT|CHECKOUT [--starts 6] [--trials 20] [--scale 1]
//   [--parts member-1,member-64,member-1024,put-1000,member-killed,member-frozen,groups-killed] [--sync-delay 2ms]
// A commit is built in a temporary folder. The number in a part's name is its commands in flight, and --scale multiplies all counts.
// In put-1000, the callers share 100 gRPC connections to all members of the store.
// Each start and each trial has new clusters, so the 95 % intervals in parentheses cover the differences between equal clusters.
// With fewer than six starts or trials, the parentheses hold ranges. The CPU parts also report each side's worst start.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { delaySyncs, intervals, main, measureRounds, readFlags, refuse, report, scope } from './harness.mjs';
import { warmClusters } from './write-path/cost.mjs';
import { failoverMs, failovers } from './write-path/failover.mjs';

const flags = readFlags({
  release: '',
  parts: ['member-1', 'member-64', 'member-1024', 'put-1000', ...Object.keys(failovers)],
  starts: 6,
  trials: 20,
  scale: 1,
  'sync-delay': '0ms',
});
const root = fileURLToPath(new URL('../../../..', import.meta.url));
const slicesPerStart = 80;

if (flags.release === '') refuse('--release must name the commit or the built checkout to compare with.');
const isCheckout = existsSync(join(flags.release, 'packages/server/dist/index.js'));
const found = spawnSync('git', ['rev-parse', '--verify', '--quiet', `${flags.release}^{commit}`], {
  cwd: root,
  encoding: 'utf8',
});
if (!isCheckout && found.status !== 0) refuse(`--release ${flags.release} is neither a commit nor a built checkout.`);

async function build(own, commit) {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-release-'));
  await own(async () => ({ close: () => rm(folder, { recursive: true }) }));
  execFileSync('git', ['clone', '--quiet', '--shared', '--no-checkout', root, folder]);
  execFileSync('git', ['checkout', '--quiet', commit], { cwd: folder });
  execFileSync(process.execPath, ['tooling/setup/build.mjs'], { cwd: folder, stdio: ['ignore', 2, 2] });
  return folder;
}

async function costs(name, checkouts) {
  const samples = { this: [], release: [] };
  for (let start = 0; start < flags.starts; start++) {
    // The cluster that starts first may be favoured, so the order alternates.
    const labels = start % 2 === 0 ? ['this', 'release'] : ['release', 'this'];
    const versions = labels.map((label) => ({ checkout: checkouts[label] }));
    const figures = await scope(async (own) => (await warmClusters(own, name, versions, flags.scale)).round(slicesPerStart));
    for (const [i, label] of labels.entries())
      samples[label].push({ 'CPU µs each': figures[i]['CPU µs each'], 'per second': figures[i]['per second'] });
  }
  report(name, samples, intervals);
  // A median hides the starts that are much worse than the others, for example because they have many full collections.
  report(`${name}, worst start`, { this: [worstOf(samples.this)], release: [worstOf(samples.release)] });
}

function worstOf(starts) {
  const all = (figure) => starts.map((start) => start[figure]);
  return { 'CPU µs each': Math.max(...all('CPU µs each')), 'per second': Math.min(...all('per second')) };
}

async function pauses(name, checkouts) {
  const trial = async (checkout) => ({ 'pause in ms': await scope((own) => failoverMs(own, name, checkout, flags.scale)) });
  report(name, await measureRounds(checkouts, trial, { rounds: flags.trials }), intervals);
}

await delaySyncs(flags['sync-delay']);
await main(async (own) => {
  const checkouts = { this: root, release: isCheckout ? resolve(flags.release) : await build(own, found.stdout.trim()) };
  for (const name of flags.parts) await (name in failovers ? pauses : costs)(name, checkouts);
});
