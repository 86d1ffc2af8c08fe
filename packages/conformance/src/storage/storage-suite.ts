import { checkSuiteOptions } from '../conformance-case.ts';
import type { ConformanceCase, OptionalCapability, SuiteOptions } from '../conformance-case.ts';
import { expectThat } from '../expectation.ts';
import { crashCases } from './crash-cases.ts';
import { identityCases } from './identity-cases.ts';
import { journalCases } from './journal-cases.ts';
import { StorageFixture } from './storage-fixture.ts';
import type { OpenStorage } from './storage-fixture.ts';
import { incarnationCases } from './incarnation-cases.ts';
import { memberCases } from './member-cases.ts';
import { misuseCases } from './misuse-cases.ts';
import { snapshotCases } from './snapshot-cases.ts';
import type { StorageCapability, StorageHarness } from './storage-harness.ts';

const cases = [...identityCases, ...memberCases, ...journalCases, ...incarnationCases, ...crashCases, ...snapshotCases];

/**
 * Returns the conformance cases for a `Storage`: its identity, its journal with crashes at any step, and its snapshots. `open` is
 * called for each case and must return a harness over empty data. Every case also checks that each call completes once, and that
 * the journal does not modify batches.
 *
 * @example
 * ```ts
 * const cases = storageSuite(openHarness);
 * for (const { title, skipped, run } of plan(cases, { keepsPartials: true })) test(title, { skip: skipped }, run);
 * ```
 */
export function storageSuite(
  open: () => Promise<StorageHarness>,
  options: SuiteOptions = {},
): readonly ConformanceCase<StorageCapability>[] {
  checkSuiteOptions('storageSuite', options);
  const offered = (): Promise<ReadonlySet<string>> => withFixture(open, async (fixture) => capabilitiesOf(await fixture.start()));
  const planned = [...cases, ...(options.checksCaller === true ? misuseCases : [])].map(({ name, needs, check }) => ({
    name,
    needs,
    run: async () => {
      for (const need of needs)
        if (need !== 'keepsPartials')
          expectThat(
            (await offered()).has(need),
            `the storage has the methods of the capability ${need}, as its manifest declares`,
          );
      await withFixture(open, check);
    },
  }));
  // A replica uses every optional method that it finds, so these methods are tested even if the manifest does not declare them.
  const checkOfferedFeatures = async (): Promise<void> => {
    const has = await offered();
    for (const { needs, check } of cases)
      if (needs.length > 0 && needs.every((need) => has.has(need))) await withFixture(open, check);
  };
  return [
    ...planned,
    { name: 'has each optional feature in working order, or no part of it', needs: [], run: checkOfferedFeatures },
  ];
}

/** Runs a check over new data, and releases the harness afterwards. */
export async function withFixture<T>(
  open: () => Promise<StorageHarness>,
  check: (fixture: StorageFixture) => Promise<T>,
): Promise<T> {
  const harness = await open();
  try {
    const fixture = new StorageFixture(harness);
    const result = await check(fixture);
    fixture.verify();
    return result;
  } finally {
    await harness.close();
  }
}

function capabilitiesOf({ storage, journal }: OpenStorage): ReadonlySet<string> {
  const has = (...names: readonly (keyof typeof storage)[]): boolean[] => names.map((name) => storage[name] !== undefined);
  const parts: Record<OptionalCapability, readonly boolean[]> = {
    lives: [...has('readLives', 'writeLives'), journal.sequence !== undefined, journal.met !== undefined],
    identity: has('readMember', 'rememberGenesis', 'setMark'),
    machineName: has('rememberMachine'),
    clusterChange: has('rememberCluster'),
    quorumSizes: has('rememberQuorumSizes'),
    history: has('rememberHistory'),
    protocolChange: has('unbindProtocol'),
  };
  for (const [name, found] of Object.entries(parts))
    expectThat(new Set(found).size === 1, `a storage has either all or none of the methods of the capability ${name}`);
  return new Set(Object.entries(parts).flatMap(([name, [found]]) => (found === true ? [name] : [])));
}
