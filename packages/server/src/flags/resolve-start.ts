import { clusterIdOf } from '@quorate/member/internal';
import type { GivenFlags } from '../cli/parse-flags.ts';
import { resolveFlags } from './resolve-flags.ts';
import type { FlagSchema, ResolvedFlags } from './resolve-flags.ts';
import { ownerOf } from '../bootstrap/owner-of.ts';

/**
 * Resolves the flags for starting a member. If the data directory already holds a member, problems that matter only at a first
 * start are ignored.
 */
export function resolveStart(given: GivenFlags, schema: FlagSchema): ResolvedFlags {
  const resolved = resolveFlags(given, schema);
  const continuing = [resolved, resolveFlags(withLiteralValues(given), schema)].filter(
    ({ flags, problems }) =>
      flags.storage === 'file' &&
      ownerOf(flags.dataDir) !== undefined &&
      problems.every(({ onlyFirstStart }) => onlyFirstStart === true),
  );
  const matchesFirstStart = ({ flags }: ResolvedFlags): boolean =>
    ownerOf(flags.dataDir)?.clusterId === clusterIdOf(flags.initialClusterToken, flags.initialCluster);
  const chosen = continuing.find(matchesFirstStart) ?? continuing[0];
  return chosen === undefined ? resolved : { ...chosen, problems: [] };
}

/**
 * Returns the flags with environment variables taken literally, quotes included. Earlier versions read them that way, so
 * directories that they created are found only under those values.
 */
function withLiteralValues(given: GivenFlags): GivenFlags {
  const values = [...given.values].map(([name, flag]) => [name, { ...flag, text: flag.literal ?? flag.text }] as const);
  return { ...given, values: new Map(values) };
}
