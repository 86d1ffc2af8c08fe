import { expect, test } from 'vitest';
import { sampleEntries, sampleIdentity } from '@quorate/conformance/internal';
import type { JournalBatch, IncarnationHistory, Storage } from '@quorate/interface';
import { fileStorage } from '../../src/index.ts';
import { SimDisk, seeded } from '../fixtures/sim-disk.ts';
import { directory, openNow, simJournal } from '../fixtures/subject.ts';

// Tests of the bytes on disk, which the conformance suite cannot see.

const segment = `${directory}/0000000000000001.seg`;
/** The offset of the version in a header. */
const versionAt = 4;

/** The version in the header of the first batch, or of a second one after a plain batch. */
function versionOf(batch: Partial<JournalBatch>): number | undefined {
  const disk = new SimDisk({ random: seeded(1) });
  const journal = simJournal(disk);
  openNow(disk, journal);
  journal.append({ entries: [sampleEntries(1, ['a'])], commit: 0, ...batch });
  journal.flush();
  return disk.content(segment)[64 + versionAt];
}

test('batches without peer progress have version 1, which older programs read; the others have a newer version', () => {
  expect(versionOf({})).toBe(1);
  expect(versionOf({ met: [] })).toBe(1);
  expect(versionOf({ met: [{ member: 7, life: 1, held: 1 }] })).toBe(2);
});

function openStorage(disk: SimDisk): Storage {
  const host = { monotonicMs: () => 0, endOfTurn: () => undefined, at: () => ({ cancel: () => undefined }) };
  const storage = fileStorage({ directory: 'data', disk, host, segmentBytes: 65_536 });
  storage.open(sampleIdentity, (identity) => expect(identity).toMatchObject({ diskId: 'disk-1' }));
  return storage;
}

test('a corrupt file of incarnations is refused, and removing it as advised lets the member start', () => {
  const disk = new SimDisk({ random: seeded(1) });
  const lives: IncarnationHistory[] = [{ member: 7, since: 1, lives: [{ incarnation: 1, id: 5, held: 3, worked: true }] }];
  const first = openStorage(disk);
  first.writeLives?.(lives, (failed) => expect(failed).toBeUndefined());
  const answers: unknown[] = [];
  first.readLives?.((found) => answers.push(found));
  const bytes = disk.content('data/lives');
  bytes[20] = (bytes[20] ?? 0) ^ 1;
  first.readLives?.((found) => answers.push(found));
  disk.remove('data/lives', () => undefined);
  first.readLives?.((found) => answers.push(found));
  expect(answers).toMatchObject([lives, { failure: true, code: 'E_LIVES_DAMAGED', exit: 65 }, undefined]);
});
