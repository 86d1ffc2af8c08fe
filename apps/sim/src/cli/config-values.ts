import type { FlagValue } from '@quorate/server/service';
import type { Config } from '../config.ts';

/** Returns the flags' values with the config's settings in place of their defaults, or the reason why the two do not fit. */
export function valuesWithConfig(
  line: { readonly kind: string; readonly values: ReadonlyMap<string, FlagValue>; readonly given: ReadonlySet<string> },
  { fuzzer, path }: Config,
): ReadonlyMap<string, FlagValue> | string {
  const { seeds, firstSeed, seconds, shrinkRuns, replay } = fuzzer.options;
  if (line.kind === 'run' && replay !== undefined)
    return `E_FLAG_CONFLICT: ${path} sets replay, which selects a single run. Remove it, or use "quorate-sim replay --config ${path}".`;
  const values = new Map(line.values);
  const settings = { seeds, 'first-seed': firstSeed, seconds, 'shrink-runs': shrinkRuns, shrink: true };
  for (const [name, value] of Object.entries(settings)) if (!line.given.has(name)) values.set(name, value);
  if (line.kind === 'run' && Number(values.get('seeds')) - 1 > Number.MAX_SAFE_INTEGER - Number(values.get('first-seed')))
    return 'E_FLAG_RANGE: the seeds go past the highest seed, 2^53 - 1. Choose a lower first seed, or fewer seeds.';
  const protocol = values.get('protocol');
  if (protocol === undefined || fuzzer.protocolNamed(String(protocol)) !== undefined) return values;
  const names = fuzzer.protocols.map(({ name }) => name).join(', ');
  return `E_PROTOCOL: --protocol must be one of those in ${path} (${names}), but is ${JSON.stringify(protocol)}.`;
}
