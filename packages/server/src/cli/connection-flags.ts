import { CommandError } from '../offline/command-error.ts';
import type { FlagDefinition } from './flag-table.ts';

/** What a command accepts in `--endpoints`, and how it refuses the rest. No text quotes an entry, which may contain a password. */
export interface EndpointRules {
  /** The allowed schemes and paths. Default: `http` or `https` with any path, but without a login. */
  readonly form?: RegExp;
  readonly malformed: string;
  /** The refusal of an `http` URL together with certificates. */
  readonly conflict?: string;
}

/** Declares a client's flags in the order of `--help`: `--endpoints`, the `others`, and those for TLS, which `readSourceAccess` reads. */
export function connectionFlags(
  endpoints: Pick<FlagDefinition, 'help'> & Partial<FlagDefinition>,
  others: readonly FlagDefinition[],
  [cacert, cert = 'a client certificate', key = 'the private key of the client certificate']: readonly [string, string?, string?],
): readonly FlagDefinition[] {
  const tls = Object.entries({ cacert, cert, key }).map(([name, help]) => fileFlag(name, help));
  return [{ name: 'endpoints', kind: 'list', default: '', placeholder: 'URL,URL', ...endpoints }, ...others, ...tls];
}

/** Declares a flag that names a file, and is not set by default. */
export function fileFlag(name: string, help: string): FlagDefinition {
  return { name, kind: 'text', default: '', placeholder: 'FILE', help };
}

/** Checks an entry of `--endpoints` and returns it with a scheme, which by default is `https` if `hasTls`, else `http`. */
export function readEndpoint(entry: string, hasTls: boolean, rules: EndpointRules): string {
  const { form, malformed, conflict = 'TLS certificates are given, but --endpoints has an http:// URL. Use https://.' } = rules;
  const text = entry.includes('://') ? entry : `${hasTls ? 'https' : 'http'}://${entry}`;
  const url = URL.parse(text);
  if (url === null || !(form?.test(text) ?? (/^https?:$/u.test(url.protocol) && url.username === '' && url.password === '')))
    throw new CommandError('E_URL', malformed, 64);
  if (hasTls && url.protocol === 'http:') throw new CommandError('E_FLAG_CONFLICT', conflict, 64);
  return text;
}
