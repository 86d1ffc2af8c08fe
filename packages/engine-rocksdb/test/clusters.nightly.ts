import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { multiPaxos } from '@quorate/multi-paxos';
import { zab } from '@quorate/zab';
import { expect, test } from 'vitest';
import { rocksdb } from '../src/index.ts';
import { moveToRocksdb, threeNodes } from './cluster.ts';
import { metric, round, timing, write } from './nodes.ts';
import { filesIn, flip, scratch } from './scratch.ts';

const slow = { timeout: 120_000 };

test.each(Object.entries({ multiPaxos, zab }))('a cluster moves to RocksDB node by node with %s', slow, (_, core) =>
  moveToRocksdb(() => core(timing) as never),
);

test('self-repair replaces nodes whose databases do not open, and sets those aside', slow, async () => {
  const apart = scratch();
  const cluster = await threeNodes((name) => ({
    selfRepair: true,
    ...(name === 'n2' && { engine: rocksdb({ directory: apart }) }),
  }));
  await write(cluster.get('n3'), round(0));
  for (const [name, engine] of Object.entries({ n1: join(cluster.root, 'n1/engine'), n2: apart })) {
    await cluster.healthy('n3');
    await cluster.get(name).close();
    flip(filesIn(engine, /^MANIFEST/u).join(), () => 100);
    const node = await cluster.start(name);
    await expect.poll(() => metric(node, 'records'), slow).toBe(round(0).size);
  }
  const damaged = readdirSync(join(cluster.root, 'n1')).find((name) => name.startsWith('damaged-')) ?? '';
  expect(filesIn(join(cluster.root, 'n1', damaged, 'engine'), /^MANIFEST/u)).toHaveLength(1);
  expect(existsSync(join(apart, 'damaged/CURRENT'))).toBe(true);
});
