import { readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { nodeHost } from '@quorate/host/node';
import { failure } from '@quorate/interface';
import { raft } from '@quorate/raft';
import { salvageSpaces } from '@quorate/server';
import type { RecordEngine } from '@quorate/shards';
import { memorySharedStorage } from '@quorate/storage-memory';
import { expect, test } from 'vitest';
import { rocksdb } from '../src/index.ts';
import { flipBits } from './bit-flips.ts';
import { child } from './child.ts';
import { moveToRocksdb } from './cluster.ts';
import { membersOf, metric, open, records, round, textOf, textsOf, timing, write } from './nodes.ts';
import { filesIn, flip, scratch } from './scratch.ts';

const slow = { timeout: 120_000 };

async function stoppedNode(): Promise<{ directory: string; members: Record<string, string> }> {
  const [directory, members] = [scratch(), await membersOf('n1')];
  await using node = await open(directory, members);
  await write(node, round(0));
  return { directory, members };
}

test('a cluster moves to RocksDB node by node, with keys of 16 KiB', slow, () => moveToRocksdb(() => raft(timing) as never));

test('a killed node has applied each acknowledged transaction once', slow, async () => {
  const [directory, members] = [scratch(), await membersOf('n1')];
  const { lines, kill } = child('counting-node', [directory, ...Object.values(members)]);
  let acknowledged = 0;
  for await (const line of lines) if ((acknowledged = Number(line)) === 45) void kill();
  await kill();
  await using node = await open(directory, members);
  const counts = await node.openSpace('counts', { records: 'counter' });
  const keys = ['total', ...Array.from({ length: 16 }, (_, i) => `part${i}`)];
  const [total = 0, ...parts] = (
    await node.transact(
      keys.map((key) => counts.key(key)),
      { timeoutMs: 60_000 },
    )
  ).map(({ record }) => record ?? 0);
  expect(acknowledged).toBeGreaterThanOrEqual(45);
  expect([acknowledged, acknowledged + 1]).toContain(total);
  expect(parts.reduce((sum, part) => sum + part)).toBe(total);
  expect(metric(node, 'engine_reads_total')).toBeGreaterThan(0);
});

test('a node refuses to open without its engine or its database, or with that of another, and loses nothing', slow, async () => {
  const { directory, members } = await stoppedNode();
  const [engine, away] = [join(directory, 'engine'), scratch()];
  await expect(open(directory, members, { engine: undefined })).rejects.toThrow(/^E_ENGINE: .*engine: rocksdb\(\)/u);
  renameSync(engine, away);
  await expect(open(directory, members)).rejects.toThrow(/^E_DATA_OLD: .*does not exist/u);
  const moved = { engine: rocksdb({ directory: away }) };
  await expect(open(scratch(), members, moved)).rejects.toThrow(/^E_MEMBER_ID: .*database of another node/u);
  await using node = await open(directory, members, moved);
  await expect(open(directory, await membersOf('n1'), moved)).rejects.toThrow(/^E_DATA_LOCKED/u);
  expect(await textsOf(node)).toEqual(round(0));
});

test('a storage without a directory needs one for the engine, and an explicit quota applies', slow, async () => {
  const members = await membersOf('n1');
  const inMemory = () => ({ directory: undefined, storage: memorySharedStorage({ host: nodeHost() }) });
  await expect(open('', members, inMemory())).rejects.toThrow(/^E_USAGE: .*rocksdb\(\{ directory \}\)/u);
  await using node = await open('', members, { ...inMemory(), engine: rocksdb({ directory: scratch() }), quotaBytes: 1000 });
  await write(node, round(0, 2));
  await expect.poll(() => metric(node, 'is_full'), slow).toBe(1);
  await expect(write(node, round(2, 2))).rejects.toThrow(/^E_QUOTA/u);
  expect(metric(node, 'quota_bytes')).toBe(1000);
});

test('a failed commit stops the whole node', slow, async () => {
  const [engine, failures]: [RecordEngine, unknown[]] = [rocksdb(), []];
  const damage = failure('E_DATA_DAMAGED', 'a block is corrupt.', 65);
  let fail = (): void => undefined;
  const watched: RecordEngine['open'] = (request) => {
    fail = () => request.onFailure(damage);
    return engine.open(request);
  };
  const directory = scratch();
  const options = {
    engine: { ...engine, open: watched },
    selfRepair: true,
    onFailure: (failed: unknown) => failures.push(failed),
  };
  const members = await membersOf('n1');
  const node = await open(directory, members, options);
  fail();
  await expect.poll(() => failures, slow).toEqual([damage]);
  await node.close();
  await expect(open(directory, members, options)).rejects.toThrow(
    /^E_DATA_DAMAGED: a block is corrupt\. Self-repair is not possible/u,
  );
});

test('a salvage reads the database, and changes nothing', slow, async () => {
  const { directory, members } = await stoppedNode();
  const [backup, options] = [join(scratch(), 'backup'), { directories: [directory], records }];
  const contents = () => filesIn(join(directory, 'engine')).map((path) => [path, readFileSync(path, 'base64')]);
  const before = contents();
  await expect(salvageSpaces(backup, options)).rejects.toThrow(/^E_ENGINE/u);
  expect(await salvageSpaces(backup, { ...options, engine: rocksdb() })).toMatchObject({ lost: [], warnings: [] });
  expect(contents()).toEqual(before);
  await using node = await open(scratch(), members);
  await node.restoreSpaces(backup);
  expect(await textsOf(node)).toEqual(round(0));
});

test('a flipped bit stops the replica, or the start where RocksDB drops synced batches in silence', slow, async () => {
  expect(await flipBits([/\.log$/u, /\.blob$/u], () => 0.3)).toEqual(['E_DATA_OLD at the start', 'E_DATA_DAMAGED']);
});

test('dropping a space gives its disk space back', slow, async () => {
  await using node = await open(scratch(), await membersOf('n1'));
  await write(
    node,
    Array.from({ length: 100 }, (_, i) => [`k${i}`, textOf(String(i), 200_000)]),
  );
  await expect.poll(() => metric(node, 'engine_disk_bytes'), slow).toBeGreaterThan(8_000_000);
  await node.dropSpace('texts');
  await expect.poll(() => metric(node, 'engine_disk_bytes'), { timeout: 60_000 }).toBeLessThan(4_200_000);
});

test.each([false, true])('a corrupt block is damage of the whole node, with selfRepair %s', slow, async (selfRepair) => {
  const { directory, members } = await stoppedNode();
  for (const blob of filesIn(join(directory, 'engine'), /\.blob$/u)) flip(blob, (bits) => bits / 2);
  const [logged, failed]: [string[], string[]] = [[], []];
  const onEvent = ({ text = '' }) => logged.push(text);
  const node = await open(directory, members, { selfRepair, onEvent, onFailure: ({ code = '' }) => failed.push(code) });
  await expect(textsOf(node, { timeoutMs: 1500 })).rejects.toThrow(/^E_/u);
  await expect.poll(() => failed.length + logged.filter((text) => text.endsWith('Replace the node.')).length, slow).toBe(1);
  expect([failed, metric(node, 'damage_found_total')]).toEqual(selfRepair ? [['E_DATA_DAMAGED'], 0] : [[], 1]);
  await Promise.allSettled([node.close()]);
});

test.each([
  ['its whole directory keeps its groups for a local backup', '', []],
  ['only its database ends', 'engine', ['E_DATA_DAMAGED']],
])('a node that loses %s', slow, async (_, part, expected) => {
  const [directory, failures, timers] = [join(scratch(), 'data'), [] as string[], [] as (() => void)[]];
  const real = nodeHost();
  // The test decides when the wait for the storage's verdict is over.
  let isFailing = false;
  const at: typeof real.at = (ms, run) => (isFailing ? (timers.push(run), { cancel() {} }) : real.at(ms, run));
  const engine = rocksdb();
  const watched: RecordEngine = {
    ...engine,
    // The node must not withdraw before the database has failed.
    open: (request) =>
      Object.assign(
        engine.open({ ...request, onFailure: (failed) => ((isFailing = true), request.onFailure(failed), (isFailing = false)) }),
        { watchedFile: undefined },
      ),
  };
  const counter = { name: 'counter', initial: { total: 0 }, apply: (state: { total: number }) => ++state.total };
  let hasWithdrawn = false;
  const node = await open(directory, await membersOf('n1'), {
    engine: watched,
    host: { ...real, at },
    machines: { counter },
    onEvent: ({ text = '' }) => (hasWithdrawn ||= text.includes('E_DISK_STALLED')),
    onFailure: ({ code }: { code: string }) => failures.push(code),
  });
  await (await node.createGroup('counter', { machine: 'counter' })).execute(1 as never);
  const space = await node.createSpace('texts', { records: 'text' });
  rmSync(join(directory, 'engine'), { recursive: true, maxRetries: 5 });
  // The database notices only when it needs a new file.
  for (let i = 0; timers.length === 0; i++) await space.execute(`k${i}`, textOf(`${i}`, 200_000)).catch(() => undefined);
  if (part === '') rmSync(directory, { recursive: true, maxRetries: 5 });
  await expect.poll(() => hasWithdrawn).toBe(part === '');
  timers[0]?.();
  if (part === '')
    expect(await node.backupGroup('counter', join(scratch(), 'saved'), { consistency: 'local' })).toMatchObject({ ordinal: 1 });
  await expect.poll(() => failures).toEqual(expected);
  // The database cannot be flushed any more.
  await node.close({ timeoutMs: 100 }).catch(({ code }) => expect(code).toBe('E_DATA_DAMAGED'));
});

test.skipIf(process.platform === 'win32')('a node withdraws while its database is moved away', slow, async () => {
  const { directory, members } = await stoppedNode();
  const logs: string[] = [];
  const [engine, away] = [join(directory, 'engine'), join(scratch(), 'away')];
  await using node = await open(directory, members, { onEvent: ({ text = '' }) => logs.push(text) });
  renameSync(engine, away);
  await expect
    .poll(() => logs.join('\n'), { timeout: 30_000 })
    .toMatch(/E_DISK_STALLED: the engine's file .+CURRENT was deleted/u);
  renameSync(away, engine);
  await expect.poll(() => logs.join('\n'), { timeout: 30_000 }).toContain('is back in its place');
  await write(node, round(1));
});
