import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText, encodeText, type CheckpointExport } from '@quorate/interface';
import { expect, test } from 'vitest';
import type { Sql } from '../../sqlite-state/src/state.mjs';
import { scratch } from '../sqlite-storage/example.ts';
import { anySql } from './any-sql.ts';
import { opened } from './opened.ts';

const tables = (action = 'CASCADE'): string[] => [
  'CREATE TABLE customers (id INTEGER PRIMARY KEY, name TEXT)',
  `CREATE TABLE orders (customer REFERENCES customers ON DELETE ${action})`,
];
const rebuild = (drop = 'DROP TABLE customers', where = 'true'): string[] => [
  'CREATE TABLE next (id INTEGER PRIMARY KEY, name TEXT NOT NULL)',
  `INSERT INTO next SELECT * FROM customers WHERE ${where}`,
  drop,
  'ALTER TABLE next RENAME TO customers',
];
const order = (id: number): string[] => [`INSERT INTO customers VALUES (${id}, 'c')`, `INSERT INTO orders VALUES (${id})`];
const orders = 'SELECT group_concat(customer ORDER BY rowid) FROM orders';
const isRebuilt = `SELECT "notnull" FROM pragma_table_info('customers') WHERE name = 'name'`;

/** Order 1 is in a checkpoint, and order 2 in the open transaction. */
async function shop(...migrations: string[][]) {
  const state = await opened(anySql(...migrations));
  await state.execute('each', order(1));
  await state.checkpoint();
  await state.execute('each', order(2));
  return state;
}

function bytesOf(pin: CheckpointExport): string {
  const reader = pin.snapshot();
  let text = '';
  for (let chunk; (chunk = reader.next(1 << 16)) !== undefined;) text += Buffer.from(chunk).toString('hex');
  return text;
}

test.each([
  ['CASCADE', rebuild()],
  ['SET NULL', rebuild('drop /* old */ table if exists main."Customers"; -- gone')],
  ['RESTRICT', rebuild('DROP TABLE[customers]')],
  ['CASCADE', ['PRAGMA foreign_keys=OFF', ...rebuild(), 'PRAGMA foreign_key_check', 'PRAGMA foreign_keys = ON']],
])('a rebuild keeps the rows that refer to its table with %s, and foreign keys hold afterwards', async (action, migration) => {
  const state = await shop(tables(action), migration);
  state.machine.versionActivated?.(2);
  await expect(state.execute('each', ['INSERT INTO orders VALUES (9)'])).rejects.toThrow('FOREIGN KEY');
  await state.execute('each', order(3));
  expect((await state.checkpoint()).version).toBe(2);
  await state.close();
  expect(readdirSync(join(state.directory, 'member'))).toEqual(['current.db', 'state-1.db']);
  const again = await opened(anySql(tables(action), migration), state.directory);
  expect([await again.read('value', orders), await again.read('value', isRebuilt)]).toEqual(['1,2,3', 1]);
});

test('until the next checkpoint, a crash and an export know nothing of a rebuild', async () => {
  const state = await shop(tables(), rebuild());
  const first = await state.pin();
  const before = bytesOf(first);
  first.close();
  state.machine.versionActivated?.(2);
  const crashed = scratch();
  cpSync(state.directory, crashed, { recursive: true });
  const pin = await state.pin();
  await state.checkpoint();
  expect(bytesOf(pin)).toBe(before);
  pin.close();
  await state.checkpoint();
  expect(readdirSync(join(state.directory, 'member')).join()).not.toContain('state-0');

  const again = await opened(anySql(tables(), rebuild()), crashed);
  expect([await again.read('value', orders), await again.read('value', isRebuilt)]).toEqual(['1', 0]);
  await again.execute('each', order(2));
  again.machine.versionActivated?.(2);
  expect([await again.read('value', orders), await again.read('value', isRebuilt)]).toEqual(['1,2', 1]);
});

test('rebuilds may follow each other and other migrations, while a checkpoint is being written', async () => {
  const migrations = [[...tables(), ...rebuild()], order(3), rebuild(), order(4), rebuild()];
  const state = await shop(...migrations);
  const written = state.checkpoint();
  await state.execute('each', order(5));
  state.machine.versionActivated?.(5);
  expect((await written).version).toBe(1);
  expect((await state.checkpoint()).version).toBe(5);
  await state.close();
  expect(await (await opened(anySql(...migrations), state.directory)).read('value', orders)).toBe('1,2,5,3,4');
});

