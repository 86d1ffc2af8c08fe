import type { Definition } from '../../sqlite-state/src/state.mjs';

/** A state whose commands add a row of any size. */
export const blobs = {
  name: 'blobs',
  migrations: [(sql) => sql.run('CREATE TABLE blobs (bytes BLOB)')],
  commands: { add: (sql, length: number) => sql.run('INSERT INTO blobs VALUES (zeroblob(?))', length) },
  queries: { lengths: (sql) => sql.all('SELECT length(bytes) AS n FROM blobs ORDER BY rowid').map(({ n }) => n) },
} satisfies Definition;
