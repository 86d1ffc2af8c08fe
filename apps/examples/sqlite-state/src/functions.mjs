import Sqlite from 'better-sqlite3';
import { editionAdvice } from './rules.mjs';

const unrepeatable = ['random', 'randomblob', 'changes', 'total_changes', 'last_insert_rowid'];
/** Each keyword's part of an ISO 8601 time. */
const keywords = { current_date: [0, 10], current_time: [11, 19], current_timestamp: [0, 19] };
/** The functions for dates, each with the number of arguments below which it reads the clock. */
const minArguments = { date: 1, time: 1, datetime: 1, julianday: 1, unixepoch: 1, strftime: 2, timediff: 2 };
const local = /^(?:now|localtime|utc)\b/iu;
const utcTime = /^\d{4}-\d\d-\d\d(?:[ T](?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d{1,3})?)?Z?)?$/u;
const dayFormat = /^(?:[^%]|%[deFGgjmUuVWwY])*$/u;
const maxDays = 20_000;
/** Still has SQLite's own functions for dates. @type {Sqlite.Database | undefined} */
let calendar;
const dateFunctions = Object.entries(minArguments).map(([name, count]) => ({ name, call: byDay(name, builtIn(name, count)) }));

/**
 * Makes calls fail whose results would differ between members, also in defaults and triggers.
 * @param {Sqlite.Database} connection @param {() => number | undefined} wallMs The time of the running command, if it may use that.
 */
export function restrictFunctions(connection, wallMs) {
  for (const name of unrepeatable)
    connection.function(name, { varargs: true }, () => refuse(`${name}()`, 'Use the stamp, the command or RETURNING'));
  for (const [name, [start, end]] of Object.entries(keywords))
    connection.function(name, { varargs: true }, () => {
      const timeMs = wallMs() ?? refuse(name.toUpperCase(), `Only commands have a time. If this is one: ${editionAdvice}`);
      return new Date(timeMs).toISOString().slice(start, end).replace('T', ' ');
    });
  for (const { name, call } of dateFunctions)
    connection.function(name, { varargs: true, deterministic: true, safeIntegers: true }, (...values) => call(values));
}

/**
 * Returns SQLite's own function, without its access to the clock. `'now'` cannot be the command's time, because an index may store the result.
 * @param {string} name @param {number} count @returns {(values: unknown[]) => unknown}
 */
function builtIn(name, count) {
  /** @type {Sqlite.Statement[]} */
  const statements = [];
  // As a time `subsec` means now, and as a modifier it is harmless.
  const isLocal = (/** @type {unknown} */ value, /** @type {number} */ i) =>
    typeof value !== 'bigint' && (local.test(String(value)) || (i < count && /^subsec/iu.test(String(value))));
  return (values) => {
    if (values.length < count || values.some(isLocal))
      refuse(`${name}()`, 'Use CURRENT_TIMESTAMP in a command, or pass a time in UTC');
    calendar ??= new Sqlite(':memory:').defaultSafeIntegers();
    statements[values.length] ??= calendar.prepare(`SELECT ${name}(${values.map(() => '?').join()})`).pluck();
    return statements[values.length].get(...values);
  };
}

/**
 * Asks SQLite once for each day if the result depends on nothing else, because a second statement for each row would triple the cost.
 * @param {string} name @param {(values: unknown[]) => unknown} call @returns {typeof call}
 */
function byDay(name, call) {
  if (name !== 'date' && name !== 'strftime') return call;
  const time = name === 'date' ? 0 : 1;
  const days = new Map();
  /** @type {unknown} */
  let format = '';
  return (values) => {
    const [value, count] = [values[time], values.length - time];
    let day;
    if (count === 1 && typeof value === 'string' && utcTime.test(value)) day = value.slice(0, 10);
    else if (count === 2 && typeof value === 'bigint' && value >= 0n && values[time + 1] === 'unixepoch')
      day = Math.floor(Number(value) / 86_400);
    if (day === undefined) return call(values);
    if (time > 0 && values[0] !== format) {
      if (typeof values[0] !== 'string' || !dayFormat.test(values[0])) return call(values);
      format = values[0];
      days.clear();
    }
    let result = days.get(day);
    if (result !== undefined) return result;
    if (days.size >= maxDays) days.clear();
    days.set(day, (result = call(values)));
    return result;
  };
}

/** @param {string} what @param {string} advice @returns {never} */
function refuse(what, advice) {
  throw new Error(`${what} would differ between members. ${advice}.`);
}
