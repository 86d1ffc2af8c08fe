import { readFileSync, statSync } from 'node:fs';
import { at } from '@quorate/interface';
import { decodeFile, notUtf8 } from '@quorate/server/internal';
import { dataExit, filesExit } from '../cli/exit-codes.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { MatrixError, refuseOversized, tablesIn } from './site-table.ts';
import type { SiteTable } from './site-table.ts';
import { sitePosition } from './sites.ts';
import type { Sites } from './sites.ts';

const maxBytes = 16_000_000;
const maxSitesInUse = 64;
const maxRoundTripMs = 2000;

interface Cell {
  readonly text: string;
  /** Says where the cell is. */
  readonly label: string;
}

/** Picks the sites that a command uses. `usual` are those of the file's first table. */
type Choose = (names: readonly string[], usual: readonly string[]) => readonly string[];

/**
 * Reads the round trips between the chosen sites, in milliseconds and in the order of the file. The other sites may have gaps. One
 * direction of a pair is enough; two are averaged. Throws a {@link Refusal} that names the cause and the cell.
 */
export function readSites(path: string, choose: Choose = (_, usual) => usual): Sites {
  try {
    const text = decodeFile(bytesOf(path));
    if (text === undefined) throw new MatrixError(`it ${notUtf8}.`);
    if (text.trim() === '') throw new MatrixError('it is empty. Give a matrix of round trips between sites.');
    return sitesOf(tablesIn(text), choose);
  } catch (error) {
    throw error instanceof MatrixError ? new Refusal(`E_MATRIX: ${path}: ${error.message}`, dataExit) : error;
  }
}

function bytesOf(path: string): Buffer {
  let bytes;
  try {
    bytes = statSync(path).size > maxBytes ? undefined : readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new Refusal(`E_FILE: ${path} cannot be read (${code}). Give a table of round trips between sites.`, filesExit);
  }
  if (bytes === undefined)
    throw new MatrixError('it is larger than 16 MB. Keep only the matrix, with one figure for each pair of sites.');
  return bytes;
}

function sitesOf(tables: readonly SiteTable[], choose: Choose): Sites {
  const lists = tables.map(namesOf);
  const all = [...new Set(lists.flat())];
  const chosen = new Set(choose(all, at(lists, 0)));
  const names = all.filter((name) => chosen.has(name));
  const flags = '--client-sites, and --member-sites or --placement';
  if (names.length > maxSitesInUse)
    throw new MatrixError(`${names.length} sites would be used, and the limit is ${maxSitesInUse}. Choose with ${flags}.`);
  if (names.length === all.length) refuseStrays(at(tables, 0), at(lists, 0), flags);
  const between = roundTripsIn(tables, all);
  const roundTripsMs = names.map((a) => names.map((b) => between(a, b)));
  const missing = names.flatMap((a, i) => names.flatMap((b, j) => (i < j && Number.isNaN(between(a, b)) ? `${a} and ${b}` : [])));
  if (missing.length === 0) return { names, roundTripsMs };
  const pairs = `${missing.slice(0, 4).join('; ')}${missing.length > 4 ? `; and ${missing.length - 4} more pairs` : ''}`;
  const advice = `Give each pair a figure above 0 and check the spelling of the names, or choose other sites with ${flags}.`;
  throw new MatrixError(`it has no round trip between ${pairs}. ${advice}`);
}

/** Returns a function that gives the round trip of a pair, or NaN. Each direction comes from the first table that has it. */
function roundTripsIn(tables: readonly SiteTable[], all: readonly string[]): (a: string, b: string) => number {
  const isDecimal = (text: string): boolean => /^[+\d]*,\d/u.test(text) && !/^[1-9],\d{3}(?!\d)/u.test(text);
  const hasDecimalComma = tables.some(({ rows }) => rows.some(({ cells }) => cells.some(isDecimal)));
  const first = (from: string, to: string): Cell[] => tables.flatMap((table) => cellAt(table, from, to) ?? []).slice(0, 1);
  const given = (a: string, b: string): readonly { ms: number; label: string }[] =>
    [...first(a, b), ...first(b, a)].map((cell) => ({ ms: millisecondsOf(cell, hasDecimalComma), label: cell.label }));
  const positiveMs = (a: string, b: string): number => given(a, b).find(({ ms }) => ms > 0)?.ms ?? Number.NaN;
  // Published tables write 0 where they have no data. Sites that really are in one place are equally far from all others.
  const isOnePlace = (a: string, b: string): boolean => {
    const gapsMs = all.map((other) => Math.abs(positiveMs(a, other) - positiveMs(b, other))).filter((ms) => ms >= 0);
    return gapsMs.length > 0 && gapsMs.every((ms) => ms <= 2);
  };
  return (a, b) => {
    const [there, back = there] = given(a, b).filter(({ ms }) => ms > 0);
    if (there === undefined || back === undefined)
      return a === b || (given(a, b).length > 0 && isOnePlace(a, b)) ? 0 : Number.NaN;
    // In published tables, the directions between nearby regions differ by a third and more.
    if (Math.abs(there.ms - back.ms) <= Math.max(10, Math.min(there.ms, back.ms))) return (there.ms + back.ms) / 2;
    const both = `${there.label} is ${there.ms} ms, but ${back.label} is ${back.ms} ms`;
    throw new MatrixError(`${both}. A round trip takes about as long from either end: correct one of them, or leave it empty.`);
  };
}

