import { accessSync, constants, mkdtempSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { FlagValue } from '@quorate/server/service';
import { removeTemporary } from '@quorate/storage-file';
import { writableFolderAdvice } from '@quorate/server/internal';
import { measureCoarseTimers } from '../measure/calibrate/coarse-timers.ts';
import { isVolatile, machineInfo } from '../measure/calibrate/machine-info.ts';
import { runCalibration } from '../measure/calibrate/run-calibration.ts';
import type { BenchRun } from '../measure/bench-run.ts';
import { ChildProcesses, Interrupted } from '../measure/child-processes.ts';
import { resultFormat } from '../report/result/bench-result.ts';
import type { BenchResult, RunSettings } from '../report/result/bench-result.ts';
import { checkPerfRatios } from '../studies/versus/check-perf.ts';
import { socketTransports } from '../config/part-names.ts';
import { filesExit, interruptedExit } from './exit-codes.ts';
import { ProgressBar } from './progress-bar.ts';
import type { CommandIo } from './command-io.ts';
import { writeReport } from './write-report.ts';
import { outputFlags, provenanceOf } from './provenance.ts';
import { distancesOf } from '../report/sections/distance.ts';
import { longestRoundTripMs } from '../systems/distance/placement.ts';

type Values = ReadonlyMap<string, FlagValue>;

/** The parts of a measuring command that `runCommand` needs. */
export interface MeasuringCommand {
  readonly command: BenchResult['command'];
  readonly argv: readonly string[];
  readonly values: Values;
  readonly settings: RunSettings;
  /** Absent if the members run on other hosts, about which this machine's speed and disk say nothing. */
  readonly calibrateMs?: number;
  /** Runs the measurements and adds their results to `run`. */
  readonly measure: (run: BenchRun) => Promise<void>;
}

/** Calibrates, measures and writes the report, even if the user interrupts the run. Returns the exit code. */
export async function runCommand(options: MeasuringCommand, io: CommandIo): Promise<number> {
  const unwritable = unwritableFiles(options.values);
  for (const problem of unwritable) io.stderr(`${problem}\n`);
  if (unwritable.length > 0) return filesExit;
  const parent = resolve(String(options.values.get('directory')));
  let directory: string;
  try {
    directory = mkdtempSync(join(parent, 'quorate-bench-'));
  } catch (error) {
    return refuseDirectory(error, parent, io);
  }
  const children = new ChildProcesses();
  const removeHandlers = io.onInterrupt(() => children.interrupt());
  try {
    const { result, exit } = await resultOf(options, { io, directory, children });
    const hasPrintedMaps = result.faults !== undefined;
    if (!writeReport({ measured: result }, result, options.values, { ...io, hasPrintedMaps })) return filesExit;
    return exit;
  } finally {
    removeHandlers();
    await removeTemporary(directory);
  }
}

/** Prints why the folder of `--directory` is unusable, and returns the exit code. */
export function refuseDirectory(error: unknown, parent: string, { stderr }: CommandIo): number {
  stderr(
    `E_DIRECTORY: ${textOf(error)} (--directory ${parent}). Use an existing, writable directory.${writableFolderAdvice(error)}\n`,
  );
  return filesExit;
}

/** Returns an error for each output file whose folder is not writable, so that the user learns of it before a long run. */
export function unwritableFiles(values: Values): readonly string[] {
  return outputFlags.flatMap((flag) => {
    const path = String(values.get(flag) ?? '');
    if (path === '') return [];
    try {
      accessSync(dirname(resolve(path)), constants.W_OK);
      return [];
    } catch (error) {
      return [
        `E_FILE: --${flag} ${path} cannot be written (${textOf(error)}). Use a path in an existing, writable directory.${writableFolderAdvice(error)}`,
      ];
    }
  });
}

interface Frame {
  readonly io: CommandIo;
  readonly directory: string;
  readonly children: ChildProcesses;
}

async function resultOf(
  { command, argv, values, settings, calibrateMs, measure }: MeasuringCommand,
  { io, directory, children }: Frame,
): Promise<{ readonly result: BenchResult; readonly exit: number }> {
  const startedMs = io.wallMs();
  const provenance = provenanceOf(argv, values);
  const machine = machineInfo(directory);
  const progress = new ProgressBar(io);
  const found = { cells: [], groups: [], failovers: [], checkPerf: [], warnings: [], notMeasured: [] };
  const none = { detectors: undefined, simulated: undefined };
  const run: BenchRun = { settings, directory, children, progress, wallMs: io.wallMs, ...found, ...none, incomplete: false };
  if (calibrateMs !== undefined) warnOfMachine(run, machine);
  let calibration: BenchResult['calibration'];
  try {
    // The measurements announce their steps only after the calibration.
    progress.showsEstimate = command === 'calibrate';
    if (calibrateMs !== undefined)
      calibration = await runCalibration(run, { durationMs: calibrateMs, transports: socketTransports });
    progress.showsEstimate = true;
    await measure(run);
  } catch (error) {
    if (!(error instanceof Interrupted)) throw error;
    if (run.hosts?.isLost !== true)
      run.notMeasured.push({ what: 'the remaining measurements', why: 'the command was interrupted' });
  } finally {
    progress.end();
  }
  const { cells, groups, failovers, detectors, simulated, checkPerf, warnings, notMeasured } = run;
  const coarseTimers = await measureCoarseTimers(distancesOf(run).map(longestRoundTripMs));
  const result: BenchResult = {
    format: resultFormat,
    command,
    version: io.version,
    commandLine: argv,
    provenance,
    startedAt: new Date(startedMs).toISOString(),
    seconds: (io.wallMs() - startedMs) / 1000,
    interrupted: children.interrupted,
    machine,
    ...(coarseTimers && { coarseTimers }),
    settings,
    calibration,
    cells,
    groups,
    failovers: failovers.filter(({ isPaused }) => !isPaused),
    ...(run.hosts && { hosts: run.hosts.measured, pauses: failovers.filter(({ isPaused }) => isPaused) }),
    ...(run.loadCurves && { loadCurves: run.loadCurves }),
    ...(run.simulatedSystems && { simulatedSystems: run.simulatedSystems }),
    ...(run.faults && { faults: run.faults }),
    detectors,
    ...(simulated && { simulated }),
    ...(run.scorecard && { scorecard: run.scorecard }),
    ...(run.embedded && { embedded: run.embedded }),
    ...(run.manyGroups && { manyGroups: run.manyGroups }),
    ...(run.shards && { shards: run.shards }),
    checkPerf,
    checkPerfRatios: checkPerfRatios(checkPerf),
    warnings,
    notMeasured,
  };
  return { result, exit: children.interrupted && run.hosts?.isLost !== true ? interruptedExit : Number(run.incomplete) };
}

function textOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

function warnOfMachine({ warnings, directory }: BenchRun, machine: BenchResult['machine']): void {
  if (isVolatile(machine.fileSystem))
    warnings.push({
      code: 'durability',
      cell: undefined,
      text: `${directory} is in memory (${machine.fileSystem}), so syncs cost nothing. Name a folder on a disk with --directory.`,
    });
  if (machine.virtual === true)
    warnings.push({
      code: 'machine',
      cell: undefined,
      text: 'this is a virtual machine: a sync may not reach a physical disk, and other guests may disturb the measurement',
    });
}
