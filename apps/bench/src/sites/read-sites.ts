import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { dataExit, filesExit } from '../cli/exit-codes.ts';
import { Refusal } from '../studies/virtual/study.ts';
import { csvTable, jsonTable, MatrixError, refuseOversized } from './site-table.ts';
import type { SiteTable } from './site-table.ts';
import { sitePosition } from './sites.ts';
import type { Sites } from './sites.ts';

const maxBytes = 1_000_000;
const maxRoundTripMs = 2000;

interface Cell {
  readonly from: string;
  readonly to: string;
  readonly text: string;
  /** Says where the cell is. */
  readonly label: string;
}

/**
 * Reads a matrix of round trips in milliseconds, from CSV or JSON. One direction of a pair is enough; two are averaged. Throws a
 * {@link Refusal} that names the cause and the cell.
 */
export function readSites(path: string): Sites {
  try {
    const text = decode(bytesOf(path));
    if (text.trim() === '') throw new MatrixError('it is empty. Give a matrix of round trips between sites.');
    return sitesOf(/^\s*[[{]/u.test(text) ? jsonTable(text) : csvTable(text));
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
    throw new Refusal(
      `E_FILE: ${path} cannot be read (${code}). Give a CSV or JSON file of round trips between sites.`,
      filesExit,
    );
  }
  if (bytes === undefined)
    throw new MatrixError('it is larger than 1 MB. Keep only the matrix, with one figure for each pair of sites.');
  return bytes;
}

/** Decodes a text file in any encoding that editors and spreadsheets write. */
export function decode(bytes: Buffer): string {
  const start = bytes.toString('hex', 0, 4);
  if (start === '504b0304' || start === 'd0cf11e0') throw new MatrixError('it is a workbook. Save the sheet as CSV.');
  if (/^(?:fffe|..00)/u.test(start)) return new TextDecoder('utf-16le').decode(bytes);
  if (/^(?:feff|00)/u.test(start)) return new TextDecoder('utf-16be').decode(bytes);
  return new TextDecoder(isUtf8(bytes) ? 'utf-8' : 'windows-1252').decode(bytes);
}

function sitesOf(table: SiteTable): Sites {
  const names = namesOf(table);
  const cells = cellsOf(table);
  refuseStrays(table, names, cells);
  const hasDecimalComma = cells.some(({ text }) => /,/u.test(text) && !/^[1-9],\d{3}(?!\d)/u.test(text));
  const given = names.map(() => names.map((): { ms: number; label: string } | undefined => undefined));
  for (const cell of cells) {
    const row = given[sitePosition(names, cell.from)] ?? [];
    row[sitePosition(names, cell.to)] = { ms: millisecondsOf(cell, hasDecimalComma), label: cell.label };
  }
  const missing: string[] = [];
  const between = (i: number, j: number): number => {
    const [there = given[j]?.[i], back = there] = [given[i]?.[j], given[j]?.[i]];
    if (there === undefined || back === undefined) {
      if (i < j) missing.push(`${names[i]} and ${names[j]}`);
      return 0;
    }
    if (Math.abs(there.ms - back.ms) <= Math.max(5, Math.max(there.ms, back.ms) / 4)) return (there.ms + back.ms) / 2;
    const both = `${there.label} is ${there.ms} ms, but ${back.label} is ${back.ms} ms`;
    throw new MatrixError(`${both}. A round trip takes about as long from either end: correct one of them, or leave it empty.`);
  };
  const roundTripsMs = names.map((_, i) => names.map((__, j) => between(i, j)));
  if (missing.length === 0) return { names, roundTripsMs };
  const pairs = `${missing.slice(0, 4).join('; ')}${missing.length > 4 ? `; and ${missing.length - 4} more pairs` : ''}`;
  throw new MatrixError(
    `it has no round trip between ${pairs}. Fill in one direction of each pair, and check the spelling of the names.`,
  );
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
  const names = [...lists.columns, ...lists.rows.filter((name) => sitePosition(lists.columns, name) < 0)];
  refuseOversized(names.length);
  if (names.length < 2) throw new MatrixError('it has fewer than two sites. Give the round trips between at least two.');
  return names;
}

/** Totals, remarks and misspelled names would otherwise become sites. */
function refuseStrays({ columns, rows }: SiteTable, names: readonly string[], cells: readonly Cell[]): void {
  const summary = names.find((name) => /^(?:(?:grand )?total|sum|average|avg|mean|median|min|max)$/iu.test(name));
  if (summary !== undefined) throw new MatrixError(`"${summary}" looks like a summary, not a site. Remove or rename it.`);
  const pairs = new Set(
    cells.map(({ from, to }) =>
      [from, to]
        .map((name) => sitePosition(names, name))
        .sort((a, b) => a - b)
        .join(),
    ),
  );
  const isTriangle = pairs.size === cells.length;
  if (isTriangle) return;
  const rowNames = rows.map(({ name }) => name);
  const strays = names.flatMap((name) => {
    if (sitePosition(columns, name) < 0) return [`"${name}" has no column`];
    return sitePosition(rowNames, name) < 0 ? [`"${name}" has no row`] : [];
  });
  if (strays.length > 0)
    throw new MatrixError(
      `${strays.join(', and ')}. Give each site a row and a column with the same name, and remove anything else.`,
    );
}

/** The cells that are neither empty nor a placeholder. */
function cellsOf({ columns, rows }: SiteTable): readonly Cell[] {
  return rows.flatMap(({ name: from, cells, line }) =>
    cells.flatMap((text, i) => {
      if (/^(?:[\p{Pd}−]*|x|#?n\/?a|nan|null)$/iu.test(text)) return [];
      const to = columns[i] ?? '';
      const where = line === undefined ? '' : ` (line ${line})`;
      if (from === '') throw new MatrixError(`a row${where} has round trips, but no name. Put its site in the first column.`);
      if (to === '')
        throw new MatrixError(
          `the row of ${from}${where} has "${text}" in a column without a site. Name the column, or quote decimal commas.`,
        );
      return [{ from, to, text, label: `${from} to ${to}${where}` }];
    }),
  );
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
