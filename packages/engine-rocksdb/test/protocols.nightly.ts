import { multiPaxos } from '@quorate/multi-paxos';
import { zab } from '@quorate/zab';
import { test } from 'vitest';
import { moveToRocksdb } from './cluster.ts';
import { timing } from './nodes.ts';

test.each(Object.entries({ multiPaxos, zab }))(
  'a cluster moves to RocksDB node by node with %s',
  { timeout: 120_000 },
  (_, core) => moveToRocksdb(() => core(timing) as never),
);
