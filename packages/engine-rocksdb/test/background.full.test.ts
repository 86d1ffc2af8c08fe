import { expect, onTestFinished, test, vi } from 'vitest';
import type { NativeTransaction } from '../src/binding.ts';
import { scratch } from './scratch.ts';
import { watchedDatabase } from './watched-database.ts';

const slow = { timeout: 30_000 };

function setUp() {
  const opened = watchedDatabase(scratch());
  onTestFinished(() => opened.database.close(() => undefined));
  const native = opened.native as unknown as { setLastError(error: object): void; notify(...event: string[]): void };
  const inject = (message: string, severity: number) => native.setLastError({ message, severity, writesDisabled: severity > 1 });
  return { ...opened, inject, notify: native.notify.bind(native) };
}

test('resumes after a hard error once its cause is gone, and a commit waits for that', async () => {
  const { database, native, Transaction, inject, warnings, failures } = setUp();
  const cause = 'IO error: While appending to file: Input/output error';
  const resume = vi.spyOn(native, 'resume').mockImplementationOnce(() => expect.unreachable(cause));
  const commit = vi.spyOn(Transaction.prototype as NativeTransaction, 'commit').mockRejectedValueOnce(new Error(cause));
  onTestFinished(() => commit.mockRestore());
  inject(cause, 2);
  const batch = database.batch();
  batch.put('key', Uint8Array.of(1));
  const committed = new Promise((resolve) => batch.commit(resolve));
  await expect.poll(() => database.health(), slow).toMatchObject({ backgroundErrors: 1, isWriteStalled: true });
  expect(await committed).toBeUndefined();
  await expect.poll(() => database.health().isWriteStalled, slow).toBe(false);
  expect([resume.mock.calls.length, failures, database.get('key')?.[0]]).toEqual([2, [], 1]);
  expect(warnings.join('\n')).toMatch(/^E_DISK_IO: .*Checkpoints wait.*\n.*cannot write yet.*\n.*writes again$/u);
});

test.each([
  ['IO error: While fdatasync: Input/output error', 3, 'E_DISK_IO'],
  ['Corruption: block checksum mismatch', 2, 'E_DATA_DAMAGED'],
])('fails without a commit after "%s"', async (message, severity, code) => {
  const { inject, failures } = setUp();
  inject(message, severity);
  await expect.poll(() => failures, slow).toMatchObject([{ code }]);
});

test('counts soft errors and write stalls, and warns of each kind once', async () => {
  const { database, inject, notify, warnings, failures } = setUp();
  for (let i = 0; i < 2; i++) {
    inject('IO error: No space left on device', 1);
    notify('writeStall', 'default', 'normal', 'delayed');
  }
  await expect.poll(() => database.health(), slow).toEqual({ backgroundErrors: 2, writeStalls: 2, isWriteStalled: false });
  expect(warnings.toSorted()).toEqual([expect.stringContaining('will repeat it'), expect.stringContaining('slows down writes')]);
  expect(failures).toEqual([]);
});
