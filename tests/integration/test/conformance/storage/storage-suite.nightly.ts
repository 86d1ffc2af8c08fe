import { storageSuite } from '@quorate/conformance/storage';
import { expect, test } from 'vitest';
import { brokenStorageHarness, type BrokenStorage } from './broken-storage.ts';
import { failingCases } from '../failing-cases.ts';
import { badIdentities } from './bad-identities.ts';
import { badJournals } from './bad-journals.ts';
import { badIncarnations } from './bad-incarnations.ts';
import { badSnapshots } from './bad-snapshots.ts';

/** Storages in memory with one violation of the contract each. The cases of the suite have to find all of them. */
const brokenStorages: readonly BrokenStorage[] = [...badIdentities, ...badJournals, ...badIncarnations, ...badSnapshots];

const suiteOf = (broken: BrokenStorage): ReturnType<typeof storageSuite> =>
  storageSuite(() => Promise.resolve(brokenStorageHarness(broken)));
const sound: BrokenStorage = { what: 'breaks nothing', mustFail: [] };
const everFailed = new Set<string>();

test('a storage that breaks nothing fails no case', async () => {
  expect(
    await failingCases(
      suiteOf(sound),
      suiteOf(sound).map(({ name }) => name),
    ),
  ).toEqual([]);
});

test.each(brokenStorages)('the suite detects a storage that $what', async (broken) => {
  const failed = await failingCases(suiteOf(broken), broken.mustFail);
  // An implementation that fails nearly all cases proves little about a single case.
  if (failed.length <= 12) for (const name of failed) everFailed.add(name);
  expect(failed).toEqual(expect.arrayContaining([...broken.mustFail]));
});

// Every case of an optional feature first checks that no feature is incomplete, so a storage that fails this case fails all of those.
const everywhere = 'a place that knows lives offers all that belongs to them';

test('every case fails for a faulty implementation that passes most other cases', () => {
  const names = suiteOf(sound).map(({ name }) => name);
  expect(names.filter((name) => !everFailed.has(name))).toEqual([everywhere]);
});
