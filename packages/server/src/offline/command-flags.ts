import type { FlagDefinition } from '../cli/flag-table.ts';
import { flagValues } from '../cli/flag-values.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import { parseFlags } from '../cli/parse-flags.ts';
import type { FlagSources } from '../cli/parse-flags.ts';
import type { ServiceDefinition, ServiceParts } from '../service/service-definition.ts';
import { orThrow, throwProblems } from './command-error.ts';
import { firstStartMember } from '../flags/first-start-flags.ts';
import type { OfflineMember } from '../flags/first-start-flags.ts';
import { protocolOf } from '../parts/own-parts.ts';
import { votersRefusal } from '../service/checked-parts.ts';
import { checkRestoreTarget } from './seed-directory.ts';

/**
 * Parses the flags of a subcommand, and throws a `CommandError` if they are invalid. Environment variables are ignored, because
 * they configure a member.
 */
export function readCommandFlags(table: readonly FlagDefinition[], argv: readonly string[]): FlagValues['values'] {
  const given = parseFlags(table, { argv, env: {} });
  const { values, problems } = flagValues(table, given);
  throwProblems([...given.problems, ...problems]);
  return values;
}

/**
 * Parses the flags of a member that is to be restored, plus the flags in `more`. Throws a `CommandError` if they are invalid, or
 * if the data directory is not empty. The member may have own parts: those of the program, and those of `--parts`.
 */
export async function readRestoreMember(
  service: ServiceDefinition,
  sources: FlagSources,
  more: readonly FlagDefinition[] = [],
  parts: ServiceParts = {},
): Promise<OfflineMember> {
  const member = await firstStartMember({ ...service, extraFlags: [...(service.extraFlags ?? []), ...more] }, sources, parts);
  throwProblems(member.problems);
  orThrow(checkRestoreTarget(member.flags));
  const { core } = orThrow(await protocolOf(member.parts, member.flags));
  orThrow(votersRefusal(core, member.flags.initialCluster.length));
  return member;
}
