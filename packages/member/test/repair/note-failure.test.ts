import { failure } from '@quorate/interface';
import { expect, test } from 'vitest';
import { SelfRepair } from '../../src/repair/self-repair.ts';

// A service starts again only if the damage is recorded, because it would otherwise loop.
test.each([
  [undefined, true],
  [failure('E_DISK_FULL', 'the disk is full.', 74), false],
])('damage whose write ends with %j counts as recorded: %s', async (problem, isRecorded) => {
  const request = { storage: { writeRepair: (_record, done) => done(problem) }, host: { wallMs: () => 1 }, report() {} };
  const repair = new SelfRepair(request, { options: true });
  expect(await repair.noteFailure(failure('E_JOURNAL_CORRUPT', 'damaged.', 65))).toBe(isRecorded);
});
