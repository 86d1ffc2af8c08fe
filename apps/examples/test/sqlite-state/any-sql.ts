import type { Definition, Sql } from '../../sqlite-state/src/state.mjs';

type Statement = [text: string, ...values: unknown[]];

const each = (sql: Sql, texts: readonly string[]): void => texts.forEach((text) => sql.run(text));
const all = (sql: Sql, [text, ...values]: Statement) => sql.all(text, ...values);

/** A state that runs any statement, and has a migration for each list of statements. */
export function anySql(...migrations: string[][]) {
  return {
    name: 'any',
    migrations: migrations.map((texts) => (sql: Sql) => each(sql, texts)),
    commands: { each, all },
    queries: { all, value: (sql: Sql, text: string) => Object.values(sql.get(text) ?? {})[0] },
  } satisfies Definition;
}
