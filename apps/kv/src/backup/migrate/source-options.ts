import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import type { SecureContext, SecureContextOptions } from 'node:tls';
import type { FlagValues } from '@quorate/server';
import { CommandError } from '../command-error.ts';

/** How to reach etcd. */
export interface SourceOptions {
  readonly endpoints: readonly string[];
  readonly secureContext: SecureContext;
  readonly login: { readonly name: string; readonly password: string } | undefined;
}

/** No error repeats a value, which may hold a password. */
export function readSourceOptions(flags: FlagValues['values']): SourceOptions {
  const has = (flag: string): boolean => String(flags.get(flag)) !== '';
  const read = (flag: string): string | undefined => (has(flag) ? readFileSync(String(flags.get(flag)), 'utf8') : undefined);
  const needBoth = (one: string, other: string): void => {
    if (has(one) !== has(other)) throw new CommandError('E_FLAG_MISSING', `--${one} and --${other} go together. Give both.`, 64);
  };
  const name = String(flags.get('user'));
  if (!has('endpoints')) throw new CommandError('E_FLAG_MISSING', "--endpoints is missing. Give etcd's client URLs.", 64);
  if (name.includes(':') && !has('password-file'))
    throw new CommandError('E_FLAG_VALUE', '--user takes only a name: others can see a command line. Use --password-file.', 64);
  needBoth('user', 'password-file');
  needBoth('cert', 'key');
  const password = read('password-file')?.replace(/^\uFEFF|\r?\n$/gu, '');
  return {
    endpoints: (flags.get('endpoints') as readonly string[]).map((text) => originOf(text, has('cacert') || has('cert'))),
    secureContext: contextOf({ ca: read('cacert'), cert: read('cert'), key: read('key') }),
    login: password === undefined ? undefined : { name, password },
  };
}

function originOf(text: string, hasTls: boolean): string {
  const url = text.includes('://') ? text : `${hasTls ? 'https' : 'http'}://${text}`;
  if (!/^https?:\/\/[^@/]+\/?$/u.test(url) || !URL.canParse(url))
    throw new CommandError('E_URL', '--endpoints takes http://HOST:PORT or https://HOST:PORT, and nothing more. Correct it.', 64);
  if (hasTls && url.startsWith('http:'))
    throw new CommandError('E_FLAG_CONFLICT', 'certificates are given, but --endpoints has an http URL. Write https.', 64);
  return new URL(url).origin;
}

function contextOf(files: SecureContextOptions): SecureContext {
  try {
    return createSecureContext(files);
  } catch (error) {
    throw new CommandError(
      'E_TLS',
      `--cert and --key cannot be used (${(error as Error).message}). Give a pair in PEM format.`,
      78,
    );
  }
}
