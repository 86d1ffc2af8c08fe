import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Sql } from '../../sqlite-state/src/state.mjs';
import { anySql } from './any-sql.ts';
import { opened } from './opened.ts';

const upTo = (count: number): string => `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;
const search = [
  'CREATE TABLE notes (id INTEGER PRIMARY KEY, body TEXT)',
  "INSERT INTO notes VALUES (1, 'written before the index')",
  "CREATE VIRTUAL TABLE search USING fts5 (body, content = 'notes', content_rowid = 'id')",
  "CREATE TRIGGER forget AFTER DELETE ON notes BEGIN INSERT INTO search (search, rowid, body) VALUES ('delete', old.id, old.body); END",
];
const reindex = "INSERT INTO search (search) VALUES ('rebuild')";

test('a full-text index that disagrees with its table fails the command or the query, and stops nobody', async () => {
  const state = await opened(anySql(search));
  await expect(state.execute('each', ['DELETE FROM notes'])).rejects.toMatchObject({ code: 'SQLITE_CORRUPT_VTAB' });
  await state.execute('each', ["INSERT INTO search (rowid, body) VALUES (7, 'stray')"]);
  await state.checkpoint();
  await expect(state.read('all', ["SELECT body FROM search('stray')"])).rejects.toThrow("run its command 'rebuild'");
  await state.execute('each', [reindex, 'ANALYZE']);
  await state.execute('each', ['DELETE FROM notes']);
  await state.checkpoint();
  expect([await state.read('all', ["SELECT body FROM search('written')"]), state.failures]).toEqual([[], []]);
});

test('in a migration, that error is not taken for damage', async () => {
  expect((await opened(anySql([...search, 'DELETE FROM notes']))).head).toMatchObject({ code: 'E_STATE_MACHINE' });
});

test('a full-text index with damaged bytes stops its member without a reply', async () => {
  const definition = anySql([...search, reindex]);
  const state = await opened(definition);
  await state.checkpoint();
  await state.close();
  const path = join(state.directory, 'member/state-0.db');
  const bytes = readFileSync(path);
  // The index stores its first term after a header of four bytes and a length.
  const term = bytes.indexOf('0before');
  writeFileSync(path, bytes.fill(0xff, term - 5, term));
  const damaged = await opened(definition, state.directory);
  await expect(damaged.execute('all', ["SELECT body FROM search('before')"])).rejects.toThrow(state.directory);
  expect(damaged.failures).toMatchObject([{ code: 'E_DATA_DAMAGED' }]);
});

test('other errors that all members share are replies, even if they have no JSON', async () => {
  const definition = anySql(['CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)']);
  const odd = (): never => {
    throw Object.assign(new Error('odd'), { code: 1n });
  };
  const state = await opened({ ...definition, commands: { ...definition.commands, odd } });
  await expect(state.execute('odd')).rejects.toThrow('odd');
  await expect(state.execute('each', ['SELECT zeroblob(3e9)'])).rejects.toMatchObject({ code: 'SQLITE_TOOBIG' });
  await expect(state.execute('all', ['INSERT INTO t VALUES (?) RETURNING 1', '9223372036854775807'])).rejects.toThrow(
    'The largest rowid',
  );
  expect(await state.execute('all', ['INSERT INTO t VALUES (NULL) RETURNING id'])).toEqual([{ id: 1 }]);
  expect(state.failures).toEqual([]);
});

test.each([
  'INSERT INTO t VALUES (9223372036854775807), (NULL)',
  'INSERT OR REPLACE INTO t VALUES (9223372036854775806), (NULL), (NULL)',
  'UPDATE t SET id = 9223372036854775807',
  'UPDATE sqlite_sequence SET seq = 9223372036854775807',
])('a table with AUTOINCREMENT never runs out of rowids: %s', async (statement) => {
  const create = 'CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT)';
  const state = await opened(anySql([create, 'ALTER TABLE t RENAME TO "it\'s"', create]));
  await state.execute('each', ['INSERT INTO t VALUES (NULL)']);
  await expect(state.execute('each', [statement, 'INSERT INTO t VALUES (NULL)'])).rejects.toThrow('The largest rowid');
  expect(await state.execute('all', ['INSERT INTO t VALUES (NULL) RETURNING id'])).toEqual([{ id: 2 }]);
  expect(state.failures).toEqual([]);
});

test('integers are exact or refused', async () => {
  const definition = anySql(['CREATE TABLE t (n INTEGER, label TEXT)', 'INSERT INTO t VALUES (9007199254740993, NULL)']);
  const stored = (sql: Sql): unknown => sql.get('SELECT n FROM t')?.['n'];
  const commands = {
    ...definition.commands,
    addNumber: (sql: Sql) => sql.run('UPDATE t SET n = ?', (stored(sql) as number) + 2),
    addBigInt: (sql: Sql) => sql.run('UPDATE t SET n = ?', (stored(sql) as bigint) + 2n),
  };
  const state = await opened({ ...definition, commands });
  await expect(state.execute('addNumber')).rejects.toThrow('Cannot mix BigInt');
  await expect(state.read('all', ['SELECT n FROM t'])).rejects.toThrow('Return it as text');
  await expect(state.execute('all', ['UPDATE t SET n = 0 RETURNING 1 << 60'])).rejects.toThrow('Return it as text');
  await expect(state.execute('all', ['UPDATE t SET n = ?', 2 ** 53])).rejects.toThrow('may have been rounded');
  await expect(state.execute('all', ['UPDATE t SET n = :n', { n: -(2 ** 63) }])).rejects.toThrow('may have been rounded');
  await state.execute('addBigInt');
  await state.execute('all', ["UPDATE t SET label = ?, n = n + ? WHERE '?' <> ? RETURNING 1", 1, [2, 3]]);
  await state.execute('all', ['UPDATE t SET n = (:one * n) - (@two) RETURNING 1', { one: 1, two: -2 }]);
  // The text and the quotient are those of the driver, on which existing programs rely.
  expect(
    await state.read('all', ['SELECT CAST(n AS TEXT) AS n, label, (1 + ?) / 2 AS half, ? AS huge FROM t', 2, 1e300]),
  ).toEqual([{ n: '9007199254740999', label: '1.0', half: 1.5, huge: 1e300 }]);
});

test('functions for dates give the results of SQLite, whatever they were asked before', async () => {
  const state = await opened(anySql([]));
  const plain = new Sqlite(':memory:');
  const days = ['2024-02-29', '2023-02-31', '2023-12-31', '2023-13-01', '9999-12-31'];
  const hours = ['', ' 00:00', ' 00:00Z', ' 23:59:59.999', ' 23:59:59.9999', ' 24:00', ' 23:00-02:00', ' 25:00', 'x'];
  const seconds = [0, 86_399, 86_400, -1, 0.5, 253_402_300_799, 253_402_300_800, -210_866_760_000, -210_866_760_001];
  const values = JSON.stringify([...days.flatMap((day) => hours.map((hour) => day + hour)), ...seconds, null]);
  const calls = [
    'date(',
    'datetime(',
    "strftime('%d %e %F %G %g %j %m %U %u %V %W %w %Y', ",
    "strftime('%Y', ",
    "strftime('%d %H', ",
  ];
  for (const call of calls)
    for (const modifier of ['', ", 'unixepoch'", ", '+1 hour'", ", 'subsec'"]) {
      const text = `SELECT ${call}value${modifier}) AS result FROM json_each(?)`;
      expect(await state.read('all', [text, values]), text).toEqual(plain.prepare(text).all(values));
    }
});

test('date(column) runs a statement for each day, not for each row', async () => {
  const state = await opened(anySql([`CREATE TABLE t AS ${upTo(5000)} SELECT datetime(1e9 + i, 'unixepoch') AS at FROM n`]));
  const spy = vi.spyOn(Object.getPrototypeOf(new Sqlite(':memory:').prepare('SELECT 1')) as Sqlite.Statement, 'get');
  onTestFinished(() => spy.mockRestore());
  expect(await state.read('value', 'SELECT max(date(at)) FROM t')).toBe('2001-09-09');
  expect(spy).toHaveBeenCalledOnce();
});

test('ordinary names and statements are accepted', async () => {
  const state = await opened(
    anySql(['CREATE TABLE t (rollback UNIQUE REFERENCES t (rollback) NOT DEFERRABLE INITIALLY DEFERRED)']),
  );
  await state.execute('each', [
    'INSERT INTO t (rollback) VALUES (1)',
    'REINDEX',
    'CREATE VIEW v AS SELECT temp.rollback FROM t temp',
  ]);
  expect(await state.read('value', 'SELECT temp.rollback FROM v AS temp WHERE 0 OR rollback')).toBe(1);
  expect(await state.read('all', ['EXPLAIN DELETE FROM t'])).toContainEqual(expect.objectContaining({ opcode: 'Halt' }));
  for (const text of ['ANALYZE', 'VACUUM']) await expect(state.read('all', [text])).rejects.toThrow('A query must not write');
});

test('the planner follows the stored statistics, so that a restarted member has the plans of the others', async () => {
  const indexes = ['CREATE INDEX selective ON t (a)', 'CREATE INDEX useless ON t (b)'];
  const state = await opened(anySql([`CREATE TABLE t AS ${upTo(200)} SELECT i AS a, 0 AS b FROM n`, ...indexes]));
  const plan = async (): Promise<unknown> =>
    (await state.read('all', ['EXPLAIN QUERY PLAN SELECT * FROM t WHERE a = 1 AND b = 0']))[0]?.['detail'];
  await state.execute('each', ['ANALYZE']);
  expect(await plan()).toContain('selective');
  await state.execute('each', ['DELETE FROM sqlite_stat1', 'DELETE FROM sqlite_stat4']);
  await state.checkpoint();
  expect(await plan()).toContain('useless');
  await expect(state.execute('each', ['ANALYZE', 'SELECT FROM'])).rejects.toThrow('syntax error');
  expect(await plan()).toContain('useless');
});

test('CURRENT_TIMESTAMP is the time of the command, also as the default of an imported table', async () => {
  const state = await opened(anySql([]));
  const restore = (schema: string): void => {
    const sink = state.machine.restore();
    sink.write(new Sqlite(':memory:').exec(schema).serialize());
    sink.finish();
  };
  const defaults = ["datetime('now')", "strftime('%s', 'NOW')", "strftime('%Y-%m')", 'unixepoch()', 'hex(randomblob(16))'];
  const trigger = "CREATE TRIGGER r AFTER INSERT ON t BEGIN UPDATE t SET x = date(max(x), 'localtime'); END";
  for (const schema of [...defaults.map((call) => `CREATE TABLE t (x DEFAULT (${call}))`), `CREATE TABLE t (x); ${trigger}`])
    expect(() => restore(schema), schema).toThrow("Before the import, replace 'now' with CURRENT_TIMESTAMP");
  restore("CREATE TABLE changes (at DEFAULT CURRENT_TIMESTAMP, s DEFAULT (unixepoch(CURRENT_DATE)), zone DEFAULT 'utc')");
  expect(await state.execute('all', ['INSERT INTO changes DEFAULT VALUES RETURNING at, s, CURRENT_TIME AS time'])).toEqual([
    { at: '1970-01-02 00:00:00', s: 86_400, time: '00:00:00' },
  ]);
  await expect(state.read('value', 'SELECT CURRENT_TIMESTAMP')).rejects.toThrow('Only commands have a time');
});

test.each([
  ['by itself once it is nearly empty', ['DELETE FROM t WHERE rowid < 1999'], 1999],
  ['after VACUUM', ['UPDATE t SET x = NULL', 'DELETE FROM t WHERE rowid < 3', 'VACUUM'], 3],
])('the file and its exports shrink %s, and rowids stay', async (_when, texts, firstRowid) => {
  const definition = anySql([`CREATE TABLE t AS ${upTo(2000)} SELECT zeroblob(900) AS x FROM n`]);
  const state = await opened(definition);
  expect((await state.checkpoint()).bytes).toBeGreaterThan(1_800_000);
  await state.execute('each', texts);
  expect(state.durable.pressure()).toBeGreaterThanOrEqual(1);
  const { bytes } = await state.checkpoint();
  await state.close();
  expect(bytes).toBeLessThan(40_000);
  expect(readdirSync(join(state.directory, 'member'))).toEqual(['current.db', 'state-1.db']);
  expect(statSync(join(state.directory, 'member/state-1.db')).size).toBe(bytes);
  expect(await (await opened(definition, state.directory)).read('value', 'SELECT min(rowid) FROM t')).toBe(firstRowid);
});
