import { isServiceLink, nearest, readVariables, refuseProtection } from '@quorate/server/internal';
import type { ImportInput } from '@quorate/server/service';
import type { EtcdValues, Findings } from './findings.ts';
import { etcdFlags } from './flag-table.ts';

const prefix = 'ETCD_';
const suffixOf = (flag: string): string => flag.toUpperCase().replaceAll('-', '_');
const flagNames = new Map([...etcdFlags.keys()].map((name) => [prefix + suffixOf(name), name]));

const howToProtect =
  'For logins, run "etcdctl user add root" and "etcdctl auth enable" on the machine of a member. The flags for TLS are in --help';

/**
 * Reads the `ETCD_` variables that correspond to etcd's flags. Any other name is refused only if it asks for protection, because
 * container images, Helm charts and clients also use the prefix.
 */
export function readEtcdVariables({ env, table, given, foreign }: ImportInput, findings: Findings): EtcdValues {
  const values: EtcdValues = new Map();
  const links: string[] = [];
  for (const { name: variable, text, leftover } of readVariables(env, prefix)) {
    const name = flagNames.get(variable);
    if (name !== undefined) {
      values.set(name, { text, origin: variable });
      if (leftover !== undefined && !given.has(name) && !foreign.has(name))
        findings.refuse(
          'E_FLAG_VALUE',
          `${variable} ${leftover}. Correct the line that sets it, or give the value as --${name}.`,
        );
    } else if (isServiceLink({ name: variable, text })) links.push(variable);
    else findings.warnings.push(`${variable} matches no etcd flag and has no effect${adviceFor(variable, table)}`);
  }
  if (links.length > 0) findings.warnings.push(`these variables match no etcd flag and have no effect: ${links.join(', ')}`);
  const unread = [...readVariables(env, prefix), ...readVariables(env, 'ALLOW_NONE_AUTHENTICATION')];
  findings.problems.push(
    ...refuseProtection(
      unread.filter(({ name }) => !flagNames.has(name)),
      howToProtect,
    ),
  );
  return values;
}

function adviceFor(variable: string, table: ImportInput['table']): string {
  const suffix = variable.slice(prefix.length);
  if (table.some(({ name }) => suffixOf(name) === suffix)) return `. Did you mean QUORATE_${suffix}?`;
  const close = nearest(suffix, [...etcdFlags.keys()].map(suffixOf));
  return close === undefined ? '' : `. Did you mean ${prefix}${close}?`;
}
