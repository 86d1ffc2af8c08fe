import type { FlagDefinition } from '../cli/flag-table.ts';
import { flagValues } from '../cli/flag-values.ts';
import type { FlagValues } from '../cli/flag-values.ts';
import type { MemberFlags } from '../flags/member-flags.ts';
import { parseFlags } from '../cli/parse-flags.ts';
import type { FlagSources } from '../cli/parse-flags.ts';
import type { ServiceDefinition, ServiceParts } from '../service/service-definition.ts';
import { orThrow, throwProblems } from './command-error.ts';
import { firstStartFlags } from '../flags/first-start-flags.ts';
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
 * if the data directory is not empty.
 */
export function readRestoreFlags(
  service: ServiceDefinition,
  argv: readonly string[],
  more: readonly FlagDefinition[] = [],
  env: FlagSources['env'] = process.env,
): MemberFlags {
  return restoreFlagsOf(service, { argv, env }, more, {});
}

/** Like {@link readRestoreFlags}, for a program that may have its own parts. */
export function restoreFlagsOf(
  service: ServiceDefinition,
  sources: FlagSources,
  more: readonly FlagDefinition[],
  parts: ServiceParts,
): MemberFlags {
  const extraFlags = [...(service.extraFlags ?? []), ...more];
  const { flags, problems } = firstStartFlags({ ...service, extraFlags }, sources, parts);
  throwProblems(problems);
  return orThrow(checkRestoreTarget(flags) ?? flags);
}
