import { isFailure } from '@quorate/interface';
import type { Failure, ReplicaStorage, SharedStorage, Storage } from '@quorate/interface';
import { checkSuiteOptions } from '../conformance-case.ts';
import type { ConformanceCase, SuiteOptions } from '../conformance-case.ts';
import { expectPresent } from '../expectation.ts';
import { crashCases } from './crash-cases.ts';
import { journalCases } from './journal-cases.ts';
import { misuseCases, sharedMisuseCases } from './misuse-cases.ts';
import { sharedCases } from './shared-cases.ts';
import { snapshotCases } from './snapshot-cases.ts';
import type { SharedStorageHarness, StorageCapability, StorageHarness } from './storage-harness.ts';
import { storageSuite, withFixture } from './storage-suite.ts';

/**
 * Returns the conformance cases for a `SharedStorage`: all of `storageSuite` for the directory's replica, its cases about journals and
 * snapshots for another replica, and the rules that hold between replicas. `open` is called for each case and must return a harness over
 * empty data.
 */
export function sharedStorageSuite(
  open: () => Promise<SharedStorageHarness>,
  options: SuiteOptions = {},
): readonly ConformanceCase<StorageCapability>[] {
  checkSuiteOptions('sharedStorageSuite', options);
  const openReplica = async (): Promise<StorageHarness> => {
    const harness = await open();
    return {
      storage: () => asOneReplica(harness.storage()),
      crash: () => harness.crash(),
      step: () => harness.step(),
      until: (condition, what) => harness.until(condition, what),
      close: () => harness.close(),
    };
  };
  return [
    ...storageSuite(open, options).map((found) => ({ ...found, name: `the directory's replica: ${found.name}` })),
    ...[...journalCases, ...crashCases, ...snapshotCases, ...(options.checksCaller === true ? misuseCases : [])].map(
      ({ name, needs, check }) => ({
        name: `another replica: ${name}`,
        needs,
        run: () => withFixture(openReplica, check),
      }),
    ),
    ...[...sharedCases, ...(options.checksCaller === true ? sharedMisuseCases : [])].map(({ name, needs, check }) => ({
      name,
      needs,
      run: () => withFixture(open, check),
    })),
  ];
}

/** Presents one replica of a shared storage as a storage of its own. The first `open` creates the replica. */
function asOneReplica(shared: SharedStorage): Storage {
  const member = 2 ** 40 + 7;
  let opened: ReplicaStorage | undefined;
  const replica = (): ReplicaStorage => expectPresent(opened, 'the storage is open');
  const openReplica = (done: (failed?: Failure) => void): void =>
    shared.journal.open((recovered) => {
      if (isFailure(recovered)) return done(recovered);
      const created = (failed?: Failure): void => {
        if (failed === undefined) opened = shared.storageOf(member);
        done(failed);
      };
      if (shared.replicas().length > 0) created();
      else shared.createReplica({ member, description: Uint8Array.of(1) }, 1, created);
    });
  return {
    open: (expected, done) =>
      shared.open(expected, (identity) =>
        isFailure(identity) ? done(identity) : openReplica((failed) => done(failed ?? identity)),
      ),
    rememberPeer: (...values) => shared.rememberPeer(...values),
    get journal() {
      return replica().journal;
    },
    get snapshots() {
      return replica().snapshots;
    },
    close: (done) => replica().journal.close((failed) => shared.close((unclosed) => done(failed ?? unclosed))),
  };
}