test('a rebuild that would leave a row without its parent changes nothing, and runs once it is corrected', async () => {
  const partial = rebuild(undefined, 'id > 1');
  const state = await shop(tables(), partial);
  expect(() => state.machine.versionActivated?.(2)).toThrow(
    'migration 2 has failed: a row of orders (rowid 1) refers to a missing',
  );
  expect([await state.read('value', orders), await state.read('value', isRebuilt), state.failures]).toEqual(['1,2', 0, []]);
  await state.close();
  const again = await opened(anySql(tables(), [...partial, 'DELETE FROM orders WHERE customer = 1']), state.directory);
  await again.execute('each', order(2));
  again.machine.versionActivated?.(2);
  expect(await again.read('value', orders)).toBe('2');
});

test.each([
  ['relies on a cascade', ['PRAGMA foreign_keys = ON', 'DELETE FROM customers WHERE id = 1'], '2'],
  ['inserts a row before its parent', order(3).toReversed(), '1,2,3'],
])('a migration works that %s', async (_what, migration, expected) => {
  const state = await shop(tables(), migration);
  state.machine.versionActivated?.(2);
  expect(await state.read('value', orders)).toBe(expected);
});

test('a rebuild keeps what a command has written with a statement that failed halfway', async () => {
  const definition = anySql(tables(), rebuild());
  const halfway = (sql: Sql): void => {
    expect(() => sql.run("INSERT OR FAIL INTO customers VALUES (1, 'kept'), (1, 'refused')")).toThrow('UNIQUE');
  };
  const state = await opened({ ...definition, commands: { halfway } });
  await state.execute('halfway');
  state.machine.versionActivated?.(2);
  expect(await state.read('value', 'SELECT name FROM customers')).toBe('kept');
});

test('a command cannot rebuild a table that others refer to', async () => {
  const state = await shop(tables());
  await expect(state.execute('each', rebuild())).rejects.toThrow('Only a migration may drop');
  expect(await state.read('value', orders)).toBe('1,2');
});

test.each([
  ['CASCADE', '3'],
  ['RESTRICT', '1,2,3'],
])('the log of a release without rebuilds gives the rows that its members have: %s', async (action, expected) => {
  const state = await shop(tables(action), rebuild());
  state.machine.versionActivated?.(2);
  await state.released.execute('each', order(3));
  await state.checkpoint();
  await state.close();
  const again = await opened(anySql(tables(action), rebuild()), state.directory);
  expect([await again.read('value', orders), await again.read('value', isRebuilt)]).toEqual([expected, 1]);
});

test('a member that has stored a rebuild stops with its rows if the leader turns out to have run the cascades', async () => {
  const state = await shop(tables(), rebuild());
  const before = await state.read('value', orders);
  state.machine.versionActivated?.(2);
  await state.checkpoint();
  await expect(state.released.execute('each', order(3))).rejects.toThrow('copy the file, then replace this member');
  expect(await state.read('value', orders)).toBe(before);
});

test('a late command of a release without editions does not undo a rebuild that a command has confirmed', async () => {
  const state = await shop(tables(), rebuild());
  state.machine.versionActivated?.(2);
  await state.checkpoint();
  await state.execute('each', order(3));
  await state.released.execute('each', order(4));
  expect(await state.read('value', orders)).toBe('1,2,3,4');
});

test('a release without editions can read the commands of a leader until a rebuild, in which it would have lost rows', async () => {
  const state = await shop(tables(), rebuild(), []);
  const command = encodeText('{"type":"each","input":[],"edition":3,"call":"none"} ');
  const prepared = (): unknown =>
    JSON.parse(decodeText(state.machine.prepare?.(command, { clusterMs: 0, wallMs: 0 }) ?? command) ?? '');
  expect(prepared()).toMatchObject({ type: 'each', edition: 2 });
  state.machine.versionActivated?.(3);
  expect(prepared()).toMatchObject({ type: 'upgrade quorate-state-sqlite', call: 'each' });
});

test('after a command of a release without editions, commands keep its rules until the next migration', async () => {
  const definition = anySql(['CREATE TABLE t (n INTEGER, at DEFAULT CURRENT_DATE)'], []);
  const first = await opened(definition);
  await first.released.execute('all', ['INSERT INTO t VALUES (?, 0) RETURNING 1', 2 ** 60]);
  await expect(first.released.execute('each', ['ANALYZE'])).rejects.toThrow('add a migration');
  await first.checkpoint();
  await first.close();
  const state = await opened(definition, first.directory);
  const insert = ['INSERT INTO t (n) VALUES (1)'];
  await expect(state.execute('each', insert)).rejects.toThrow('add a migration');
  expect(await state.execute('all', ['SELECT n FROM t'])).toEqual([{ n: 2 ** 60 }]);
  state.machine.versionActivated?.(2);
  await state.execute('each', insert);
  await expect(state.execute('all', ['SELECT n FROM t'])).rejects.toThrow('Return it as text');
});
