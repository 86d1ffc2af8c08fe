import type { FlagValue } from '@quorate/server/service';
import type { System } from '../config/bench-config.ts';
import { describeSystems } from '../config/describe-config.ts';
import type { SystemDescription } from '../config/describe-config.ts';
import { protocolName } from '../report/systems.ts';
import { Refusal } from '../studies/virtual/study.ts';
import type { StudyRun, VirtualStudy } from '../studies/virtual/study.ts';
import { Trials } from '../studies/virtual/trials.ts';
import type { CommandIo } from './command-io.ts';
import { listOf } from './command-line.ts';
import { usageExit } from './exit-codes.ts';
import { readConfig } from './read-config.ts';
import { virtualCommand } from './virtual-command.ts';

type Line = Pick<StudyRun, 'values' | 'given'> & Partial<Pick<StudyRun, 'operands'>>;

/** Runs a study in virtual time, and writes its report. Returns the exit code. */
export function studyCommand(
  study: VirtualStudy<object>,
  argv: readonly string[],
  { values, given, operands = [] }: Line,
  io: CommandIo,
): Promise<number> {
  return virtualCommand({ argv, values, io }, 'study', async (run) => {
    const hangMs = Number(values.get('hang-timeout')) * 1000;
    const config = given.has('config') ? await readConfig(String(values.get('config')), given, hangMs) : undefined;
    if (config !== undefined && 'problems' in config) throw new Refusal(config.problems.join('\n'), config.exit);
    const all = config?.systems ?? protocolSystems(values);
    const systems = all.filter(({ impure }) => impure === undefined);
    const impure = all.flatMap(({ name, impure: why }) => (why === undefined ? [] : [{ what: `system ${name}`, why }]));
    if (systems.length === 0) {
      const reasons = impure.map(({ what, why }) => `E_FLAG_CONFLICT: the ${what} cannot run in virtual time. ${why}`);
      throw new Refusal(reasons.join('\n'), usageExit);
    }
    const trials = new Trials(run, hangMs);
    const findings = await study.run({ values, given, operands, systems, config, trials });
    if (run.children.interrupted) trials.leftOut.push({ what: 'the remaining trials', why: 'The command was interrupted.' });
    return { format: study.format, version: io.version, commandLine: argv, ...findings, leftOut: [...impure, ...trials.leftOut] };
  });
}

/** Describes the built-in protocols of `--protocols`, under their display names. */
export function protocolSystems(values: ReadonlyMap<string, FlagValue>): readonly SystemDescription[] {
  return describeSystems(Object.fromEntries(listOf(values, 'protocols').map((core) => [protocolName(core), { core } as System])));
}
