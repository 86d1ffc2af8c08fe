import { protocolNames, transportNames } from '../bootstrap/load-parts.ts';
import { gatherFlags, withOrigins } from '../cli/gather-flags.ts';
import { memberFlagTable } from './member-flag-table.ts';
import type { FlagSources } from '../cli/parse-flags.ts';
import { resolveFlags } from './resolve-flags.ts';
import type { ResolvedFlags } from './resolve-flags.ts';
import type { ServiceDefinition, ServiceParts } from '../service/service-definition.ts';

/** Resolves a member's flags as its first start would. It is meant for subcommands that prepare that start, such as `restore`. */
export function firstStartFlags(
  { defaults, extraFlags: extra = [], importer }: Pick<ServiceDefinition, 'defaults' | 'extraFlags' | 'importer'>,
  sources: FlagSources,
  parts: ServiceParts = {},
): ResolvedFlags {
  const table = memberFlagTable(defaults, { protocols: protocolNames, transports: transportNames });
  const given = gatherFlags([...table, ...extra], sources, importer);
  const resolved = resolveFlags(given, { ...defaults, table, extra, parts });
  return { ...resolved, problems: resolved.problems.map((problem) => withOrigins(problem, given.values)) };
}
