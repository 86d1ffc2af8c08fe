// The releases before Preview 8 cannot run beside this one, but their clusters can be upgraded, and their data opens.
import { join } from 'node:path';
import { beforeAll, describe, test } from 'vitest';
import { buildRelease, lacksRelease } from '../fixtures/build-release.ts';
import { lacksEtcdctl, protocols } from '../fixtures/operated-cluster.ts';
import { replayByItsRules } from './plain-rules.ts';
import { restartAsWhole, upgradeThroughPreview8, useIdsWithOneGone } from './refused-release.ts';
import { preview8, releases } from './releases.ts';
import { openTablesOnRocksdb, salvageTablesOf } from './stored-tables.ts';

type Built = Awaited<ReturnType<typeof buildRelease>>;
const earlier = releases.slice(0, releases.indexOf(preview8));

describe.skipIf(releases.some((release) => lacksRelease(release)))('a cluster of an earlier release', () => {
  let ofPreview8: Built;
  beforeAll(async () => (ofPreview8 = await buildRelease(preview8)).remove);

  describe.each(earlier)('%s', (release) => {
    let built: Built;
    beforeAll(async () => (built = await buildRelease(release)).remove);

    describe.skipIf(lacksEtcdctl).each(protocols)('is refused with %s', (protocol) => {
      test('and restarts as a whole, with a member gone for good', () => restartAsWhole(protocol, built.kv));
      test('and upgrades through Preview 8', () => upgradeThroughPreview8(protocol, built.kv, ofPreview8.kv));
    });

    // The first two releases have only the store and the lock service. tests/compat opens the data of their embedded members.
    describe.runIf(earlier.indexOf(release) >= 2)('has stored data', () => {
      const tableProgram = () => join(built.root, 'apps/table/bin/quorate-table.mjs');
      test('on which command ids work with a member gone for good', () => useIdsWithOneGone(built.root));
      test('whose plain state replays by the rules of that release, or offers them', () => replayByItsRules(built.root));
      test('whose tables are salvaged', () => salvageTablesOf(tableProgram()));
      test('whose tables move to RocksDB', () => openTablesOnRocksdb(tableProgram()));
    });
  });
});
