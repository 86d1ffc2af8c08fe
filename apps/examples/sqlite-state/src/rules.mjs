const literalsAndComments = /'[^']*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|--.*|\/\*[^]*?(?:\*\/|$)/gu;
/** @type {[RegExp, string][]} */
const forbidden = [
  [
    /^(?!\s*(?:VACUUM[\s;]*$|(?:EXPLAIN\s+(?:QUERY\s+PLAN\s+)?)?(?:SELECT|VALUES|WITH|INSERT|REPLACE|UPDATE|DELETE|CREATE|ALTER|DROP|ANALYZE|REINDEX)\b))/iu,
    'may only read or change rows and the schema. The transaction and the connection belong to the engine',
  ],
  [
    /\b(?:(?:INSERT|UPDATE)\s+OR\s+|ON\s+CONFLICT\s+|RAISE\s*\(\s*)ROLLBACK\b/iu,
    'must not use ROLLBACK, which would erase earlier commands. Use ABORT',
  ],
  [/(?<!\bNOT\s+)\bDEFERRABLE\s+INITIALLY\s+DEFERRED\b/iu, 'must not defer a foreign key, which would fail a checkpoint'],
  [
    /^\s*CREATE\s+(?:TEMP|(?:\w+\s+)?(?:TABLE|VIEW|TRIGGER|INDEX)\s*(?:IF\s+NOT\s+EXISTS\s*)?"?temp"?\s*\.)/iu,
    'must not use temporary tables, which a restart loses',
  ],
  [
    /\b(?:INTO|UPDATE(?:\s+OR\s+\w+)?|DELETE\s+FROM|TABLE(?:\s+IF\s+EXISTS)?)\s+(?:"?main"?\s*\.\s*)?"?quorate\b/iu,
    "must not change the table quorate, which is the engine's",
  ],
  [/\bpragma_optimize\b/iu, 'must not use pragma_optimize, which depends on the queries of one member. Use ANALYZE'],
];
/** What edition 1 refuses. */
const forbiddenAtFirst =
  /^(?!\s*(?:SELECT|VALUES|WITH|INSERT|REPLACE|UPDATE|DELETE|CREATE|ALTER|DROP)\b)|\bROLLBACK\b|\bINITIALLY\s+DEFERRED\b|^\s*CREATE\s+TEMP|\btemp\s*\./iu;
/** The calls that `restrictFunctions` refuses whatever the rows are. */
const unrepeatable =
  /\b(?:random|changes|total_changes|last_insert_rowid|date|time|datetime|julianday|unixepoch)\s*\(\s*\)|\brandomblob\s*\(|\bstrftime\s*\(\s*(?:"\w*")+\s*(?:\)|,\s*"subsec)|\b(?:date|time|datetime|julianday|unixepoch|strftime|timediff)\s*\((?:\s*"subsec|(?:[^()]|\([^()]*\))*"(?:now|localtime|utc)")/iu;

/**
 * The edition of the rules for commands. Members must agree on what a command does, also when they replay it after an upgrade, so the
 * leader writes an edition into each command. Edition 1 refuses more statements, and rounds integers as the driver does.
 */
export const newestEdition = 2;
/** The newest rules, in a form at which a release without editions stops. That release loses rows in a rebuild, so it must not go on. */
export const rebuiltEdition = 3;
/** Stored from a rebuild until the next command, which shows whether the leader has rebuilt the table in the same way. */
export const unconfirmedEdition = 4;
export const editionAdvice = 'Upgrade quorate-state-sqlite on all members, then add a migration, even an empty one';

/** Returns a statement without comments. Each literal or quoted name is in double quotes, and empty unless it is one word. @param {string} text */
export function wordsOf(text) {
  return text.replaceAll(literalsAndComments, (match) =>
    /^[-/]/u.test(match) ? ' ' : `"${/^.(\w*).$/u.exec(match)?.[1] ?? ''}"`,
  );
}

/** Throws if a statement could break the open transaction. It guards against mistakes, not against hostile SQL. @param {string} text */
export function checkStatement(text, edition = newestEdition) {
  if (edition === 1 && !forbiddenAtFirst.test(text.replaceAll(literalsAndComments, ' '))) return;
  const words = wordsOf(text);
  for (const [pattern, rule] of forbidden) if (pattern.test(words)) throw new Error(`A statement ${rule}: ${text}`);
  if (edition === 1) throw new Error(`A statement needs the newest rules. ${editionAdvice}: ${text}`);
}

/** Throws if a table or trigger of an imported database would make writes fail. @param {string} text */
export function checkImported(text) {
  if (!unrepeatable.test(wordsOf(text))) return;
  const advice = "Before the import, replace 'now' with CURRENT_TIMESTAMP, and remove random values and local times";
  throw new Error(`A default or trigger would differ between members. ${advice}: ${text}`);
}

/** Returns the table that a statement drops. @param {string} text */
export function droppedTable(text) {
  if (!/^\s*DROP\s+TABLE\b/iu.test(wordsOf(text))) return undefined;
  const bare = text.replaceAll(literalsAndComments, (match) => (/^[-/]/u.test(match) ? ' ' : match));
  const name = bare.match(/(?:'[^']*')+|(?:"[^"]*")+|(?:`[^`]*`)+|\[[^\]]*\]|[^\s.;'"`[]+/gu)?.at(-1) ?? '';
  return /^['"`[]/u.test(name) ? name.slice(1, -1).replaceAll(name[0].repeat(2), name[0]) : name;
}
