import { expect, test } from 'vitest';
import { openGroupBackup } from '../../../../packages/groups/src/api/recovery-calls.ts';
import { takeSnapshot } from '../../../../packages/server/src/backup/node-backups.ts';
import { spaceBackup } from '../../../../packages/server/src/backup/space-backup.ts';
import type { Shards } from '../../../../packages/shards/src/start-shards.ts';
import type { ShardNode } from '../../../../packages/shards/src/index.ts';
import { TestCluster } from '../../../support/node-cluster.ts';
import { start } from '../../../support/shard-cluster.ts';

const [mib, bytesPerMs, roundTripMs] = [2 ** 20, 37_500, 150];
const allowedMs = (bytes: number): number => (1.5 * bytes) / bytesPerMs + 10 * roundTripMs;
const stateBytes = 24 * mib;
const placement = { regions: ['near'] };
const patient = { timeoutMs: 60_000 };

/** A state machine that does nothing. Each mebibyte of its snapshot is filled with its number. */
const blank = () => ({
  name: 'blank',
  version: 1,
  apply() {},
  query: () => new Uint8Array(mib / 4),
  snapshot() {
    let offset = 0;
    const next = (most: number) => {
      const chunk = new Uint8Array(Math.min(most, mib - (offset % mib), stateBytes - offset)).fill(offset / mib);
      offset += chunk.length;
      return chunk.length > 0 ? chunk : undefined;
    };
    return { next, close() {} };
  },
  restore: () => ({ write() {}, finish() {} }),
});

/** Three nodes with the group g, and the node `far`, which has no replica of it. */
async function setUp() {
  const near = { region: 'near' };
  const cluster = await TestCluster.start({
    nodes: { n1: near, n2: near, n3: near, far: { region: 'far' } },
    distancesMs: [0, 1, 2, 3].map((a) => [0, 1, 2, 3].map((b) => ((a === 3) === (b === 3) ? 0 : roundTripMs / 2))),
    machines: { blank },
    start: (given) => start({ ...given, records: { text: { apply: (_old: unknown, record: unknown) => ({ record }) } } }),
  });
  await cluster.run(cluster.node('n1').createGroup('g', { machine: 'blank', placement }));
  await cluster.run(cluster.node('far').group('g', { machine: 'blank' }).execute(new Uint8Array(1), patient));
  const timed = async (work: () => Promise<unknown>, rate = bytesPerMs): Promise<number> => {
    cluster.machines.throttle({ bytesPerMs: rate });
    const beganMs = cluster.nowMs;
    await cluster.run(work());
    return cluster.nowMs - beganMs;
  };
  const backUp = async (): Promise<void> => {
    let offset = 0;
    for await (const chunk of await openGroupBackup(cluster.get('far').context, 'g', patient)) {
      expect(chunk[0]).toBe(Math.floor(offset / mib));
      offset += chunk.length;
    }
    expect(offset).toBe(stateBytes);
  };
  return { cluster, timed, backUp };
}

test('the calls of a node without a replica fill a long link', async () => {
  const { cluster, timed } = await setUp();
  const group = cluster.node('far').group('g', { machine: 'blank' });
  const read = async () => {
    for (let i = 0; i < 8; i++) await group.read(new Uint8Array(1), patient);
  };
  expect(await timed(() => Promise.all(Array.from({ length: 32 }, read)))).toBeLessThan(allowedMs(64 * mib));
});

test("a group's snapshot fills a long link", async () => {
  const { cluster, timed } = await setUp();
  const group = cluster.get('n1').context.directory.named('g')!.id;
  for (const name of cluster.holders('g'))
    cluster
      .get(name)
      .context.replicas.of(group)!
      .replica!.hooks.snapshot(Infinity, () => {});
  await cluster.run(cluster.node('n1').setPlacement('g', {}));
  await cluster.advance(1000);
  cluster.node('n1').move('g', { from: 'n3', to: 'far' }).catch(expect.unreachable);
  const status = () => cluster.get('far').context.replicas.of(group)?.replica?.status();
  await timed(() => Promise.resolve());
  await cluster.until(() => status()?.snapshot.doing === 'pulling');
  const beganMs = cluster.nowMs;
  await cluster.until(() => status()?.counters.snapshotsReceived === 1);
  expect(cluster.nowMs - beganMs).toBeLessThan(allowedMs(stateBytes));
});

test("a group's backup fills a long link, and several share their node's allowance", async () => {
  const { cluster, timed, backUp } = await setUp();
  const { readAhead } = cluster.get('far').context;
  const { freeBytes } = readAhead;
  expect(await timed(backUp)).toBeLessThan(allowedMs(stateBytes));
  expect(await timed(() => Promise.all([backUp(), backUp(), backUp(), backUp()]))).toBeLessThan(allowedMs(4 * stateBytes));
  await cluster.advance(1000);
  expect(readAhead.freeBytes).toBe(freeBytes);
});

test('a scan and a backup of a space fill a long link, and the backup has the slices of a near one', async () => {
  const { cluster, timed } = await setUp();
  const nodeOf = (name: string) => cluster.get(name) as unknown as { node: ShardNode; shards: Shards };
  const space = await cluster.run(nodeOf('n1').node.createSpace('s', { records: 'text', placement }));
  const keys = Array.from({ length: 128 }, (_, i) => `k${1000 + i}`);
  await cluster.run(Promise.all(keys.map((key) => space.execute(key, 'x'.repeat(100_000), patient))));
  const distant = await cluster.run(nodeOf('far').node.openSpace('s', { records: 'text' }));
  const scan = async (limit: number) => {
    const found = [];
    for await (const { key } of distant.scan({ limit })) found.push(key);
    expect(found).toEqual(keys.slice(0, limit));
  };
  expect(await timed(() => scan(120))).toBeLessThan(allowedMs(12_000_000));
  const sizes: Record<string, number[]> = { n1: [], far: [] };
  const backUp = async (name: string) => {
    const images = await cluster.run(takeSnapshot(nodeOf(name).shards, patient));
    return timed(async () => {
      for await (const { length } of spaceBackup(images, { service: '', clusterId: '' })) sizes[name]!.push(length);
    });
  };
  await backUp('n1');
  expect(await backUp('far')).toBeLessThan(allowedMs(12_800_000));
  expect(Math.max(...sizes.far!)).toBe(Math.max(...sizes.n1!));
  expect(sizes.far!.length - sizes.n1!.length).toBeLessThan(8);
});
