import { ChildProcess } from 'node:child_process';
import { readdirSync, readFileSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import { blobs } from './blobs.ts';
import { opened } from './opened.ts';

test('a WAL above 64 MiB holds commands back for one checkpoint, unless a reader pins it, ends a scrub, and is then reused', async () => {
  const state = await opened(blobs);
  const walBytes = (): number => statSync(join(state.directory, 'member/state-0.db-wal')).size;
  const overlapped = (): Promise<unknown> => Promise.all([state.checkpoint(), state.execute('add', 1)]);
  await state.checkpoint();
  const pin = await state.pin();
  const kill = vi.spyOn(ChildProcess.prototype, 'kill');
  onTestFinished(() => kill.mockRestore());
  state.durable.scrub?.(() => {});
  await overlapped();
  expect(kill).not.toHaveBeenCalled();
  await state.execute('add', 65 << 20);
  await overlapped();
  expect(kill).toHaveBeenCalledOnce();
  expect(state.durable.pressure()).toBeLessThan(1);
  pin.close();
  await overlapped();
  expect(state.durable.pressure()).toBe(2);
  await state.checkpoint();
  const before = walBytes();
  await state.execute('add', 1 << 20);
  await overlapped();
  expect(state.durable.pressure()).toBeLessThan(1);
  expect(walBytes()).toBe(before);
}, 120_000);

test('another connection sees only checkpoints, and an export fails while it reads an older one', async () => {
  const state = await opened(blobs);
  await state.checkpoint();
  await state.execute('add', 1);
  const reader = new Sqlite(join(state.directory, 'member/state-0.db'), { readonly: true }).exec('BEGIN');
  expect(reader.prepare('SELECT * FROM blobs').all()).toEqual([]);
  await state.checkpoint();
  await expect(state.pin()).rejects.toThrow('still reading an older checkpoint');
  reader.close();
  (await state.pin()).close();
});

test('a second member cannot open the same folder', async () => {
  const { directory } = await opened(blobs);
  expect((await opened(blobs, directory)).head).toMatchObject({ code: 'E_DATA_LOCKED' });
});

test('a checkpoint deletes the database that a restore has replaced', async () => {
  const state = await opened(blobs);
  await state.checkpoint();
  const sink = state.machine.restore();
  sink.write(readFileSync(join(state.directory, 'member/state-0.db')));
  sink.finish();
  await state.checkpoint();
  await state.close();
  expect(readdirSync(join(state.directory, 'member'))).toEqual(['current.db', 'state-1.db']);
});

test('a corrupt page stops the member, at the start or when it is read', async () => {
  const state = await opened(blobs);
  await state.execute('add', 1);
  await state.checkpoint();
  await state.close();
  const path = join(state.directory, 'member/state-0.db');
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.fill(0xff, bytes.length - 4096));
  const damaged = await opened(blobs, state.directory);
  await expect(damaged.read('lengths')).rejects.toThrow('malformed');
  expect(damaged.failures).toMatchObject([{ code: 'E_DATA_DAMAGED' }]);
  await damaged.close();
  writeFileSync(path, bytes.fill(0xff));
  expect((await opened(blobs, state.directory)).head).toMatchObject({ code: 'E_DATA_DAMAGED' });
});

test('the scrub finds a corrupt page that nothing has read, and gives way to an export', async () => {
  const state = await opened(blobs);
  const scrub = (): Promise<unknown> => new Promise((resolve) => state.durable.scrub?.(resolve));
  await state.execute('add', 1);
  await state.checkpoint();
  const interrupted = scrub();
  (await state.pin()).close();
  expect([await interrupted, await scrub()]).toMatchObject([{ isLast: false }, { isLast: true }]);
  await state.close();
  const path = join(state.directory, 'member/state-0.db');
  const bytes = readFileSync(path);
  writeFileSync(path, bytes.fill(0xff, bytes.length - 4096));
  const { durable } = await opened(blobs, state.directory);
  expect(await new Promise((resolve) => durable.scrub?.(resolve))).toMatchObject({ code: 'E_DATA_DAMAGED' });
}, 60_000);

test('the room on the disk leaves out what the next checkpoint will write, and counts some deleted rows', async () => {
  const state = await opened({ ...blobs, commands: { ...blobs.commands, drop: (sql) => sql.run('DELETE FROM blobs') } });
  const { database } = state.durable as unknown as { database: { roomBytes(diskBytes: number): number } };
  const mebibytes = (): number => Math.round(database.roomBytes(100 << 20) / 2 ** 20);
  expect(mebibytes()).toBe(84);
  await state.execute('add', 10 << 20);
  expect(mebibytes()).toBe(74);
  await state.execute('drop');
  expect(mebibytes()).toBe(78);
});

test('the free space is that of its own disk', async () => {
  const state = await opened(blobs);
  await state.checkpoint();
  const { bavail, bsize } = statfsSync(state.directory);
  expect((state.durable.freeBytes?.() ?? 0) / (bavail * bsize)).toBeCloseTo(1, 0);
});
