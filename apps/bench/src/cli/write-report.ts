import { writeFileSync } from 'node:fs';
import type { FlagValue } from '@quorate/server/service';
import { writableFolderAdvice } from '@quorate/server/internal';
import { htmlReport } from '../report/html/html-report.ts';
import { markdownReport } from '../report/markdown.ts';
import { answersOnly, reportDocument } from '../report/report-document.ts';
import type { ReportSource } from '../report/report-source.ts';
import { terminalReport } from '../report/terminal.ts';
import type { CommandIo } from './command-io.ts';
import { csvRows } from '../report/csv/csv-rows.ts';
import { csvText } from '../report/csv/csv-text.ts';
import type { Progress } from '../measure/progress.ts';
import { answerId } from '../report/answer/answer-section.ts';
import type { HeatMap } from '../report/document.ts';

/** The report's width if the output is not a terminal. */
const defaultColumns = 120;

/**
 * Prints the report, and writes the files that `--json`, `--html`, `--markdown` and `--csv` name; `json` is the content of the JSON
 * file. Prints an error and returns false if a file could not be written. `hasPrintedMaps` says that {@link printFaultMaps} has run.
 */
export function writeReport(
  source: ReportSource,
  json: unknown,
  values: ReadonlyMap<string, FlagValue>,
  { stdout, stderr, isTerminal, columns, hasPrintedMaps = false }: CommandIo & { readonly hasPrintedMaps?: boolean },
): boolean {
  const document = reportDocument(source);
  const width = isTerminal ? columns() : defaultColumns;
  const sections = (values.get('summary') === true ? answersOnly(document) : document).sections.map((section) => ({
    ...section,
    blocks: section.blocks.filter(({ kind }) => !hasPrintedMaps || section.id !== answerId || kind !== 'heat-map'),
  }));
  stdout(terminalReport({ ...document, sections }, width));
  const texts = {
    json: () => `${JSON.stringify(json, undefined, 1)}\n`,
    html: () => htmlReport(document),
    markdown: () => markdownReport(document),
    csv: () => csvText(csvRows(source)),
  };
  return writeFiles(texts, values, stderr);
}

/** Prints the heat maps of the summary, so that the user has something to read while the real processes run. */
export function printFaultMaps(blocks: readonly HeatMap[], progress: Progress, { stdout, isTerminal, columns }: CommandIo): void {
  const sections = [{ id: 'fault-maps', heading: 'Under faults, in virtual time', brief: true, blocks }];
  // A note ends the line of the progress bar.
  progress.note('');
  stdout(`${terminalReport({ title: '', subtitle: '', sections }, isTerminal ? columns() : defaultColumns)}\n`);
}

/** Writes the text for each flag that names a file. Prints an error and returns false if one could not be written. */
export function writeFiles(
  texts: Readonly<Record<string, () => string>>,
  values: ReadonlyMap<string, FlagValue>,
  stderr: CommandIo['stderr'],
): boolean {
  let complete = true;
  for (const [flag, text] of Object.entries(texts)) {
    const path = String(values.get(flag) ?? '');
    if (path === '') continue;
    try {
      const content = text();
      writeFileSync(path, content);
      if (content === '') stderr(`--${flag} ${path} is empty, because the run had no rounds.\n`);
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      stderr(
        `E_FILE: the result could not be written (--${flag} ${path}: ${why}). Use a path in an existing directory.${writableFolderAdvice(error)}\n`,
      );
      complete = false;
    }
  }
  return complete;
}
