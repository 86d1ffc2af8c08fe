import type { FlagValue } from '@quorate/server/service';
import type { BenchRun } from '../../measure/bench-run.ts';
import { listOf } from '../command-line.ts';
import type { CommandIo } from '../command-io.ts';
import { runCommand } from '../run-command.ts';
import { runSettings } from '../run-settings.ts';
import { runGroups } from '../../studies/groups/run-groups.ts';
import type { Choice } from '../../studies/groups/run-groups.ts';
import { quiescentAfterMs } from '../../studies/groups/subjects.ts';
import { runShards } from '../../studies/shards/run-shards.ts';

/** Runs `quorate-bench groups`. Returns the exit code. */
export function groupsCommand(argv: readonly string[], values: ReadonlyMap<string, FlagValue>, io: CommandIo): Promise<number> {
  const number = (name: string): number => Number(values.get(name));
  const plan = {
    groups: number('groups'),
    busyGroups: number('busy-groups'),
    virtualGroups: number('virtual-groups'),
    rounds: number('rounds'),
    sliceMs: number('slice-ms'),
    settleMs: quiescentAfterMs,
    inFlight: number('in-flight'),
    commandBytes: 256,
  };
  return runStudy({ argv, values, io }, plan, runGroups);
}

/** Runs `quorate-bench shards`. Returns the exit code. */
export function shardsCommand(argv: readonly string[], values: ReadonlyMap<string, FlagValue>, io: CommandIo): Promise<number> {
  const number = (name: string): number => Number(values.get(name));
  const plan = {
    partitions: number('partitions'),
    dataBytes: number('data-mib') * 2 ** 20,
    rounds: number('rounds'),
    sliceMs: number('slice-ms'),
    settleMs: quiescentAfterMs,
    inFlight: number('in-flight'),
    virtualCallers: 64,
    virtualMs: 10_000,
  };
  return runStudy({ argv, values, io }, plan, runShards);
}

function runStudy<Plan>(
  { argv, values, io }: { argv: readonly string[]; values: ReadonlyMap<string, FlagValue>; io: CommandIo },
  plan: Plan,
  study: (run: BenchRun, choice: Choice<Plan>) => Promise<void>,
): Promise<number> {
  const choice = { protocols: listOf(values, 'protocols'), parts: listOf(values, 'parts'), plan };
  const settings = runSettings(values);
  return runCommand({ command: 'compare', argv, values, settings, calibrateMs: 150, measure: (run) => study(run, choice) }, io);
}