/** A triangle may lack the row of one site and the column of another, so both contribute names. */
function namesOf({ columns, rows }: SiteTable): readonly string[] {
  const lists = { columns: columns.filter(Boolean), rows: rows.map(({ name }) => name).filter(Boolean) };
  refuseOversized(Math.max(lists.columns.length, lists.rows.length));
  for (const [kind, list] of Object.entries(lists)) {
    const repeated = list.find((name, i) => sitePosition(list, name) < i);
    if (repeated !== undefined)
      throw new MatrixError(`two ${kind} are named ${repeated}. Give each site one row and one column.`);
  }
  for (const { name, cells, line } of rows) {
    if (name === '' && cells.some(isFilled))
      throw new MatrixError(`a row${where(line)} has round trips, but no name. Put its site in the first column.`);
    const extra = cells.find((text, i) => (columns[i] ?? '') === '' && isFilled(text));
    const what = `the row of ${name}${where(line)} has "${extra}" in a column without a site`;
    if (extra !== undefined) throw new MatrixError(`${what}. Name the column, or quote decimal commas.`);
  }
  const names = [...lists.columns, ...lists.rows.filter((name) => sitePosition(lists.columns, name) < 0)];
  if (names.length < 2) throw new MatrixError('it has fewer than two sites. Give the round trips between at least two.');
  return names;
}

/** Totals, remarks and misspelled names would otherwise become sites. */
function refuseStrays(table: SiteTable, names: readonly string[], flags: string): void {
  const summary = names.find((name) => /^(?:(?:grand )?total|sum|average|avg|mean|median|min|max)$/iu.test(name));
  if (summary !== undefined) throw new MatrixError(`"${summary}" looks like a summary, not a site. Remove or rename it.`);
  const isTriangle = !names.some((a) => names.some((b) => a !== b && cellAt(table, a, b) && cellAt(table, b, a)));
  if (isTriangle) return;
  const rowNames = table.rows.map(({ name }) => name);
  const strays = names.flatMap((name) => {
    if (sitePosition(table.columns, name) < 0) return [`"${name}" has no column`];
    return sitePosition(rowNames, name) < 0 ? [`"${name}" has no row`] : [];
  });
  const advice = `Give each site a row and a column with the same name and remove anything else, or choose with ${flags}.`;
  if (strays.length > 0) throw new MatrixError(`${strays.slice(0, 4).join(', and ')}. ${advice}`);
}

const isFilled = (text: string): boolean => !/^(?:[\p{Pd}−]*|x|#?n\/?a|nan|null)$/iu.test(text);
const where = (line: number | undefined): string => (line === undefined ? '' : ` (line ${line})`);

function cellAt({ columns, rows }: SiteTable, from: string, to: string): Cell | undefined {
  const row = rows.find(({ name }) => name.toLowerCase() === from.toLowerCase());
  const text = row?.cells[sitePosition(columns, to)] ?? '';
  return isFilled(text) ? { text, label: `${from} to ${to}${where(row?.line)}` } : undefined;
}

function millisecondsOf({ text, label }: Cell, hasDecimalComma: boolean): number {
  const refuse = (why: string): MatrixError => new MatrixError(`${label} is "${text.slice(0, 40)}", which ${why}.`);
  if (/^[-−(]\s*\d/u.test(text)) throw refuse('is negative. Give the round trip in milliseconds');
  const digits = /^\+?((?:\d+[.,]?\d*|[.,]\d+)(?:e[+-]?\d+)?)\s*(?:ms)?$/iu.exec(text)?.[1];
  if (digits === undefined) throw refuse('is not a number of milliseconds. Write it as 12.5 or 12.5 ms');
  if (digits.includes(',') && !hasDecimalComma)
    throw refuse(`is ambiguous. Write ${digits.replace(',', '')} or ${digits.replace(',', '.')}`);
  const ms = Number(digits.replace(',', '.'));
  if (ms > maxRoundTripMs) throw refuse(`is above the limit of ${maxRoundTripMs} ms. Check that the unit is milliseconds`);
  return ms;
}
