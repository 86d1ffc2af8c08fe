import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { releases } from '../../integration/test/upgrades/releases.ts';
import { changedFiles } from '../harness/changed-files.mjs';
import { dataFolder } from '../harness/fixtures.mjs';

/** The history also has these lists of what earlier releases offered to programs. They are not stored data. */
const listsOfOffers = /^\w{7}\/(?:names\.json|examples\.md|offers\.txt)$/u;

test('all stored data that was ever committed still has its first content', () => {
  const changed = changedFiles(dataFolder).filter((path) => !listsOfOffers.test(path));
  expect(changed, 'Restore these files, and change the product or add a new data set').toEqual([]);
});

test('the recorded releases are those that .ci/install lists', () => {
  expect(readdirSync(dataFolder).toSorted()).toEqual(releases.toSorted());
});
