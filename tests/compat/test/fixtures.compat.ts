import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { releases } from '../../integration/test/upgrades/releases.ts';
import { changedFiles } from '../harness/changed-files.mjs';
import { dataFolder, fixturesFolder } from '../harness/fixtures.mjs';

test('every fixture that was ever committed still has its first content', () => {
  expect(changedFiles(fixturesFolder), 'Restore these files, and change the product or add a new fixture').toEqual([]);
});

test('the recorded releases are those that .ci/install lists', () => {
  expect(readdirSync(dataFolder).toSorted()).toEqual(releases.toSorted());
});

// The programs that read a release's other files fail without them. The offers of the first release are in flags.sh.
test('every later release has its list of offers', () => {
  for (const release of releases.slice(1)) expect(readdirSync(join(dataFolder, release)), release).toContain('offers.txt');
});
