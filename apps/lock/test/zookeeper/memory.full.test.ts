import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { connectZooKeeper } from '../../src/index.ts';
import { errorCodes } from '../../src/jute/codes.ts';
import { freePorts, startMember } from '../fixtures/lock-cluster.ts';

const many = (count, make) => Array.from({ length: count }, (_, i) => make(i));
const poll = { interval: 50, timeout: 60_000 };
const smallHeapMib = 64;

/** Three members, of which the last has a small heap. */
async function unevenCluster() {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-lock-'));
  const ports = await freePorts(9);
  const peers = many(3, (i) => `tcp://127.0.0.1:${ports[3 + i]}`);
  const flagsOf = (i) => [
    `--name=n${i + 1}`,
    `--data-dir=${join(directory, String(i))}`,
    `--listen-client-urls=zk://127.0.0.1:${ports[i]}`,
    `--listen-peer-urls=${peers[i]}`,
    `--listen-api-urls=http://127.0.0.1:${ports[6 + i]}`,
    `--initial-cluster=${peers.map((url, n) => `n${n + 1}=${url}`).join(',')}`,
    '--election-timeout=3000',
  ];
  const members = [];
  const metric = async (i, name) => {
    const text = await (await fetch(`http://127.0.0.1:${ports[6 + i]}/metrics`)).text();
    return Number(new RegExp(`^quorate_lock_${name} (.*)$`, 'mu').exec(text)?.[1]);
  };
  const start = (i) => (members[i] = startMember(flagsOf(i), i === 2 ? [`--max-old-space-size=${smallHeapMib}`] : []));
  const kill = (i) => (members[i].kill('SIGKILL'), members[i].ended);
  const ready = (i) => expect.poll(async () => (await fetch(`http://127.0.0.1:${ports[6 + i]}/readyz`)).status, poll).toBe(200);
  onTestFinished(async () => {
    await Promise.all(many(3, kill));
    rmSync(directory, { recursive: true, force: true });
  });
  many(3, start);
  await Promise.all(many(3, ready));
  return { ports, members, metric, start, kill, ready };
}

test('a cluster stores no more than its smallest member can hold, even while that is down, and a full member can delete', async () => {
  const { ports, members, metric, start, kill, ready } = await unevenCluster();
  const limit = (smallHeapMib / 2) * 2 ** 20;
  const link = await connectZooKeeper({ port: ports[0], timeoutMs: 40_000 });
  const batch = (round, op) => ({
    op: 'multi',
    operations: many(1500, (i) => ({ op, path: `/n${round}-${i}`, data: new Uint8Array(40) })),
  });
  await Promise.all([0, 1].map((round) => link.call(batch(round, 'create'))));
  await expect.poll(() => metric(0, 'memory_limit_bytes'), poll).toBe(limit);
  await kill(2);
  await Promise.all(many(50, (round) => link.call(batch(round + 2, 'create'))));
  expect((await link.call({ op: 'create', path: '/large', data: new Uint8Array(1_000_000) })).error).toBe(
    errorCodes.quotaExceeded,
  );
  const used = await metric(0, 'memory_used_bytes');
  expect([used <= limit, used > 0.95 * limit]).toEqual([true, true]);
  start(2);
  await ready(2);
  await expect.poll(() => metric(2, 'memory_used_bytes'), poll).toBe(used);
  expect(members[2].words()).toMatch(new RegExp(`memory limits.*stateBytes\\W+${limit}`, 'u'));
  const other = await connectZooKeeper({ port: ports[2], timeoutMs: 40_000 });
  await Promise.all([0, 1].map((round) => other.call(batch(round, 'delete'))));
  expect((await other.call({ op: 'create', path: '/large', data: new Uint8Array(1_000_000) })).error).toBe(errorCodes.ok);
  await Promise.all([link.close(), other.close()]);
}, 120_000);
