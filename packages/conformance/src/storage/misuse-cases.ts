import { encodeText } from '@quorate/interface';
import type { SharedStorage } from '@quorate/interface';
import { expectEqual, expectThat, throwsUsage } from '../expectation.ts';
import { sampleEntries, sampleMeta, textsOf } from './samples.ts';
import type { StorageCase } from './storage-case.ts';
import type { StorageFixture } from './storage-fixture.ts';

/** Cases about a caller that breaks the contract, which a member never does. */
export const misuseCases: readonly StorageCase[] = [
  { name: 'a journal refuses a malformed batch as a whole, and stays usable', needs: [], check: refusesMalformed },
  { name: 'a journal refuses entries below an earlier compaction, durable or not', needs: [], check: refusesCompacted },
  { name: 'a journal refuses an entry with a wrong checksum, or recovers it', needs: [], check: survivesChecksum },
  { name: 'a journal lets its caller reuse the bytes of a durable hard state', needs: [], check: copiesHardState },
];

/** Like `misuseCases`, for the methods of a shared storage. */
export const sharedMisuseCases: readonly StorageCase[] = [
  { name: 'a replica whose description is not a Uint8Array is refused', needs: [], check: refusesDescription },
];

const badCounts = [-1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53, '2', null];
const badEpochs = [undefined, 1, ...variants({ round: 1, owner: 0 }, { round: badCounts, owner: badCounts })];
const badBytes = ['abc', [1, 2, 3], new Uint16Array(3), new ArrayBuffer(3), null];

/** Returns copies of a valid object, each with one of the given values in its field. */
function variants<T extends object>(valid: T, values: Readonly<Record<string, readonly unknown[]>>): T[] {
  return Object.entries(values).flatMap(([field, list]) => list.map((value) => ({ ...valid, [field]: value })));
}

const badMetas = variants(sampleMeta(1), {
  id: [1],
  index: badCounts,
  epoch: badEpochs,
  ordinal: badCounts,
  configs: [undefined, [{ id: 0, voters: [0], learners: [], members: [] }]],
  core: badBytes,
  stateMachine: [undefined],
  version: badCounts,
  bytes: badCounts,
});

async function refusesMalformed(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const run = { ...sampleEntries(2, ['b', 'c', 'd']), body: [encodeText('bcd')] };
  const badRuns = variants(run, {
    first: [0, Number.MAX_SAFE_INTEGER, ...badCounts],
    count: [2, 4, ...badCounts],
    epoch: badEpochs,
    kind: ['data', undefined],
    ends: [Uint32Array.of(2, 1, 3), Uint32Array.of(1, 2, 4), Uint32Array.of(1, 2, 2), undefined],
    checksums: [new Uint32Array(0), undefined],
    body: [[], encodeText('bcd'), ...badBytes.map((chunk) => [chunk])],
  });
  const spanning = { ...sampleEntries(2, ['bc']), body: [encodeText('b'), encodeText('c')] };
  const badProgress = variants({ member: 1, life: 1, held: 1 }, { member: badCounts, life: badCounts, held: badCounts });
  const batches = variants(
    { entries: [run], commit: 4, compactBelow: 4 },
    {
      entries: [undefined, run, ...[...badRuns, spanning, sampleEntries(0, []), null].map((bad) => [run, bad])],
      commit: badCounts,
      truncateFrom: badCounts,
      compactBelow: badCounts,
      hardState: badBytes,
      snapshotMark: [null, ...badMetas],
      met: [{}, ...badProgress.map((progress) => [progress])],
    },
  );
  instance.append({ entries: [sampleEntries(1, ['a'])] });
  for (const batch of batches)
    expectThat(
      throwsUsage(() => instance.journal.append(batch)),
      () => `append throws E_USAGE for ${JSON.stringify(batch)}`,
    );
  expectEqual(await instance.write({ entries: [sampleEntries(2, ['z'])] }), 2, 'a refused batch gets no write number');
  expectEqual(
    textsOf((await fixture.restart()).recovered.tail),
    { 1: 'a', 2: 'z' },
    'exactly the accepted batches are recovered',
  );
}

async function refusesCompacted(fixture: StorageFixture): Promise<void> {
  let instance = await fixture.start();
  const append = (): unknown => instance.append({ entries: [sampleEntries(2, ['B', 'C'])], commit: 2 });
  instance.append({ entries: [sampleEntries(1, ['a', 'b'])], commit: 2, compactBelow: 3 });
  expectThat(throwsUsage(append), 'append throws E_USAGE for an entry below a queued compaction');
  await instance.write({ commit: 2, compactBelow: 1 });
  instance = await fixture.restart();
  expectThat(throwsUsage(append), 'append throws E_USAGE for a compacted entry after a restart');
  await instance.write({ entries: [sampleEntries(3, ['c'])], commit: 2 });
  expectEqual(textsOf((await fixture.restart()).recovered.tail), { 3: 'c' }, 'the entry at the compaction point is recovered');
}

async function survivesChecksum(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const run = sampleEntries(1, ['a', 'b']);
  run.checksums[1] = 0;
  const isRefused = throwsUsage(() => instance.append({ entries: [run] }));
  await instance.write({});
  const { tail } = (await fixture.restart()).recovered;
  expectEqual(textsOf(tail), isRefused ? {} : { 1: 'a', 2: 'b' }, 'exactly the accepted batches are recovered');
}

async function copiesHardState(fixture: StorageFixture): Promise<void> {
  const instance = await fixture.start();
  const hardState = Uint8Array.of(1);
  instance.journal.append({ entries: [], commit: 0, hardState });
  await instance.write({});
  hardState.fill(2);
  // A journal with small segments repeats its hard state during these writes.
  for (let index = 1; index <= 8; index++)
    await instance.write({ entries: [sampleEntries(index, ['x'.repeat(20_000)])], commit: index, compactBelow: index });
  expectEqual((await fixture.restart()).recovered.hardState, Uint8Array.of(1), 'the hard state is recovered as it was written');
}

async function refusesDescription(fixture: StorageFixture): Promise<void> {
  const storage = (await fixture.start()).storage as SharedStorage;
  for (const replica of variants({ member: 7, description: Uint8Array.of(1) }, { description: [undefined, ...badBytes] }))
    expectThat(
      throwsUsage(() => storage.createReplica(replica, 1, () => undefined)),
      'createReplica throws E_USAGE',
    );
}
