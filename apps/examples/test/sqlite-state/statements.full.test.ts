import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodeText } from '@quorate/interface';
import Sqlite from 'better-sqlite3';
import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import type { Definition, Sql } from '../../sqlite-state/src/state.mjs';
import { scratch } from '../sqlite-storage/example.ts';
import { opened } from './opened.ts';

const notes = {
  name: 'notes',
  migrations: [
    (sql) => {
      sql.run('CREATE TABLE notes (text TEXT UNIQUE, at DEFAULT 0)');
      sql.run('CREATE INDEX days ON notes (date(at))');
    },
  ],
  commands: {
    add: (sql, texts: string[]) => texts.map((text) => sql.run('INSERT INTO notes (text) VALUES (?)', text)),
    run(sql, [text, ...values]: [string, ...unknown[]]) {
      sql.run("INSERT INTO notes (text) VALUES ('undone if the command fails')");
      return sql.all(text, ...values);
    },
    day: (sql, _input, stamp) => sql.get("SELECT date(? / 1000, 'unixepoch') AS day, unixepoch(2440588.5) AS s", stamp.wallMs),
    stubborn(sql) {
      for (const text of ['first', 'second'])
        try {
          sql.run('INSERT INTO notes (text) VALUES (?)', text);
        } catch {
          // The engine must notice its failures even so.
        }
    },
    async later(sql: Sql) {
      sql.run("INSERT INTO notes (text) VALUES ('before')");
      await Promise.resolve();
      sql.run("INSERT INTO notes (text) VALUES ('after')");
    },
  },
  queries: {
    texts: (sql) => sql.all<{ text: string }>('SELECT text FROM notes ORDER BY text').map(({ text }) => text),
    erase: (sql) => sql.all('DELETE FROM notes RETURNING text'),
  },
} satisfies Definition;

test('a command that breaks a rule gets an error, is undone, and leaves earlier commands in place', async () => {
  const state = await opened(notes);
  await state.execute('add', ['kept']);
  const control = ['COMMIT', '/* SELECT */ END', 'BEGIN', 'ROLLBACK', 'RELEASE command', 'SAVEPOINT a', "VACUUM INTO 'x'"];
  const calls = "random() randomblob(1) changes() total_changes() last_insert_rowid() date() time('NOW')".split(' ');
  const refusals: [string, string[]][] = [
    ['may only read or change rows', [...control, 'PRAGMA defer_foreign_keys = ON', "ATTACH ':memory:' AS other"]],
    ['may only read or change rows', ['PRAGMA foreign_keys = OFF', 'EXPLAIN PRAGMA ignore_check_constraints = ON']],
    ['the table quorate', ['DROP TABLE quorate', 'DELETE FROM main."quorate"']],
    ['Use ANALYZE', ['SELECT * FROM pragma_optimize']],
    [
      'must not use ROLLBACK',
      [
        "INSERT OR /**/ rollback INTO notes (text) VALUES ('kept')",
        "WITH t AS (SELECT 1) UPDATE OR ROLLBACK notes SET text = 'kept'",
        'CREATE TABLE t (x UNIQUE ON CONFLICT ROLLBACK)',
        "CREATE TRIGGER t BEFORE INSERT ON notes BEGIN SELECT RAISE(ROLLBACK, 'no'); END",
      ],
    ],
    ['must not defer', ['CREATE TABLE t (x REFERENCES notes (text) DEFERRABLE INITIALLY DEFERRED)']],
    [
      'temporary tables',
      ['CREATE TEMPORARY TABLE t (x)', 'CREATE TABLE temp.t (x)', 'CREATE VIEW IF NOT EXISTS [temp] . v AS SELECT 1'],
    ],
    ['would differ between members', calls.map((call) => `SELECT ${call}`)],
    ['would differ between members', ["SELECT strftime('%s')", "SELECT unixepoch('subsec')", "SELECT date(0, 'localtime')"]],
    [
      'would differ between members',
      ["SELECT timediff('subsec', 0)", "SELECT timediff(0, 'SUBSECOND')", "SELECT date(x'6e6f77')"],
    ],
    [
      'would differ between members',
      ["SELECT date('now' || char(0))", "INSERT INTO notes VALUES ('indexed by day', 'now') RETURNING 1"],
    ],
    ['more than one statement', ['SELECT 1; COMMIT']],
    ['syntax error', ['SELECT FROM']],
  ];
  for (const [message, texts] of refusals)
    for (const text of texts) await expect(state.execute('run', [text]), text).rejects.toThrow(message);
  await expect(state.execute('run', ['SELECT datetime(?)', 'now'])).rejects.toThrow('would differ between members');
  await expect(state.execute('run', ['SELECT ?', true])).rejects.toThrow('can only bind');
  await expect(state.execute('add', ['new', 'kept'])).rejects.toMatchObject({ code: 'SQLITE_CONSTRAINT_UNIQUE' });
  await expect(state.execute('later')).rejects.toThrow('must be synchronous');
  await expect(state.read('erase')).rejects.toThrow('A query must not write');
  await state.checkpoint();
  expect(await state.read('texts')).toEqual(['kept']);
  expect(state.failures).toEqual([]);
});

