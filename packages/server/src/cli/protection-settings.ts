import { configProblem } from './problem.ts';
import type { Problem } from './problem.ts';
import type { Variable } from './variables.ts';

/** The words by which a setting's name asks for a login, for encryption or for a restriction. */
const protectionWords = new RegExp(
  `_(?:${[
    '[A-Z]*AUTH[A-Z]*|[A-Z]*PAS+(?:W[A-Z]*)?|USERS|TOKENS?|SECRET|SASL|JAAS|KERBEROS|JWT|RBAC|ACLS?|ACLFILE|ACCESS_KEYS',
    'M?TLS|SSL|HTTPS|SECURE|ENCRYPT[A-Z]*|CIPHERS?|CA|CRL|CERT(?:FILE)?|KEY_?(?:FILE|STORE)|TRUST[A-Z]*|VERIFY',
    'AUDIT|DISABLE_COMMANDS|BLOCK_ENDPOINTS|ALLOW_WRITE_HTTP_FROM',
  ].join('|')})_`,
  'u',
);
const off = /^(?:false|f|no|n|off|0|-1|none|disabled?|allow|)$/iu;

/** The switches of Bitnami's images that permit anonymous callers. They ask for protection by being off. */
const permitsAnonymous = /^ALLOW_(?:NONE_AUTHENTICATION|ANONYMOUS_LOGIN|EMPTY_PASSWORD)$/u;

/** The variables whose value is a list of further settings. */
const holdsSettings = /_(?:CONFIG|EXTRA|ARGS|FLAGS|OPTS)$/u;

/** True for the variables that Kubernetes puts into every pod for each Service. Its name and its ports' names may be anything. */
export function isServiceLink({ name, text }: Pick<Variable, 'name' | 'text'>): boolean {
  return /_(?:SERVICE_HOST|SERVICE_PORT(?:_\w+)?|PORT_\d+_(?:TCP|UDP|SCTP)\w*)$/u.test(name) || /^(?:tcp|udp):/u.test(text);
}

/**
 * True if a setting asks for protection, judged by the words in its name. No list of names could be complete, because images, charts
 * and typos keep adding some. The name may be that of a variable, a flag or a Java property.
 */
export function asksForProtection(setting: Pick<Variable, 'name' | 'text'>): boolean {
  const { name, text } = setting;
  if (permitsAnonymous.test(name)) return off.test(text);
  if (off.test(text) || isServiceLink(setting)) return false;
  if (holdsSettings.test(name)) return settingsIn(text).some(asksForProtection);
  const words = `_${name.replaceAll(/(?<=[a-z])(?=[A-Z])|\W/gu, '_').toUpperCase()}_`;
  return /_LOCAL_CONFIG_FILE_/u.test(words) || (protectionWords.test(words) && !/_(?:SKIP|PORT_NUMBER)_/u.test(words));
}

/** Splits JSON, `key=value` pairs or `--key value` flags into settings. The name of a nested JSON value is its path. */
function settingsIn(text: string): Pick<Variable, 'name' | 'text'>[] {
  const flatten = (name: string, value: unknown): Pick<Variable, 'name' | 'text'>[] =>
    typeof value === 'object'
      ? Object.entries(value ?? {}).flatMap(([key, inner]) => flatten(`${name}.${key}`, inner))
      : [{ name, text: typeof value === 'string' ? value : JSON.stringify(value) }];
  try {
    return flatten('', JSON.parse(text));
  } catch {
    const pairs = text.replaceAll(/["']/gu, '').matchAll(/([\w.-]+)(?:(?:\s*[=:]\s*|\s+(?!-))([^\s,]*))?/gu);
    return Array.from(pairs, ([, name = '', value = 'true']) => ({ name, text: value }));
  }
}

/**
 * Refuses those of the variables that ask for protection; pass only variables that have no effect. `advice` says how to get that
 * protection. The message names no value, because it may be a secret.
 */
export function refuseProtection(variables: readonly Variable[], advice: string): Problem[] {
  const names = variables.filter(asksForProtection).map(({ name }) => name);
  if (names.length === 0) return [];
  const [verb, them] = names.length === 1 ? ['asks', 'it'] : ['ask', 'them'];
  const text = `${names.join(', ')} ${verb} for protection, but would have no effect. Unset ${them}. ${advice}.`;
  return [configProblem('E_UNSUPPORTED', text)];
}
