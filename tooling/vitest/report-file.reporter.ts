import { writeFile } from 'node:fs/promises';
import process from 'node:process';
import { JsonReporter } from 'vitest/node';

/** Writes Vitest's JSON report for tooling/setup/testing/run-tests.mjs. The file is temporary, so its path is not printed. */
export default class ReportFile extends JsonReporter {
  override writeReport(report: string): Promise<void> {
    return writeFile(process.env['TEST_REPORT_FILE'] ?? '', report);
  }
}
