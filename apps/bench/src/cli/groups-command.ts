import type { FlagValue } from '@quorate/server/service';
import { listOf } from './command-line.ts';
import type { CommandIo } from './command-io.ts';
import { runCommand } from './run-command.ts';
import { runSettings } from './run-settings.ts';
import { runGroups } from '../studies/groups/run-groups.ts';
import { quiescentAfterMs } from '../studies/groups/subjects.ts';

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
  const choice = { protocols: listOf(values, 'protocols'), parts: listOf(values, 'parts'), plan };
  const settings = runSettings(values);
  return runCommand(
    { command: 'compare', argv, values, settings, calibrateMs: 150, measure: (run) => runGroups(run, choice) },
    io,
  );
}
