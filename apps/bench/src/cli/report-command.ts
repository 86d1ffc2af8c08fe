import { readJsonFile } from '@quorate/server/internal';
import type { FlagValue } from '@quorate/server/service';
import type { ReportSource, SavedResult } from '../report/report-source.ts';
import { resultFormat } from '../report/result/bench-result.ts';
import { simulatedSystemsFormat } from '../report/result/simulated-systems.ts';
import { studyReports } from '../report/studies/study-reports.ts';
import { simulatedFormat } from '../studies/simulated/simulated-result.ts';
import { dataExit, filesExit, usageExit } from './exit-codes.ts';
import type { CommandIo } from './command-io.ts';
import { writeReport } from './write-report.ts';
import { csvRows } from '../report/csv/csv-rows.ts';
import { reportDocument } from '../report/report-document.ts';
import { Refusal } from '../studies/virtual/study.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** Runs `quorate-bench report`, which renders saved JSON results as one report. Returns the exit code, or throws a `Refusal`. */
export function reportCommand(values: Values, io: CommandIo): number {
  const source = sourceOf(values);
  if (Object.keys(source).length === 0)
    throw new Refusal('E_FLAG_MISSING: there is nothing to report. Give --measured, --simulated or --detectors.', usageExit);
  if ((values.get('csv') ?? '') !== '' && csvRows(source).length === 0)
    throw new Refusal('E_FLAG_CONFLICT: the result has no rounds for --csv. Leave it out.', usageExit);
  return writeReport(source, source, values, io) ? 0 : filesExit;
}

function sourceOf(values: Values): ReportSource {
  const measured = readResult(values, 'measured', resultFormat);
  const simulated = readResult(values, 'simulated', simulatedFormat, simulatedSystemsFormat, ...Object.keys(studyReports));
  const detectors = read(values, 'detectors', undefined) as ReportSource['detectors'];
  const source = { ...sourceWith(measured), ...sourceWith(simulated), ...(detectors && { detectors }) };
  if ((values.get('baseline') ?? '') === '') return source;
  const result = measured ?? simulated;
  if (result === undefined)
    throw new Refusal('E_FLAG_MISSING: --baseline needs a result to compare. Give --measured or --simulated.', usageExit);
  if (Object.keys(source).length > 1)
    throw new Refusal('E_FLAG_CONFLICT: --baseline compares two results. Give only --measured or only --simulated.', usageExit);
  const baseline = readResult(values, 'baseline', result.format);
  return { ...source, ...(baseline && { baseline }) };
}

function sourceWith(result: SavedResult | undefined): ReportSource {
  const fields: Readonly<Record<string, string>> = {
    [resultFormat]: 'measured',
    [simulatedFormat]: 'simulated',
    [simulatedSystemsFormat]: 'simulatedSystems',
  };
  return result === undefined ? {} : { [fields[result.format] ?? 'study']: result };
}

/** Reads a result, and checks that it has all that its report needs. */
function readResult(values: Values, flag: string, format: string, ...otherFormats: string[]): SavedResult | undefined {
  const result = read(values, flag, format, ...otherFormats) as SavedResult | undefined;
  if (result === undefined) return undefined;
  try {
    reportDocument(sourceWith(result));
    csvRows(sourceWith(result));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new Refusal(
      `E_FORMAT: --${flag} ${String(values.get(flag))} is incomplete or corrupt (${error.message}). Use a file written with --json.`,
      dataExit,
    );
  }
  return result;
}

/** Reads the JSON file that a flag names and checks its format. Returns undefined if the flag was not given. */
function read(values: Values, flag: string, format: string | undefined, ...otherFormats: string[]): unknown {
  const path = String(values.get(flag) ?? '');
  if (path === '') return undefined;
  const file = readJsonFile(path);
  if ('problem' in file)
    throw new Refusal(
      `${file.exit === filesExit ? 'E_FILE' : 'E_FORMAT'}: --${flag} ${path} ${file.problem}. Use a file written with --json.`,
      file.exit,
    );
  const { value } = file;
  const found = typeof value === 'object' && value !== null && 'format' in value ? value.format : undefined;
  const isRight = format === undefined ? Array.isArray(value) : [format, ...otherFormats].includes(found as string);
  if (!isRight)
    throw new Refusal(
      `E_FORMAT: --${flag} ${path} has the wrong format (expected ${format ?? 'a list of rows'}, found ${JSON.stringify(found ?? null)}). ${formatAdvice(flag, found)}`,
      dataExit,
    );
  return value;
}

function formatAdvice(flag: string, found: unknown): string {
  const isVirtual = [simulatedFormat, simulatedSystemsFormat, ...Object.keys(studyReports)].includes(found as string);
  if (!isVirtual && found !== resultFormat) return 'Use a file written by this version.';
  return flag === 'baseline' ? 'Give two results of the same command.' : `Give it as --${isVirtual ? 'simulated' : 'measured'}.`;
}
