import { join } from 'node:path';
import { beforeAll, test } from 'vitest';
import { buildRelease } from '../fixtures/build-release.ts';
import { newestRelease as release } from '../upgrades/releases.ts';
import { moveToRocksdb } from './move-to-rocksdb.ts';

let built: Awaited<ReturnType<typeof buildRelease>>;
beforeAll(async () => (built = await buildRelease(release)).remove);

// ../upgrades/upgrade-from.ts runs Raft.
test.each(['multi-paxos', 'zab'])(
  `the table service of ${release} moves to RocksDB node by node under traffic, with %s`,
  (protocol) => moveToRocksdb(protocol, join(built.root, 'apps/table/bin/quorate-table.mjs')),
);
