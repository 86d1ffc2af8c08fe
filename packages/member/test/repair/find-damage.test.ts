import { emptyRecovered, failure } from '@quorate/interface';
import { expect, test } from 'vitest';
import { findDamage } from '../../src/repair/find-damage.ts';
import { echoMachine } from '../fixtures/echo-machine.ts';

/** A method of a storage that passes `result` to its callback. */
const gives =
  (result?: unknown) =>
  (...args: unknown[]) =>
    (args.at(-1) as (result: unknown) => void)(result);
const marked = { ...emptyRecovered, snapshot: { id: 'marked', bytes: 1 } };

// A wrong verdict here has an intact member replaced, or keeps a damaged member from its repair.
test.each([
  ['an empty journal', undefined, emptyRecovered, 'other'],
  ['a journal that does not open', 'E_JOURNAL_CORRUPT', failure('E_JOURNAL_CORRUPT', 'corrupt', 65), 'other'],
  ['a snapshot that cannot be read now', 'E_DISK_IO', marked, 'marked'],
  ['a snapshot that is gone', 'E_SNAP_MISSING', marked, 'other'],
])('%s gives %s', async (_title, code, recovered, id) => {
  const snapshots = { list: gives([{ id }]), read: gives(failure('E_DISK_IO', 'unreadable', 74)) };
  const storage = { open: gives({ member: 1 }), close: gives(), journal: { open: gives(recovered) }, snapshots };
  expect((await findDamage(storage as never, {} as never, echoMachine()))?.code).toBe(code);
});
