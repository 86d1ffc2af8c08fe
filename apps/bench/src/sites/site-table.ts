import { isRecord } from '@quorate/runtime/internal';
import { parse } from 'csv-parse/sync';
import { siteName, sitePosition } from './sites.ts';

/** A matrix as its file spells it. Rows and columns may differ in order, and cells may be missing. */
export interface SiteTable {
  readonly columns: readonly string[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly string[]; readonly line?: number }[];
}

/** A defect of a matrix. The message lacks the error code and the file. */
export class MatrixError extends Error {
  override readonly name = 'MatrixError';
}

interface Line {
  readonly cells: readonly string[];
  readonly line: number;
}

/** Finds the matrices in JSON, CSV or a page of Markdown. There is at least one. Throws a `MatrixError`. */
export function tablesIn(text: string): readonly SiteTable[] {
  const blocks = markdownTables(text);
  if (blocks.length === 0 && /^\s*[[{]|\n\{\s*"/u.test(text)) return [jsonTable(text)];
  const tables = (blocks.length > 0 ? blocks : [csvLines(text)]).flatMap((lines) => matrixIn(lines) ?? []);
  if (tables.length > 0) return tables;
  const advice = 'The first row and the first column must list the same sites, as in ",paris,tokyo".';
  throw new MatrixError(`no row names the sites. ${advice}`);
}

/** A table begins above a row of dashes, and ends before the first line without a bar. Emphasis and links are removed. */
function markdownTables(text: string): readonly (readonly Line[])[] {
  const plain = (cell: string): string => cell.replaceAll(/\[([^[\]]*)\]\([^()]*\)|[*`]|\b_+|(?<!_)_+\b/gu, '$1').trim();
  const cellsOf = (row: string): string[] => row.replaceAll(/<br ?\/?>|&nbsp;/gu, ' ').split('|');
  const lines = text.split(/\r\n|[\r\n]/u).map((row, i) => ({ cells: cellsOf(row).map(plain), line: i + 1 }));
  return lines.flatMap(({ cells }, i) => {
    if (i === 0 || cells.length < 3 || !/^:?-[-:]*$/u.test(cells.join(''))) return [];
    let end = i;
    while ((lines[end]?.cells.length ?? 0) > 1) end++;
    return [lines.slice(i - 1, end).toSpliced(1, 1)];
  });
}

/** Titles above the matrix, notes below it, and empty rows and columns are skipped. */
function matrixIn(all: readonly Line[]): SiteTable | undefined {
  const filled = all.filter(({ cells }) => cells.some((cell) => cell !== ''));
  const margin = filled.reduce((least, { cells }) => Math.min(least, cells.findIndex(Boolean)), Infinity);
  const lines = filled.map(({ cells, line }) => ({ cells: cells.slice(margin), line }));
  const rowNames = lines.map(({ cells }) => siteName(cells[0] ?? ''));
  const namesRow = (cell: string, below: number): boolean => cell !== '' && sitePosition(rowNames.slice(below + 1), cell) >= 0;
  const top = lines
    .slice(0, 20)
    .findIndex(({ cells: [corner = '', ...cells] }, i) => !/^[\d.]+$/u.test(corner) && cells.some((cell) => namesRow(cell, i)));
  const header = lines[top]?.cells;
  if (header === undefined) return undefined;
  const below = lines.slice(top + 1);
  // R writes no corner cell, so its header is shorter than its rows.
  const hasCorner = !(namesRow(header[0] ?? '', top) && below.some(({ cells }) => cells.length > header.length));
  const columns = header.slice(hasCorner ? 1 : 0).map(siteName);
  const rows = below.map(({ cells: [name = '', ...cells], line }) => ({ name: siteName(name), cells, line }));
  return { columns, rows: rows.filter(({ name, cells }) => cells.some(Boolean) || sitePosition(columns, name) >= 0) };
}

/** Reads `{ "a": { "b": 12 } }` or `{ "sites": ["a", "b"], "roundTripsMs": [[0, 12], [12, 0]] }`. */
function jsonTable(text: string): SiteTable {
  let json: Record<string, unknown>;
  try {
    json = JSON.parse(text) as Record<string, unknown>;
  } catch (error) {
    throw new MatrixError(`it is not valid JSON: ${(error as Error).message}.`);
  }
  // cloudping wraps the rows in `data`. A site of that name would hold figures instead.
  const { data } = json;
  if (isRecord(data) && Object.values(data).some(isRecord)) json = data;
  const { names, sites = names, roundTripsMs: matrix } = json;
  if (Array.isArray(sites) && Array.isArray(matrix) && matrix.every((row) => Array.isArray(row))) {
    if (matrix.length !== sites.length)
      throw new MatrixError(`it has ${sites.length} sites, but ${matrix.length} rows of round trips.`);
    const columns = sites.map((site) => siteName(cellOf(site)));
    return { columns, rows: columns.map((name, i) => ({ name, cells: (matrix[i] as unknown[]).map(cellOf) })) };
  }
  if (Array.isArray(json) || !Object.values(json).every(isRecord))
    throw new MatrixError('write JSON as {"a": {"b": 12}} or as {"sites": ["a", "b"], "roundTripsMs": [[0, 12], [12, 0]]}.');
  const rows = new Map(Object.entries(json).map(([name, row]) => [name, new Map(Object.entries(row as object))]));
  const keys = [...new Set([...rows.keys(), ...[...rows.values()].flatMap((row) => [...row.keys()])])];
  refuseOversized(keys.length);
  const cellsOf = (from: string): string[] => keys.map((to) => cellOf(rows.get(from)?.get(to)));
  return { columns: keys.map(siteName), rows: keys.map((key) => ({ name: siteName(key), cells: cellsOf(key) })) };
}

/** Throws a `MatrixError` if a file has so many sites that their pairs would take too much time and memory. */
export function refuseOversized(sites: number): void {
  if (sites > 2000) throw new MatrixError(`it has ${sites} sites, and the limit is 2000. Remove those that you do not need.`);
}

/** Decimal commas occur in all lines but the header, so a rarer delimiter wins if it splits more than one line. */
function likelyDelimiter(text: string): string {
  const lines = text.replaceAll(/"[^"]*"/gu, '').split(/[\r\n]+/u);
  const splitBy = (delimiter: string): number => lines.filter((line) => line.trimEnd().includes(delimiter)).length;
  return ['\t', ';', '|'].find((delimiter) => splitBy(delimiter) > 1 && splitBy(delimiter) >= splitBy(',') - 1) ?? ',';
}

function csvLines(text: string): readonly Line[] {
  const declared = /^"?sep=(.)/iu.exec(text)?.[1];
  const lines: Line[] = [];
  try {
    parse(text, {
      delimiter: declared ?? likelyDelimiter(text),
      record_delimiter: ['\r\n', '\n', '\r'],
      relax_column_count: true,
      relax_quotes: true,
      trim: true,
      on_record: (cells: string[], context) => void lines.push({ cells: cells.map((cell) => cell.trim()), line: context.lines }),
    });
  } catch (error) {
    throw new MatrixError(`it is not valid CSV: ${(error as Error).message}.`);
  }
  return lines.slice(declared === undefined ? 0 : 1);
}

function cellOf(value: unknown): string {
  if (value === undefined || value === null) return '';
  return typeof value === 'string' ? value.trim() : JSON.stringify(value);
}
