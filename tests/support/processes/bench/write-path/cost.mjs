// Measures what the calls of a subject cost in several versions, whose clusters take turns.
import { mkdtemp, rm } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { profileFlags } from './profile.mjs';
import { subjects } from './subjects.mjs';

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

/**
 * Starts a cluster of each version, and warms them up. Returns their figures while cold, the first cluster's process ids, and `round`,
 * which measures them warm. `scale` multiplies all counts.
 */
export async function warmClusters(own, name, versions, scale) {
  const { folder } = await own(async () => {
    const created = await mkdtemp(join(tmpdir(), 'quorate-probe-'));
    return { folder: created, close: () => rm(created, { recursive: true }) };
  });
  const { open, warmUp } = subjects[name];
  const count = Math.ceil((scale * warmUp) / warmUpSlices);
  const probe = new URL(`probe.mjs?${new URLSearchParams({ folder }).toString()}`, import.meta.url);
  const clusters = [];
  for (const version of versions) {
    const nodeFlags = [`--import=${probe.href}`, ...(version.isProfiled ? profileFlags : [])];
    clusters.push(await open(own, { ...version, nodeFlags, folder }));
  }
  const take = (slices) => measure(clusters, { slices, count, folder });
  const cold = await take(warmUpSlices / 5);
  await take((4 * warmUpSlices) / 5);
  return { cold, pids: clusters[0].members.map(({ process }) => process.pid), round: (slices = slicesPerRound) => take(slices) };
}
