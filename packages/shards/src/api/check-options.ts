import { resolveOptions } from '@quorate/interface';
import type { OptionRule } from '@quorate/interface';

/** Checks the options of a call, of which only `records` is ever required. Throws `E_USAGE` for an unknown or invalid one. */
export function checkOptions<Options extends object>(
  of: string,
  rules: Readonly<Record<string, OptionRule>>,
  given: Options | undefined,
): Options {
  const defaults = Object.fromEntries(Object.keys(rules).flatMap((name) => (name === 'records' ? [] : [[name, undefined]])));
  return resolveOptions<object>({ of, rules, defaults }, given) as Options;
}