test('statements may compute with the time of the stamp, and have forbidden words in their literals', async () => {
  const state = await opened(notes);
  expect(await state.execute('day')).toEqual({ day: '1970-01-02', s: 86_400 });
  expect(await state.execute('run', [`SELECT 'it''s a ROLLBACK' AS "rollback" -- COMMIT`])).toEqual([
    { rollback: "it's a ROLLBACK" },
  ]);
  expectTypeOf(await state.read('texts')).toEqualTypeOf<string[]>();
  // @ts-expect-error The input of a command is checked.
  await expect(state.execute('add', 'no array')).rejects.toThrow('not a function');
});

test('the leader refuses a request that is no command', async () => {
  const { machine } = await opened(notes);
  for (const text of ['', '{', 'null', '{"type":"texts"}', '{"type":"constructor"}'])
    expect(() => machine.prepare?.(encodeText(text), { clusterMs: 0, wallMs: 0 }), text).toThrow(/JSON|null|unknown type/u);
});

test.each([
  ['SQLITE_IOERR_WRITE', 'E_DISK_IO'],
  ['SQLITE_FULL', 'E_DISK_FULL'],
  ['SQLITE_CONSTRAINT_UNIQUE', 'E_STATE_MACHINE'],
])('%s with a lost transaction stops the member with %s, even if the command catches it', async (code, expected) => {
  const state = await opened(notes);
  await state.checkpoint();
  await state.execute('add', ['unsaved']);
  const prototype = Object.getPrototypeOf(new Sqlite(':memory:').prepare('SELECT 1')) as Sqlite.Statement;
  const run = Reflect.get(prototype, 'run');
  const spy = vi.spyOn(prototype, 'run').mockImplementation(function (this: Sqlite.Statement, ...values) {
    if (values[0] !== 'first') return run.apply(this, values);
    this.database.exec('ROLLBACK');
    throw new Sqlite.SqliteError('injected', code);
  });
  onTestFinished(() => spy.mockRestore());
  await expect(state.execute('stubborn')).rejects.toThrow(state.directory);
  expect(state.failures).toMatchObject([{ code: expected }]);
  await expect(state.checkpoint()).rejects.toThrow(state.directory);
  await state.close();
  expect(await (await opened(notes, state.directory)).read('texts')).toEqual([]);
});

test('a migration runs once, when its version becomes active, and checkpoints name the version of their schema', async () => {
  const next = { ...notes, migrations: [...notes.migrations, (sql: Sql) => sql.run("INSERT INTO notes VALUES ('v2', 0)")] };
  const state = await opened(next);
  expect([state.machine.version, (await state.checkpoint()).version, await state.read('texts')]).toEqual([2, 1, []]);
  state.machine.versionActivated?.(2);
  expect((await state.checkpoint()).version).toBe(2);
  await state.close();
  const again = await opened(next, state.directory);
  again.machine.versionActivated?.(2);
  expect(await again.read('texts')).toEqual(['v2']);
});

test('a restore refuses what is no whole database, or has a schema that breaks a rule, and keeps the state', async () => {
  const state = await opened(notes);
  await state.execute('add', ['kept']);
  const path = join(scratch(), 'other.db');
  new Sqlite(path).exec('CREATE TABLE t (x UNIQUE ON CONFLICT ROLLBACK)').close();
  const sound = new Sqlite(':memory:').exec('CREATE TABLE t (x)').serialize();
  for (const [bytes, message] of [
    [readFileSync(path), 'must not use ROLLBACK'],
    [Buffer.alloc(0), 'no whole database'],
    [Buffer.concat([sound, Buffer.alloc(10)]), 'no whole database'],
    [sound.subarray(0, 4096), 'malformed'],
    [Buffer.from(JSON.stringify({ state: 'in memory' })), 'not a database'],
  ] as const) {
    const sink = state.machine.restore();
    sink.write(bytes);
    expect(() => sink.finish()).toThrow(message);
  }
  expect([await state.read('texts'), state.failures]).toEqual([['kept'], []]);
});
