import { protocolNames, transportNames } from '../assembly.ts';
import { memberFlagTable } from '../member-flag-table.ts';
import { parseFlags } from '../parse-flags.ts';
import type { FlagSources } from '../parse-flags.ts';
import { resolveFlags } from '../resolve-flags.ts';
import type { ResolvedFlags } from '../resolve-flags.ts';
import type { ServiceDefinition } from '../service.ts';

/** Reads the flags of a member as its first start does, for a command that prepares that start. */
export function firstFlags(
  { defaults, extraFlags: extra = [] }: Pick<ServiceDefinition, 'defaults' | 'extraFlags'>,
  sources: FlagSources,
): ResolvedFlags {
  const table = memberFlagTable(defaults, { protocols: protocolNames, transports: transportNames });
  return resolveFlags(parseFlags([...table, ...extra], sources), { table, extra, clientSchemes: defaults.clientSchemes });
}
