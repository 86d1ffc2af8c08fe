import { stringify } from 'csv-stringify/sync';

/** One row of a CSV file, by the names of the columns. New columns go last, because scripts read them by position. */
export type CsvRow = Readonly<Record<string, string | number | boolean | undefined>>;

/** Text that a spreadsheet may take for a formula, number, truth value or date, even between quotes. */
const notPlainText = /^(?:\P{L}|(?:true|false)\s*$|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)\p{L}*\P{L}*\d\P{L}*$)/iu;

function isTime(column: unknown, value: string): boolean {
  return column === 'startedAt' && /^\d[\d:.T-]+Z$/u.test(value);
}

/** Formats rows as CSV with a header. An apostrophe keeps a name from being interpreted, and a missing figure is empty. */
export function csvText(rows: readonly CsvRow[]): string {
  if (rows.length === 0) return '';
  const text = stringify([...rows], {
    header: true,
    columns: [...new Set(rows.flatMap((row) => Object.keys(row)))],
    // Depending on the locale, spreadsheets also split at these.
    quoted_match: /[;\t\r]/u,
    cast: {
      string: (value, { column }) => (notPlainText.test(value) && !isTime(column, value) ? `'${value}` : value),
      number: (value) => (Number.isFinite(value) ? String(value) : ''),
      boolean: String,
    },
  });
  // Excel needs a byte-order mark to read UTF-8, but many scripts trip over it.
  return /\P{ASCII}/u.test(text) ? `\uFEFF${text}` : text;
}
