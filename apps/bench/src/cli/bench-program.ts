import { fileURLToPath } from 'node:url';
import { Refusal } from '../studies/virtual/study.ts';
import { virtualStudies } from '../studies/virtual/studies.ts';
import { calibrateCommand } from './calibrate-command.ts';
import { parseCommandLine } from './command-line.ts';
import { compareCommand } from './compare-command.ts';
import { overwrittenFiles } from './overwritten-files.ts';
import { reportCommand } from './report-command.ts';
import { studyCommand } from './study-command.ts';
import { internalExit, unavailableExit, usageExit } from './exit-codes.ts';
import type { CommandIo } from './command-io.ts';
import { ignoredFlags } from './ignored-flags.ts';
import { syncDelaySetting } from './run-settings.ts';
import { areSyncsDelayed, runWithSyncDelay } from '../systems/disk/sync-delay.ts';
import { productStudies } from './products/product-studies.ts';

/** Runs the command that `argv` names, and returns its exit code. */
export async function benchProgram(argv: readonly string[], io: CommandIo): Promise<number> {
  const line = parseCommandLine(argv, io.version);
  const { syncDelayMs } = 'values' in line ? syncDelaySetting(line.values) : {};
  if (syncDelayMs !== undefined && !areSyncsDelayed(syncDelayMs)) return delayedCommand(syncDelayMs, argv, io);
  if ('values' in line) for (const note of ignoredFlags(line)) io.stderr(`${note}\n`);
  const clashes = 'values' in line ? overwrittenFiles(line.values, line.operands ?? []) : [];
  for (const problem of clashes) io.stderr(`${problem}\n`);
  if (clashes.length > 0) return usageExit;
  try {
    const study = virtualStudies[line.kind];
    if (study !== undefined && 'values' in line) return await studyCommand(study, argv, line, io);
    switch (line.kind) {
      case 'print':
        io.stdout(line.text);
        return 0;
      case 'error':
        for (const problem of line.problems) io.stderr(`${problem}\n`);
        return usageExit;
      case 'calibrate':
        return await calibrateCommand(argv, line.values, io);
      case 'compare':
        return await compareCommand(argv, line, io);
      case 'report':
        return reportCommand(line.values, io);
      default:
        return await productStudies[line.kind](argv, line, io);
    }
  } catch (error) {
    if (error instanceof Refusal) {
      io.stderr(`${error.message}\n`);
      return error.exit;
    }
    io.stderr(`E_INTERNAL: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
    return internalExit;
  }
}

/** Runs the command again with delayed syncs. The calibration and all systems then inherit the same disk. */
async function delayedCommand(delayMs: number, argv: readonly string[], io: CommandIo): Promise<number> {
  const program = fileURLToPath(new URL('../../bin/quorate-bench.mjs', import.meta.url));
  const outcome = await runWithSyncDelay(delayMs, [...process.execArgv, program, ...argv]);
  if (typeof outcome === 'number') return outcome;
  io.stderr(`E_SYNC_DELAY: --sync-delay cannot work here: ${outcome}. Without the flag, --directory can name a slower disk.\n`);
  return unavailableExit;
}
