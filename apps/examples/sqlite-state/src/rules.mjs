import Sqlite from 'better-sqlite3';

const literalsAndComments = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?(?:\*\/|$)/gu;
/** @type {[RegExp, string][]} */
const forbidden = [
  [
    /^(?!\s*(?:SELECT|VALUES|WITH|INSERT|REPLACE|UPDATE|DELETE|CREATE|ALTER|DROP)\b)/iu,
    'may only read or change rows and the schema',
  ],
  [/\bROLLBACK\b/iu, 'must not use ROLLBACK, which would erase earlier commands. Use ABORT'],
  [/\bINITIALLY\s+DEFERRED\b/iu, 'must not defer a foreign key, which would fail a checkpoint'],
  [/^\s*CREATE\s+TEMP|\btemp\s*\./iu, 'must not use temporary tables, which a restart loses'],
];
const unrepeatable = 'random randomblob changes total_changes last_insert_rowid current_date current_time current_timestamp';
/** The functions for dates, each with the number of arguments below which it reads the clock. */
const dateFunctions = { date: 1, time: 1, datetime: 1, julianday: 1, unixepoch: 1, strftime: 2, timediff: 2 };
/** Still has SQLite's own functions for dates. @type {Sqlite.Database | undefined} */
let calendar;

/** Throws if a statement could break the open transaction. It guards against mistakes, not against hostile SQL. @param {string} text */
export function checkStatement(text) {
  const words = text.replaceAll(literalsAndComments, ' ');
  for (const [pattern, rule] of forbidden) if (pattern.test(words)) throw new Error(`A statement ${rule}: ${text}`);
}

/** Makes calls fail whose results would differ between members, also in defaults and triggers. @param {Sqlite.Database} connection */
export function restrictFunctions(connection) {
  const refuse = (/** @type {string} */ name) => {
    throw new Error(`${name}() would differ between members. Use the stamp, the command or RETURNING.`);
  };
  for (const name of unrepeatable.split(' ')) connection.function(name, { varargs: true }, () => refuse(name));
  for (const [name, minArguments] of Object.entries(dateFunctions))
    connection.function(name, { varargs: true, deterministic: true, safeIntegers: true }, (...values) => {
      const time = String(values[minArguments - 1] ?? '');
      const isLocal = values.some((value) => /^(?:now|localtime|utc)\b/iu.test(String(value)));
      if (values.length < minArguments || /^subsec/iu.test(time) || isLocal) refuse(name);
      calendar ??= new Sqlite(':memory:').defaultSafeIntegers();
      return calendar
        .prepare(`SELECT ${name}(${values.map(() => '?').join()})`)
        .pluck()
        .get(values);
    });
}
